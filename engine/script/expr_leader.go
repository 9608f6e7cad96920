package script

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose/natural"
)

// leaderForm returns the form of the IDs of the nodes that can lead, or "" if none can.
func leaderForm(sys *engine.System) engine.Form {
	var roles []string
	for _, r := range sys.Protocol().Roles {
		if r.Leads != nil {
			roles = append(roles, "{"+r.ID+"}")
		}
	}
	return engine.Form(strings.Join(roles, "|"))
}

// evalLeaders returns the running nodes that consider themselves the leader.
func evalLeaders(v *view, _ []string) (any, error) {
	ids := []string{}
	for _, n := range v.w.System().Nodes() {
		if leads := v.w.System().Role(n.ID).Leads; leads != nil && v.w.Up(n.ID) && leads(v.w.Node(n.ID)) {
			ids = append(ids, string(n.ID))
		}
	}
	return ids, nil
}

// evalLeader returns the node that is running, considers itself the leader and has not been
// superseded by the leader of a later epoch, or "". If a broken protocol elects several in one
// epoch, it returns the first.
func evalLeader(v *view, _ []string) (any, error) {
	all, _ := evalLeaders(v, nil)
	ids, schema := all.([]string), v.w.System().Schema()
	if schema.Epoch == "" && len(ids) > 1 {
		return nil, fmt.Errorf("%s each consider themselves the leader, and the protocol declares no epochs; use leaders()",
			strings.Join(ids, " and "))
	}
	leader, latest := "", ""
	for _, id := range ids {
		fields, epoch := v.w.Node(engine.NodeID(id)).Fields(), ""
		if i := slices.IndexFunc(fields, func(f engine.Field) bool { return f.ID == schema.Epoch }); i >= 0 {
			epoch = fields[i].Text
		}
		if leader == "" || natural.Greater(epoch, latest) {
			leader, latest = id, epoch
		}
	}
	for f := range v.w.Facts().Of(schema.Elected) {
		if natural.Greater(f.Key, latest) {
			return "", nil
		}
	}
	return leader, nil
}
