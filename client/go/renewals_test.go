package ordinal

import (
	"slices"
	"testing"
	"time"
)

func TestTwentyThousandLeasesThatBeganApartNeedFiveRequestsForEachRenewal(t *testing.T) {
	leases, now := map[*Lease]bool{}, time.Unix(0, 0)
	for range 20_000 {
		lease := &Lease{term: newLeaseTerm(10*time.Second, 4)}
		lease.term.renew(now)
		leases[lease], now = true, now.Add(time.Second/2000)
	}
	for range 3 {
		now = now.Add(2500 * time.Millisecond)
		var sizes []int
		for next := nextRenewal(leases, now); len(next.leases) > 0; next = nextRenewal(leases, now) {
			sizes = append(sizes, len(next.leases))
			for _, lease := range next.leases {
				lease.term.renew(now)
			}
		}
		if want := []int{4096, 4096, 4096, 4096, 3616}; !slices.Equal(sizes, want) {
			t.Errorf("got requests of %v, want %v", sizes, want)
		}
	}
}
