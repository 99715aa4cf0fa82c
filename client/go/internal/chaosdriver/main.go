// Chaosdriver is the driver for "ordinal chaos --driver". It carries out each line of JSON with the client's public API.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"example.com/ordinal"
)

type request struct {
	Verb                string
	Addresses, Mirrored []string
	Timeout, TTL        float64
	Subscribes          bool
	Through             ordinal.OrderID
	Writes              *option
	Ranges              []keyRange
	At                  int64
}

type driver struct {
	ctx    context.Context
	input  *json.Decoder
	output *json.Encoder
	client *ordinal.Client
	mirror *ordinal.Mirror
	lease  *ordinal.Lease

	arrived *sync.Cond
	records []ordinal.Record
}

func main() {
	d := &driver{ctx: context.Background(), input: json.NewDecoder(os.Stdin), output: json.NewEncoder(os.Stdout), arrived: sync.NewCond(new(sync.Mutex))}
	for {
		check(d.output.Encode(d.answer(d.next())))
	}
}

func (d *driver) next() (r request) {
	if err := d.input.Decode(&r); err == io.EOF {
		os.Exit(0)
	} else {
		check(err)
	}
	return r
}

func (d *driver) answer(r request) any {
	switch r.Verb {
	case "check":
	case "connect":
		d.connect(r)
	case "heard":
		return d.heard(r.Through)
	case "commit":
		var tx ordinal.Txn
		r.Writes.build(&tx)
		return told(d.client.Commit(d.ctx, &tx))
	case "transact":
		return told(d.transact(r))
	case "grant":
		var err error
		if d.lease, err = d.client.GrantLease(d.ctx, seconds(r.TTL)); err != nil {
			return 0
		}
		return d.lease.ID()
	case "is_held":
		return d.lease.IsHeld()
	case "revoke":
		if err := d.lease.Revoke(d.ctx); !errors.Is(err, ordinal.ErrUnavailable) {
			check(err)
		}
	default:
		log.Fatalf("unknown verb %q", r.Verb)
	}
	return nil
}

func (d *driver) connect(r request) {
	d.client = must(ordinal.New(ordinal.WithAddresses(r.Addresses...), ordinal.WithTimeout(seconds(r.Timeout))))
	if len(r.Mirrored) > 0 {
		var others []ordinal.FollowOption
		for _, prefix := range r.Mirrored[1:] {
			others = append(others, ordinal.AndPrefix(prefix))
		}
		d.mirror = must(d.client.Mirror(d.ctx, r.Mirrored[0], others...))
	}
	if r.Subscribes {
		go d.follow(must(d.client.Subscribe(d.ctx, "", ordinal.AfterOrder(0))))
	}
}

func (d *driver) follow(subscription *ordinal.Subscription) {
	for record, err := range subscription.Records(d.ctx) {
		d.arrived.L.Lock()
		d.records = append(d.records, must(record, err))
		d.arrived.L.Unlock()
		d.arrived.Signal()
	}
}

func (d *driver) heard(through ordinal.OrderID) (entries []object) {
	d.arrived.L.Lock()
	defer d.arrived.L.Unlock()
	for index := 0; index == 0 || d.records[index-1].Order < through; index++ {
		for index == len(d.records) {
			d.arrived.Wait()
		}
		entries = append(entries, seenRecord(d.records[index]))
	}
	return entries
}

func (d *driver) transact(r request) (ordinal.Committed, error) {
	hasWrites := false
	body := func(tx *ordinal.Txn) error {
		rows, err := d.read(tx, r.Ranges)
		if err != nil {
			return err
		}
		check(d.output.Encode(object{"order": tx.Order(), "rows": rows}))
		if writes := d.next().Writes; writes != nil {
			hasWrites = true
			writes.build(tx)
		}
		return nil
	}
	switch {
	case r.At < 0 && d.mirror != nil:
		return d.mirror.Transact(d.ctx, body)
	case r.At < 0:
		return d.client.Transact(d.ctx, body)
	}
	past, err := d.client.SnapshotAt(d.ctx, ordinal.OrderID(r.At))
	if err != nil {
		return ordinal.Committed{}, err
	}
	tx := past.Begin()
	if err := body(tx); err != nil || !hasWrites {
		return ordinal.Committed{Order: past.Order()}, err
	}
	return d.client.Commit(d.ctx, tx)
}

func (d *driver) read(tx *ordinal.Txn, ranges []keyRange) ([]object, error) {
	var keys []string
	for _, each := range ranges {
		if each.OneKey {
			keys = append(keys, string(each.From))
		}
	}
	rows, err := tx.GetAll(d.ctx, keys...)
	if err != nil {
		return nil, err
	}
	for _, each := range slices.DeleteFunc(slices.Clone(ranges), func(each keyRange) bool { return each.OneKey }) {
		for row, err := range tx.Scan(d.ctx, each.keys()) {
			if err != nil {
				return nil, err
			}
			rows[row.Key] = row
		}
	}
	listed := []object{}
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		row := seenRow(rows[key])
		row["since"] = rows[key].ModifiedAt
		listed = append(listed, row)
	}
	return listed, nil
}

func seconds(count float64) time.Duration { return time.Duration(count * float64(time.Second)) }

// check ends the process, because the error shows a wrong load or client.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
