package arithmetic

import (
	"errors"
	"math"
)

// tableau is a linear program in standard form. Each row is an equality constraint, with the
// right-hand side in its last column, and all variables are non-negative.
//
// The simplex method is implemented here because a library would add three megabytes to the
// WebAssembly build. The tests compare it with that library.
type tableau [][]float64

var errNoSolution = errors.New("the linear program has no solution")

// minimize minimizes the target variable by the simplex method, starting from a feasible basis, and
// returns the values of all variables.
func (t tableau) minimize(target int, basis []int) ([]float64, error) {
	for row := range basis {
		if !t.initBasisRow(basis, row) {
			return nil, errNoSolution
		}
	}
	last := len(t[0]) - 1
	degenerate := false
	for {
		enter := t.enteringColumn(basis, target, degenerate)
		if enter < 0 {
			break
		}
		leave, minRatio := -1, math.Inf(1)
		for i, row := range t {
			if row[enter] <= epsilon {
				continue
			}
			ratio := row[last] / row[enter]
			if ratio < minRatio-epsilon || (leave >= 0 && ratio <= minRatio+epsilon && degenerate && basis[i] < basis[leave]) {
				leave, minRatio = i, ratio
			}
		}
		if leave < 0 {
			return nil, errNoSolution
		}
		// After a degenerate pivot, use Bland's rule (1977), which prevents cycling.
		degenerate = minRatio <= epsilon
		t.pivot(leave, enter)
		basis[leave] = enter
	}
	x := make([]float64, last)
	for i, j := range basis {
		x[j] = max(0, t[i][last])
	}
	return x, nil
}

// enteringColumn returns the variable that reduces the target fastest or, with Bland's rule, the
// first that reduces it. It returns -1 at the optimum.
func (t tableau) enteringColumn(basis []int, target int, bland bool) int {
	row := -1
	for i, j := range basis {
		if j == target {
			row = i
		}
	}
	if row < 0 {
		return -1 // the target is not basic, so it is zero
	}
	best, steepest := -1, epsilon
	for j, cost := range t[row][:len(t[row])-1] {
		if j != target && cost > steepest {
			best, steepest = j, cost
			if bland {
				break
			}
		}
	}
	return best
}

// initBasisRow pivots basis[row] into the given row, using the best of the remaining rows. It
// reports false if the basis is singular.
func (t tableau) initBasisRow(basis []int, row int) bool {
	best := row
	for i := row; i < len(t); i++ {
		if math.Abs(t[i][basis[row]]) > math.Abs(t[best][basis[row]]) {
			best = i
		}
	}
	if math.Abs(t[best][basis[row]]) <= epsilon {
		return false
	}
	t[row], t[best] = t[best], t[row]
	t.pivot(row, basis[row])
	return true
}

// pivot solves a row for a variable and eliminates that variable from the other rows.
func (t tableau) pivot(row, column int) {
	factor := t[row][column]
	for j := range t[row] {
		t[row][j] /= factor
	}
	for i := range t {
		factor := t[i][column]
		if i == row || factor == 0 {
			continue
		}
		for j, v := range t[row] {
			t[i][j] -= factor * v
		}
		t[i][column] = 0
	}
}
