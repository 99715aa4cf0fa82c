package main

import (
	"encoding/json"
	"log"
	"time"

	"example.com/ordinal"
)

// latin1 is bytes, which JSON has as one character each.
type latin1 string

func (l *latin1) UnmarshalJSON(quoted []byte) error {
	var text string
	err := json.Unmarshal(quoted, &text)
	var bytes []byte
	for _, char := range text {
		bytes = append(bytes, byte(char))
	}
	*l = latin1(bytes)
	return err
}

func (l latin1) MarshalJSON() ([]byte, error) {
	var text []rune
	for _, each := range []byte(l) {
		text = append(text, rune(each))
	}
	return json.Marshal(string(text))
}

type keyRange struct {
	From, Until latin1
	OneKey      bool
}

func (r *keyRange) keys() ordinal.Range {
	return ordinal.Range{Start: string(r.From), End: string(r.Until)}
}

// An option is a transaction, or one alternative of a gang's member.
type option struct {
	ID         string
	Conditions []struct {
		Type string
		Key  latin1
	}
	Changes []change
}

type change struct {
	Type, Dimension    string
	Key, Text          latin1
	Range, Pools, Rows *keyRange
	Counter            ordinal.Counter
	Capacity           ordinal.Amounts
	Delta, Amount      int64
	Lease              ordinal.LeaseID
	Closed             bool
	Least              int
	Members            [][]option
	Tenure             struct {
		Lease ordinal.LeaseID
		Time  time.Duration
	}
	Demands []struct {
		Amounts  ordinal.Amounts
		Pools    []string
		Kind     string
		Distinct int
	}
}

func (o *option) build(tx *ordinal.Txn) {
	tx.Label("id", o.ID)
	if len(o.Changes) != 1 || o.Changes[0].Type != "Gang" {
		o.write(&tx.Writes)
		return
	}
	tx.AtLeast(o.Changes[0].Least)
	for _, member := range o.Changes[0].Members {
		var alternatives []*ordinal.Writes
		for _, each := range member {
			alternatives = append(alternatives, each.write(new(ordinal.Writes)))
		}
		tx.OneOf(alternatives...)
	}
}

func (o *option) write(w *ordinal.Writes) *ordinal.Writes {
	for _, guard := range o.Conditions {
		if guard.Type == "Exists" {
			w.RequireExists(string(guard.Key))
		} else {
			w.RequireAbsent(string(guard.Key))
		}
	}
	for _, each := range o.Changes {
		each.write(w)
	}
	return w
}

func (c change) write(w *ordinal.Writes) {
	switch key, value := string(c.Key), []byte(c.Text); {
	case c.Type == "Put" || c.Type == "Attach":
		w.Put(key, value, c.options()...)
	case c.Type == "Update":
		w.Update(key, value)
	case c.Type == "Delete" && c.Range.OneKey:
		w.Delete(string(c.Range.From))
	case c.Type == "Delete":
		w.DeleteRange(c.Range.keys())
	case c.Type == "Create":
		w.CreateCounter(key, c.Counter)
	case c.Type == "Add":
		w.Add(key, c.Delta)
	case c.Type == "Claim":
		w.Claim(key, c.Delta, c.Lease)
	case c.Type == "Allocate":
		w.Allocate(key, value, c.demands(), c.options()...)
	case c.Type == "Reallocate" && c.Pools == nil:
		w.Reallocate(key, c.demands())
	case c.Type == "Reallocate":
		w.ReallocateIn(key, c.Pools.keys(), c.demands())
	case c.Type == "SetCapacity":
		w.SetCapacity(key, c.Dimension, c.Amount)
	case c.Type == "DeleteHolders":
		w.DeleteHolders(key, c.Rows.keys())
	case c.Type == "CreatePool":
		w.CreatePool(key, c.Capacity)
	case c.Type == "ResizePool":
		w.ResizePool(key, c.Capacity)
	case c.Type == "ClosePool" && c.Closed:
		w.ClosePool(key)
	case c.Type == "ClosePool":
		w.OpenPool(key)
	default:
		log.Fatalf("unknown change %q", c.Type)
	}
}

func (c change) options() []ordinal.PutOption {
	switch {
	case c.Tenure.Lease != 0:
		return []ordinal.PutOption{ordinal.WithLease(c.Tenure.Lease)}
	case c.Tenure.Time != 0:
		return []ordinal.PutOption{ordinal.WithTTL(c.Tenure.Time)}
	}
	return nil
}

func (c change) demands() (demands []ordinal.Demand) {
	kinds := map[string]ordinal.DemandKind{"FORCED": ordinal.Forced, "RESERVING": ordinal.Reserving, "EXCLUSIVE": ordinal.Exclusive}
	for _, each := range c.Demands {
		demand := ordinal.Demand{Amounts: each.Amounts, Pools: each.Pools, Count: each.Distinct, Kind: kinds[each.Kind]}
		if demand.Kind == ordinal.Exclusive {
			demand.Amounts = nil
		}
		demands = append(demands, demand)
	}
	return demands
}
