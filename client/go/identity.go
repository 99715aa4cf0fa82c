package ordinal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	formerStoresMax = 16
	// A dead leader's address may be given away, but an election ends such redirects sooner.
	detourPatience = 3 * time.Second
)

// An identity decides which store the client talks to: that of the first seed that names one.
//
// Another store takes its place, as after a restore, only if no known address answers for it any more. That store must
// answer at a seed which belonged to the former store to the end, or at all seeds. The client never returns.
type identity struct {
	seeds []string
	warn  func(string)

	mu      sync.Mutex
	store   storeID
	foundAt string
	former  []string
	members []string
	own     map[string]bool   // The seeds that have answered for this store, or are its members.
	others  map[string]string // The store of each seed that leads to another one.
	absent  map[string]bool   // The known addresses that have failed to answer for this store since one last did.
	// The address that has last led to another store, and the explanation.
	strayAddress, stray string
}

type storeID struct {
	cluster    string // Replicas up to 0.9.0 name none.
	generation int    // It is 1 for the client's first store.
}

func newIdentity(seeds []string, warn func(string)) *identity {
	return &identity{
		seeds: seeds, warn: warn, store: storeID{generation: 1},
		own: map[string]bool{}, others: map[string]string{}, absent: map[string]bool{},
	}
}

func (i *identity) current() storeID {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.store
}

// listed takes the store's member list. A seed that was removed from it may be given to another store.
func (i *identity) listed(members []string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	members = slices.DeleteFunc(slices.Clone(members), func(member string) bool { return member == "" })
	for _, seed := range i.seeds {
		if slices.Contains(members, seed) && i.others[seed] == "" {
			i.own[seed] = true
		} else if !slices.Contains(members, seed) && slices.Contains(i.members, seed) {
			delete(i.own, seed)
		}
	}
	i.members = members
}

// heard takes the answer of a replica, which may have named its store. It returns why the answer is void, or "".
func (i *identity) heard(address, named string) string {
	i.mu.Lock()
	defer i.mu.Unlock()
	isSeed := slices.Contains(i.seeds, address)
	if isSeed && i.store.cluster == "" {
		i.store.cluster, i.foundAt = named, address
	}
	if i.store.cluster == "" || named == "" || named == i.store.cluster {
		if isSeed {
			i.own[address] = true
			delete(i.others, address)
		}
		for seed := range i.others {
			delete(i.own, seed) // A store that runs beside this one has not replaced it.
		}
		clear(i.absent)
		if i.strayAddress == address {
			i.stray = ""
		}
		return ""
	}
	problem := i.describe(address, named)
	i.strayAddress, i.stray = address, problem
	if isSeed && i.others[address] != named {
		i.others[address] = named
		i.warn(problem)
	}
	i.noteAbsent(address)
	return problem
}

// missed notes that no replica of this store has answered a call.
func (i *identity) missed(address string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.noteAbsent(address)
}

// explained adds to the text of a failure that an address leads to another store, if one does.
func (i *identity) explained(failure string) string {
	i.mu.Lock()
	defer i.mu.Unlock()
	if strings.Contains(failure, i.stray) {
		return failure
	}
	return failure + "; " + i.stray
}

func (i *identity) noteAbsent(address string) {
	known := slices.Concat(i.seeds, i.members)
	if len(i.others) == 0 || !slices.Contains(known, address) {
		return
	}
	i.absent[address] = true
	if slices.ContainsFunc(known, func(each string) bool { return !i.absent[each] }) {
		return
	}
	if at := slices.IndexFunc(i.seeds, i.hasSuccessor); at >= 0 {
		i.follow(i.seeds[at])
	}
}

func (i *identity) hasSuccessor(seed string) bool {
	other := i.others[seed]
	if other == "" || slices.Contains(i.former, other) {
		return false
	}
	return i.own[seed] || !slices.ContainsFunc(i.seeds, func(each string) bool { return i.others[each] != other })
}

func (i *identity) follow(seed string) {
	successor := i.others[seed]
	i.warn(fmt.Sprintf("the store %s no longer answers, so this client follows the store %s, which has replaced it at %s",
		i.store.cluster, successor, seed))
	i.former = append(i.former[max(0, len(i.former)+1-formerStoresMax):], i.store.cluster)
	clear(i.own)
	clear(i.absent)
	for each, other := range i.others {
		i.own[each] = other == successor
	}
	maps.DeleteFunc(i.others, func(_, other string) bool { return other == successor })
	i.store, i.foundAt, i.stray = storeID{successor, i.store.generation + 1}, seed, ""
}

func (i *identity) describe(address, other string) string {
	advice := "The store advertises an address that means another machine here: give its members addresses that resolve the same everywhere"
	if slices.Contains(i.former, other) {
		advice = "That store was replaced: stop it, or restart the client to return to it"
	} else if slices.Contains(i.seeds, address) {
		advice = "Give it the addresses of one store only. After a restore, stop the old store"
	}
	return fmt.Sprintf("%s leads to the store %s, but this client uses the store %s, which it found at %s. %s",
		address, other, i.store.cluster, i.foundAt, advice)
}

// detours notices that the redirects of one call keep leading to another store. Its timeout would not mend that.
type detours struct {
	leader string
	count  int
	since  time.Time
}

// areEndless takes each failure of the call. Each of the known addresses gets a turn, since it may be the leader's alias.
func (d *detours) areEndless(address string, failed *failure, known int, now time.Time) bool {
	if failed.leader != "" && failed.leader != d.leader {
		*d = detours{leader: failed.leader}
	}
	if failed.reason != "WRONG_STORE" || address != d.leader {
		return false
	}
	if d.count++; d.count == 1 {
		d.since = now
	}
	return d.count > known && now.Sub(d.since) >= detourPatience
}
