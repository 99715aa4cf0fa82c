package ordinal

import (
	"testing"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

func TestOnlyACommitWithoutADoubtGivesUpAfterAnOverload(t *testing.T) {
	commit, grant := pb.Store_Commit_FullMethodName, pb.Lease_Grant_FullMethodName
	for _, c := range []struct {
		method      string
		reasons     []string
		taken, left time.Duration
		want        bool
	}{
		{commit, []string{"NOT_LEADER", "OVERLOADED"}, 2 * time.Second, 3 * time.Second, true},
		{commit, []string{"OVERLOADED"}, 2 * time.Second, 4 * time.Second, false},
		{commit, []string{"OVERLOADED"}, 12 * time.Second, 15 * time.Second, false},
		{commit, []string{"UNDETERMINED", "OVERLOADED"}, 2 * time.Second, time.Second, false},
		{commit, []string{"OVERLOADED", "NOT_LEADER"}, 2 * time.Second, time.Second, false},
		{grant, []string{"OVERLOADED"}, 2 * time.Second, time.Second, false},
	} {
		pace := pacing{method: c.method, total: 30 * time.Second, limit: 3 * time.Second}
		for _, reason := range c.reasons {
			pace.failed(&failure{reason: reason}, c.taken)
		}
		if got := pace.isTooLate(c.left); got != c.want {
			t.Errorf("got %v for %+v", got, c)
		}
	}
}
