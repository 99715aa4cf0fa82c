package ordinal

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func submitTo(l *ledger, task Task) error {
	call, err := newPlaceCall([]Task{task}, nil, time.Time{})
	if err != nil {
		return err
	}
	return l.submit(call)
}

func TestReadyCallsShareBoundedFrames(t *testing.T) {
	for _, each := range []struct {
		calls, valueBytes int
		want              []int
	}{{5000, 0, []int{4096, 904}}, {5, 100 << 10, []int{3, 2}}} {
		calls := newLedger()
		for range each.calls {
			if err := submitTo(&calls, Task{Key: "task", Value: make([]byte, each.valueBytes)}); err != nil {
				t.Fatal(err)
			}
		}
		var got []int
		for frame := calls.nextFrame(time.Time{}); frame != nil; frame = calls.nextFrame(time.Time{}) {
			got = append(got, len(frame.Calls))
		}
		if !slices.Equal(got, each.want) {
			t.Errorf("the frames have %v calls, want %v", got, each.want)
		}
	}
}

func TestACallWithTooManyPartsIsRefused(t *testing.T) {
	gang := slices.Repeat([]Task{{Key: "task"}}, callPartsMax+1)
	if _, err := newPlaceCall(gang, nil, time.Time{}); err == nil || !strings.Contains(err.Error(), "65537 tasks, demands") {
		t.Errorf("got %v, want too many parts", err)
	}
}

func TestPendingCallsAreBounded(t *testing.T) {
	calls := newLedger()
	for range pendingPlacementsMax {
		if err := calls.submit(new(placeCall)); err != nil {
			t.Fatal(err)
		}
	}
	if err := calls.submit(new(placeCall)); !errors.Is(err, ErrUnavailable) || !hasReason(err, "OVERLOADED") {
		t.Errorf("got %v, want an overload", err)
	}
}

func TestAStreamResolvesEachListOfMachinesToItsKeys(t *testing.T) {
	var lists machineLists
	remembered := map[uint32][]string{}
	for step := range 300 {
		keys := append(make([]string, shortListMax), fmt.Sprint(step/2%100))
		list := lists.encode(keys)
		if len(list.Keys) > 0 {
			remembered[list.GetNumber()] = toStrings(list.Keys)
		}
		if number := list.GetNumber(); number < 1 || number > listsMax || !slices.Equal(remembered[number], keys) {
			t.Fatalf("the list %d means %q, want %q", number, remembered[number], keys)
		}
	}
}
