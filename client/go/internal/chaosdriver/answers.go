package main

import (
	"errors"

	"example.com/ordinal"
)

type object = map[string]any

func told(committed ordinal.Committed, err error) object {
	var refused *ordinal.RefusedError
	switch {
	case errors.As(err, &refused):
		return object{"type": "Refused", "order": refused.Order}
	case errors.Is(err, ordinal.ErrOutcomeUnknown):
		return object{"type": "Unknown"}
	case errors.Is(err, ordinal.ErrUnavailable), errors.Is(err, ordinal.ErrNotRetained), errors.Is(err, ordinal.ErrStoreFull):
		return object{"type": "Dropped"}
	}
	check(err)
	ways := make([]int, max(1, len(committed.Groups)))
	for index, group := range committed.Groups {
		ways[index] = group.Alternative
	}
	placements := map[string][]string{}
	for row, pools := range committed.Placements {
		placements[row] = append([]string{}, pools...) // JSON would write a nil list as null.
	}
	return object{"type": "Committed", "order": committed.Order, "ways": ways, "placements": placements}
}

func seenRecord(record ordinal.Record) object {
	id, hasID := record.Labels["id"]
	if _, isOfStore := record.Labels["cause"]; !hasID && !isOfStore {
		id = "?"
	}
	effects := []object{}
	for _, row := range record.Changes {
		effects = append(effects, seenRow(row))
	}
	return object{"order": record.Order, "id": id, "effects": effects}
}

func seenRow(row ordinal.Row) object {
	var content object
	switch {
	case row.Counter != nil:
		content = object{"type": "Counter", "value": row.Counter.Value, "low": row.Counter.Low, "high": row.Counter.High}
	case row.Pool != nil:
		pool := row.Pool
		content = object{
			"type": "Pool", "capacity": amounts(pool.Capacity), "used": amounts(pool.Used),
			"allocations": pool.Allocations(), "closed": pool.IsClosed(),
		}
	case len(row.Allocations) > 0:
		var held []object
		for _, each := range row.Allocations {
			held = append(held, object{"pool": each.Pool, "amounts": amounts(func(dimension string) int64 { return each.Amounts[dimension] })})
		}
		content = object{"type": "Allocated", "text": latin1(row.Value), "held": held}
	case row.Exists():
		content = object{"type": "Text", "text": latin1(row.Value)}
	}
	return object{"key": latin1(row.Key), "content": content}
}

func amounts(of func(dimension string) int64) object {
	return object{"cpu": of("cpu"), "memory": of("memory")}
}
