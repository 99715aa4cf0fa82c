package ordinal_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"iter"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

const patience = 5 * time.Minute

// addresses names a store whose keys the tests may delete.
var addresses = os.Getenv("ORDINAL_TEST_ADDRESSES")

func TestMain(m *testing.M) {
	flag.Parse()
	for _, name := range []string{"ORDINAL_TLS_CERT", "ORDINAL_TLS_KEY", "ORDINAL_TLS_CA", "ORDINAL_TOKEN_FILE"} {
		os.Unsetenv(name)
	}
	if addresses == "" {
		fmt.Println("skipped: the examples, and the tests that need a store, because ORDINAL_TEST_ADDRESSES is not set")
		check(flag.Set("test.skip", "^Example"))
	} else {
		os.Setenv("ORDINAL_ADDRESSES", addresses)
		clean()
	}
	m.Run()
}

// connect returns a client of the real store, which is empty before and after the test.
func connect(t *testing.T) (context.Context, *ordinal.Client) {
	if addresses == "" {
		t.Skip("needs ORDINAL_TEST_ADDRESSES")
	}
	client := must(ordinal.New(ordinal.WithTimeout(patience), ordinal.WithOutcomeGrace(patience)))
	t.Cleanup(func() {
		client.Close()
		clean()
	})
	return t.Context(), client
}

func clean() {
	client := must(ordinal.New(ordinal.WithTimeout(patience)))
	defer client.Close()
	var tx ordinal.Txn
	tx.DeleteRange(ordinal.Range{Start: "a", End: "{"})
	must(client.Commit(context.Background(), &tx))
}

// killLeader does nothing unless ORDINAL_TEST_REPLICAS lists the store's processes, as NODE=PID,NODE=PID.
func killLeader(t *testing.T) {
	replicas := os.Getenv("ORDINAL_TEST_REPLICAS")
	if replicas == "" {
		return
	}
	conn := must(grpc.NewClient(strings.Split(addresses, ",")[0], grpc.WithTransportCredentials(insecure.NewCredentials())))
	defer conn.Close()
	var leader uint32
	eventually(func() bool {
		leader = must(pb.NewStoreClient(conn).Status(t.Context(), new(pb.StatusRequest))).GetLeader().GetNode()
		return leader != 0
	})
	for replica := range strings.SplitSeq(replicas, ",") {
		if process, ok := strings.CutPrefix(replica, fmt.Sprint(leader, "=")); ok {
			check(must(os.FindProcess(must(strconv.Atoi(process)))).Kill())
			t.Log("killed the leader")
		}
	}
}

func commit(t *testing.T, client *ordinal.Client, build func(tx *ordinal.Txn)) (ordinal.Committed, error) {
	var tx ordinal.Txn
	build(&tx)
	return client.Commit(t.Context(), &tx)
}

func verdictOf(err error) string {
	switch {
	case err == nil:
		return "committed"
	case errors.Is(err, ordinal.ErrRefused):
		return "refused"
	case errors.Is(err, ordinal.ErrOutcomeUnknown):
		return "unknown"
	}
	return "failed"
}

// keysOf joins the keys with spaces.
func keysOf(rows iter.Seq2[ordinal.Row, error]) string {
	var keys []string
	for row, err := range rows {
		keys = append(keys, must(row, err).Key)
	}
	return strings.Join(keys, " ")
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func errorOf[T any](_ T, err error) error { return err }

func equal[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func is(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Errorf("got the error %v, want %v", err, want)
	}
}
