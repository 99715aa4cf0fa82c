package ordinal_test

import (
	"context"
	"encoding/json"
	"errors"
	"iter"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

// runCases runs a file of the cases that all clients share.
func runCases[Case any](t *testing.T, file string, run func(*testing.T, Case)) {
	if _, err := os.Stat("../conformance"); err != nil {
		t.Skip("needs the folder client/conformance of Ordinal's source")
	}
	text := must(os.ReadFile("../conformance/" + file))
	var names []struct{ Name string }
	var cases []Case
	check(errors.Join(json.Unmarshal(text, &names), json.Unmarshal(text, &cases)))
	for index, each := range cases {
		t.Run(names[index].Name, func(t *testing.T) { run(t, each) })
	}
}

func TestCommitsConform(t *testing.T) {
	runCases(t, "commits.json", func(t *testing.T, c struct{ Replies, Verdicts, Sent []string }) {
		replica := start(t, &scripted{failures: c.Replies})
		client := replica.connect(t)
		for _, verdict := range c.Verdicts {
			equal(t, verdictOf(errorOf(client.Delete(t.Context(), "k"))), verdict)
		}
		equal(t, replica.numbers(), c.Sent)
	})
}

func TestPoolsConform(t *testing.T) {
	runCases(t, "pools.json", func(t *testing.T, c struct {
		Replies, Pools []string
		Order          ordinal.OrderID
	}) {
		watch := must(start(t, &scripted{replies: c.Replies}).connect(t).WatchPools(t.Context(), ""))
		check(watch.WaitFor(t.Context(), c.Order))
		var pools []string
		for pool := range must(watch.View()).All() {
			pools = append(pools, pool.Key()+" "+pool.String())
		}
		equal(t, pools, c.Pools)
	})
}

type sampleTransaction struct {
	Snapshot []step
	Writes   []step
	Groups   [][][]step
	AtLeast  int
	Labels   map[string]string
	Sent     []string
}

func TestTransactionsConform(t *testing.T) {
	runCases(t, "transactions.json", func(t *testing.T, c sampleTransaction) {
		replica := start(t, new(scripted))
		must(commit(t, replica.connect(t), c.build))
		c.checkSent(t, replica)
	})
}

func TestReadsConform(t *testing.T) {
	runCases(t, "reads.json", func(t *testing.T, c sampleTransaction) {
		replica := start(t, &scripted{rows: string(must(os.ReadFile("../conformance/reads.txtpb")))})
		client, ctx := replica.connect(t), t.Context()
		body := func(tx *ordinal.Txn) error {
			for _, s := range c.Writes {
				if !s.read(ctx, tx) {
					write(&tx.Writes, []step{s})
				}
			}
			sampleTransaction{Groups: c.Groups, AtLeast: c.AtLeast}.build(tx)
			return nil
		}
		if c.Snapshot != nil {
			snapshot := must(client.Snapshot(ctx))
			for _, s := range c.Snapshot {
				if earlier := snapshot.Begin(); !s.read(ctx, snapshot) {
					earlier.Delete("earlier")
					must(client.Commit(ctx, earlier))
				}
			}
			tx := snapshot.Begin()
			check(body(tx))
			must(client.Commit(ctx, tx))
		} else if _, err := client.Transact(ctx, body); c.Sent == nil {
			equal(t, errors.Is(err, ordinal.ErrInvalid) && strings.Contains(err.Error(), "read it first"), true)
			equal(t, len(replica.commits), 0)
			return
		}
		c.checkSent(t, replica)
	})
}

func TestRowsConform(t *testing.T) {
	type sample struct {
		Name, Key      string
		Lease          ordinal.LeaseID
		DeadlineMillis int64
	}
	runCases(t, "rows.json", func(t *testing.T, c sample) {
		replica := start(t, &scripted{rows: string(must(os.ReadFile("../conformance/reads.txtpb")))})
		row := must(must(replica.connect(t).Snapshot(t.Context())).Get(t.Context(), c.Key))
		equal(t, row.Lease, c.Lease)
		equal(t, row.Deadline.IsZero(), c.DeadlineMillis == 0)
		equal(t, max(0, row.Deadline.UnixMilli()), c.DeadlineMillis)
	})
}

type reader interface {
	Get(context.Context, string) (ordinal.Row, error)
	Scan(context.Context, ordinal.Range) iter.Seq2[ordinal.Row, error]
}

// read reports whether the step is a read. It ignores errors, because they must make the commit fail.
func (s step) read(ctx context.Context, from reader) bool {
	switch s.Do {
	case "get":
		from.Get(ctx, s.Key)
	case "scan":
		for range from.Scan(ctx, ordinal.Prefix(s.Prefix)) {
		}
	default:
		return false
	}
	return true
}

func (s *scripted) FindMoment(ctx context.Context, request *pb.FindMomentRequest) (*pb.FindMomentReply, error) {
	if s.rows == "" {
		return s.UnimplementedStoreServer.FindMoment(ctx, request)
	}
	return parse("found { order: 5 } history: 3", new(pb.FindMomentReply)), nil
}

func (s *scripted) Read(ctx context.Context, request *pb.ReadRequest) (*pb.ReadReply, error) {
	if s.rows == "" {
		return s.UnimplementedStoreServer.Read(ctx, request)
	}
	reply := parse(s.rows, new(pb.ReadReply))
	reply.Rows = slices.DeleteFunc(reply.Rows, func(row *pb.Row) bool {
		key, span := string(row.GetKey()), request.GetRange()
		isNamed := slices.ContainsFunc(request.GetKeys(), func(named []byte) bool { return string(named) == key })
		return !isNamed && (key < string(span.GetStart()) || key >= string(span.GetEnd()))
	})
	return reply, nil
}

func (c sampleTransaction) checkSent(t *testing.T, replica *scripted) {
	sent := replica.commits[len(replica.commits)-1]
	sent.Session, sent.Sequence, sent.AcknowledgedThrough = nil, nil, nil
	if want := parse(strings.Join(c.Sent, "\n"), new(pb.Transaction)); !proto.Equal(sent, want) {
		t.Errorf("sent %v, want %v", sent, want)
	}
}

func (c sampleTransaction) build(tx *ordinal.Txn) {
	write(&tx.Writes, c.Writes)
	for _, group := range c.Groups {
		var alternatives []*ordinal.Writes
		for _, steps := range group {
			alternatives = append(alternatives, write(new(ordinal.Writes), steps))
		}
		tx.OneOf(alternatives...)
	}
	if c.AtLeast > 0 {
		tx.AtLeast(c.AtLeast)
	}
	for name, value := range c.Labels {
		tx.Label(name, value)
	}
}

type step struct {
	Do, Key, Value, Prefix, Dimension string
	Number, Low, High, TTLMillis      int64
	Lease                             ordinal.LeaseID
	Amounts                           ordinal.Amounts
	Name                              string
	Labels                            ordinal.Labels
	Demands                           []struct {
		ordinal.Demand
		Kind string
	}
}

func write(w *ordinal.Writes, steps []step) *ordinal.Writes {
	for _, s := range steps {
		value, keys := []byte(s.Value), ordinal.Prefix(s.Prefix)
		map[string]func(){
			"put":            func() { w.Put(s.Key, value, s.options()...) },
			"update":         func() { w.Update(s.Key, value) },
			"extend":         func() { w.Extend(s.Key, time.Duration(s.TTLMillis)*time.Millisecond) },
			"delete":         func() { w.Delete(s.Key) },
			"deleteRange":    func() { w.DeleteRange(keys) },
			"createCounter":  func() { w.CreateCounter(s.Key, ordinal.Counter{Value: s.Number, Low: s.Low, High: s.High}) },
			"setBounds":      func() { w.SetBounds(s.Key, s.Low, s.High) },
			"add":            func() { w.Add(s.Key, s.Number) },
			"claim":          func() { w.Claim(s.Key, s.Number, s.Lease) },
			"requireExists":  func() { w.RequireExists(s.Key) },
			"requireAbsent":  func() { w.RequireAbsent(s.Key) },
			"requireValue":   func() { w.RequireValue(s.Key, value) },
			"requireAtLeast": func() { w.RequireAtLeast(s.Key, s.Number) },
			"requireAtMost":  func() { w.RequireAtMost(s.Key, s.Number) },
			"requireLease":   func() { w.RequireLease(s.Lease) },
			"createPool":     func() { w.CreatePool(s.Key, s.Amounts) },
			"resizePool":     func() { w.ResizePool(s.Key, s.Amounts) },
			"setCapacity":    func() { w.SetCapacity(s.Key, s.Dimension, s.Number) },
			"labelPool":      func() { w.LabelPool(s.Key, s.Labels) },
			"unlabelPool":    func() { w.UnlabelPool(s.Key, s.Name) },
			"closePool":      func() { w.ClosePool(s.Key) },
			"openPool":       func() { w.OpenPool(s.Key) },
			"deleteHolders":  func() { w.DeleteHolders(s.Key, keys) },
			"allocate":       func() { w.Allocate(s.Key, value, s.demands(), s.options()...) },
			"reallocate": func() {
				if s.Prefix == "" {
					w.Reallocate(s.Key, s.demands())
				} else {
					w.ReallocateIn(s.Key, keys, s.demands())
				}
			},
		}[s.Do]()
	}
	return w
}

func (s step) options() []ordinal.PutOption {
	switch {
	case s.Lease != 0:
		return []ordinal.PutOption{ordinal.WithLease(s.Lease)}
	case s.TTLMillis != 0:
		return []ordinal.PutOption{ordinal.WithTTL(time.Duration(s.TTLMillis) * time.Millisecond)}
	}
	return nil
}

func (s step) demands() (demands []ordinal.Demand) {
	kinds := map[string]ordinal.DemandKind{"forced": ordinal.Forced, "reserving": ordinal.Reserving, "exclusive": ordinal.Exclusive}
	for _, each := range s.Demands {
		each.Demand.Kind = kinds[each.Kind]
		demands = append(demands, each.Demand)
	}
	return demands
}
