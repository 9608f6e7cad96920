package server

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// Usual is the default listen address.
const Usual = "127.0.0.1:8080"

const addressHelp = "expected :8080 for your whole network, or 127.0.0.1:8080 for this machine"

// IsAddress reports whether text is a listen address with a non-zero port, such as :8080.
func IsAddress(text string) bool {
	host, port, err := net.SplitHostPort(text)
	n, err2 := strconv.ParseUint(port, 10, 16)
	return err == nil && err2 == nil && n > 0 && !strings.ContainsAny(host, `/\ `)
}

// Place is a listener with the URL that browsers use, and a sentence that says who can reach it.
type Place struct {
	net.Listener
	URL, Reach string
}

// Listen opens a TCP listener on address.
func Listen(address string) (*Place, error) {
	if !IsAddress(address) {
		return nil, fmt.Errorf("'%s' is not a listen address; %s", address, addressHelp)
	}
	l, err := net.Listen("tcp", address)
	if err != nil {
		if errno := (syscall.Errno)(0); errors.As(err, &errno) {
			err = errno
		}
		return nil, fmt.Errorf("cannot listen on %s: %w; try another port", address, err)
	}
	at := l.Addr().(*net.TCPAddr)
	port := strconv.Itoa(at.Port)
	p := &Place{Listener: l, URL: "http://" + at.String()}
	switch {
	case at.IP.IsLoopback():
		p.Reach = "Only this machine can open it; --live :" + port + " opens it to your network."
	case !at.IP.IsUnspecified():
		p.Reach = "Anyone who can reach " + at.IP.String() + " can open it."
	default:
		own := localAddresses()
		if len(own) == 0 {
			p.URL, p.Reach = "http://127.0.0.1:"+port, "This machine has no network address, so only it can open the page."
			break
		}
		p.URL, p.Reach = "http://"+net.JoinHostPort(own[0], port), "Anyone on your network can open it."
		if len(own) > 1 {
			p.Reach += " This machine is also " + strings.Join(own[1:], ", ") + "."
		}
	}
	return p, nil
}

// localAddresses returns this machine's IPv4 addresses, with those of container and virtual machine
// bridges last.
func localAddresses() []string {
	type found struct {
		ip   net.IP
		rank int
	}
	var all []found
	interfaces, _ := net.Interfaces() // on failure, report no addresses
	for _, i := range interfaces {
		if i.Flags&net.FlagUp == 0 || i.Flags&(net.FlagLoopback|net.FlagPointToPoint) != 0 {
			continue
		}
		addresses, _ := i.Addrs()
		for _, a := range addresses {
			of, ok := a.(*net.IPNet)
			if !ok || of.IP.To4() == nil || of.IP.IsLinkLocalUnicast() {
				continue
			}
			rank := 0
			isPrefixOfName := func(p string) bool { return strings.HasPrefix(strings.ToLower(i.Name), p) }
			if slices.ContainsFunc([]string{"docker", "br-", "veth", "virbr", "vmnet", "vbox", "bridge"}, isPrefixOfName) {
				rank = 1
			}
			all = append(all, found{of.IP, rank})
		}
	}
	slices.SortStableFunc(all, func(a, b found) int { return a.rank - b.rank })
	var out []string
	for _, f := range all {
		out = append(out, f.ip.String())
	}
	return out
}
