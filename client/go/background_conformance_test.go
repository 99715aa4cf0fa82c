package ordinal_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

// With it, a lease of an hour is renewed four times a second.
var frequentRenewals = ordinal.WithRenewalsPerTTL(4 * 3600)

func TestLeasesConform(t *testing.T) {
	runCases(t, "leases.json", func(t *testing.T, c struct {
		Leases, TTLMillis, RequestsMax int
		Replies                        []string
		Lost                           struct {
			Lease   int
			Because string
		}
	}) {
		t.Parallel()
		replica := startStage(t)
		client := replica.connect(t, frequentRenewals)
		leases, unrenewed, doomed, requests := make([]*ordinal.Lease, c.Leases), map[uint64]bool{}, uint64(0), 0
		for index := range leases {
			leases[index] = must(client.GrantLease(t.Context(), time.Duration(c.TTLMillis)*time.Millisecond))
			if id := uint64(leases[index].ID()); c.Lost.Because != "" && index == c.Lost.Lease {
				doomed = id
			} else {
				unrenewed[id] = true
			}
		}
		replica.locked(func() {
			replica.onKeepAlive = func(ids []uint64) (ended []uint64, reason string) {
				if len(unrenewed) > 0 {
					requests++
				}
				switch reason = pop(&c.Replies); {
				case reason != "":
					return nil, reason
				case slices.Contains(ids, doomed) && c.Lost.Because != "ENDED":
					return nil, c.Lost.Because
				case slices.Contains(ids, doomed):
					ended = []uint64{doomed}
				}
				for _, id := range ids {
					delete(unrenewed, id)
				}
				return ended, ""
			}
		})
		if lease := leases[c.Lost.Lease]; doomed != 0 {
			<-lease.Lost()
			check(lease.Revoke(t.Context()))
			replica.awaitRevocation(lease)
		}
		replica.await(func() bool { return len(unrenewed) == 0 })
		for _, lease := range leases {
			equal(t, lease.IsHeld(), uint64(lease.ID()) != doomed)
		}
		replica.locked(func() {
			if c.RequestsMax > 0 && requests > c.RequestsMax {
				t.Errorf("got %d requests, want at most %d", requests, c.RequestsMax)
			}
		})
	})
}

func TestGrantsConform(t *testing.T) {
	runCases(t, "grants.json", func(t *testing.T, c struct {
		Replies []string
		Verdict string
	}) {
		t.Parallel()
		replica := startStage(t)
		replica.locked(func() {
			replica.onKeepAlive = func(ids []uint64) ([]uint64, string) {
				if reason := pop(&c.Replies); reason != "ENDED" {
					return nil, reason
				}
				return ids, ""
			}
		})
		lease := must(replica.connect(t, ordinal.WithLateGrants()).GrantLease(t.Context(), time.Hour))
		replica.locked(func() { equal(t, len(c.Replies), 0) })
		equal(t, lease.IsHeld(), c.Verdict == "held")
	})
}

func TestMembersConform(t *testing.T) {
	runCases(t, "members.json", func(t *testing.T, c struct{ Idle []string }) {
		t.Parallel()
		first, second, ctx := startStage(t), startStage(t), t.Context()
		member, asked := first.address, 0
		listing := func() string { asked++; return "members { address: '" + member + "' }" }
		first.locked(func() { first.onStatus = listing })
		second.locked(func() { second.order = 2 })
		client := first.connect(t, ordinal.WithMembersPause(10*time.Millisecond))
		must(client.Delete(ctx, "k"))
		var uses []func() error
		for _, idle := range c.Idle {
			switch idle {
			case "mirror":
				mirror := must(client.Mirror(ctx, ""))
				uses = append(uses, func() error { return mirror.WaitFor(ctx, 2) })
			case "pools":
				watch := must(client.WatchPools(ctx, ""))
				uses = append(uses, func() error { return watch.WaitFor(ctx, 2) })
			case "placer":
				placer := must(client.Placer(ctx, "node/"))
				uses = append(uses, func() error { return errorOf(placer.Place(ctx, task("task/1", 1))) })
			default:
				t.Fatal(idle)
			}
		}
		first.locked(func() { member, asked = second.address, 0 })
		first.await(func() bool { return asked >= 2 })
		first.stop()
		for _, use := range uses {
			check(use())
		}
		must(client.Delete(ctx, "k"))
	})
}

func TestLeadersConform(t *testing.T) {
	runCases(t, "leaders.json", func(t *testing.T, c struct {
		Request string
		Replies []string
	}) {
		t.Parallel()
		frozen, next := startStage(t), startStage(t)
		addresses, hasFrozen, unread := strings.NewReplacer("$A", frozen.address, "$B", next.address), false, -1
		frozen.locked(func() {
			frozen.onWrite = func(*pb.Transaction) string { next.locked(func() { hasFrozen = true }); return hung }
		})
		last := c.Replies[len(c.Replies)-1]
		next.locked(func() {
			next.onStatus = func() string {
				if !hasFrozen {
					return ""
				}
				return addresses.Replace(cmp.Or(pop(&c.Replies), last))
			}
			next.onWrite = func(*pb.Transaction) string {
				if !hasFrozen {
					return "NOT_LEADER"
				}
				unread = len(c.Replies)
				return ""
			}
		})
		client := frozen.connect(t, ordinal.WithAddresses(frozen.address, next.address), ordinal.WithFirstSilence(patience))
		if c.Request == "commit" {
			must(client.Delete(t.Context(), "k"))
		} else {
			must(must(client.Placer(t.Context(), "node/")).Place(t.Context(), task("task/1", 1)))
		}
		next.locked(func() { equal(t, unread, 0) })
	})
}

func TestElectionsConform(t *testing.T) {
	runCases(t, "elections.json", func(t *testing.T, c struct {
		Key, Mark, Verdict  string
		Repeat              int
		Replies, Rows, Sent []string
	}) {
		t.Parallel()
		replica, ctx := startStage(t), t.Context()
		client := replica.connect(t)
		lease, key := must(client.GrantLease(ctx, time.Hour)), strings.Repeat(c.Key, max(c.Repeat, 1))
		mark := (c.Mark + key)[:min(len(c.Mark+key), 4096)]
		if c.Rows == nil {
			c.Rows = []string{"key: 'KEY' value: 'host-7' created_at: 7", "key: 'MARK' value: 'UNIQUE' created_at: 7"}
		}
		var sent []string
		unique, reads := "", 0
		replica.locked(func() {
			replica.onWrite = func(txn *pb.Transaction) string {
				text := describe(txn)
				unique = cmp.Or(unique, regexp.MustCompile(fmt.Sprintf("lease %d, lock [0-9a-f]{16}", lease.ID())).FindString(text))
				sent = append(sent, strings.NewReplacer(mark, "MARK", key, "KEY", unique, "UNIQUE", fmt.Sprint(lease.ID()), "LEASE").Replace(text))
				return pop(&c.Replies)
			}
			replica.onRead = func() (rows []string) {
				reads++
				for _, row := range c.Rows {
					rows = append(rows, strings.NewReplacer("MARK", mark, "KEY", key, "UNIQUE", unique).Replace(row))
				}
				return rows
			}
		})
		leadership, err := client.Campaign(ctx, key, []byte("host-7"), lease)
		if c.Verdict == "lease lost" {
			is(t, err, ordinal.ErrLeaseLost)
		} else {
			equal(t, must(leadership, err).Token(), 7)
			if c.Verdict == "deposed" {
				<-leadership.Lost()
			} else if c.Verdict == "kept" {
				replica.await(func() bool { return reads >= 2 })
			}
			equal(t, leadership.IsHeld(), c.Verdict != "deposed")
			check(leadership.Resign(ctx))
			equal(t, []bool{leadership.IsHeld(), lease.IsHeld()}, []bool{false, true})
		}
		replica.await(func() bool { return len(sent) >= len(c.Sent) })
		replica.locked(func() { equal(t, sent, c.Sent) })
	})
}

// describe returns a transaction in the words of elections.json.
func describe(txn *pb.Transaction) string {
	var words []string
	if txn.ReadOrder != nil {
		words = append(words, fmt.Sprint("read at ", txn.GetReadOrder()))
	}
	writes := txn.Groups[0].Alternatives[0]
	for _, guard := range writes.Guards {
		switch condition := guard.Condition.(type) {
		case *pb.Guard_LeaseAlive:
			words = append(words, fmt.Sprint("alive ", condition.LeaseAlive))
		case *pb.Guard_ValueEquals:
			words = append(words, fmt.Sprintf("%s=%s", guard.Key, condition.ValueEquals))
		case *pb.Guard_Exists:
			words = append(words, fmt.Sprintf("%s %s", map[bool]string{true: "exists", false: "absent"}[condition.Exists], guard.Key))
		}
	}
	for _, write := range writes.Operations {
		if put := write.GetPut(); put != nil {
			words = append(words, fmt.Sprintf("put %s=%s under %d", write.Key, put.Value, put.GetLease()))
		} else if write.GetDelete() != nil {
			words = append(words, fmt.Sprintf("delete %s", write.Key))
		}
	}
	return strings.Join(words, "; ")
}
