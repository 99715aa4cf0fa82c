package ordinal

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
)

// The timeout of "go test" ends this test if it fails.
func TestAConnectionClosesAlthoughItsReplicaReadsNothing(t *testing.T) {
	socket, replica := net.Pipe() // It has no buffer, like a socket whose buffer is full.
	conns := newConnections(nil)
	conns.openSocket = func(context.Context, string, string) (net.Conn, error) { return socket, nil }
	conn, err := conns.acquire("127.0.0.1:1")
	if err != nil {
		t.Fatal(err)
	}
	emptySettings := []byte{0, 0, 0, 4, 0, 0, 0, 0, 0}
	go replica.Write(emptySettings)
	go func() {
		conn.Connect()
		for state := conn.GetState(); state != connectivity.Ready && conn.WaitForStateChange(t.Context(), state); {
			state = conn.GetState()
		}
		replica.SetReadDeadline(time.Now())
	}()
	io.Copy(io.Discard, replica)
	conns.close()
}

func TestAFailedConnectionSaysWhatToCheck(t *testing.T) {
	for _, each := range []struct {
		text   string
		hasTLS bool
		want   string
	}{
		{"the connection is draining", false, "if the store uses TLS"},
		{"transport: Error while dialing: connection refused", false, "check the addresses"},
		{"tls: failed to verify certificate: x509: certificate signed by unknown authority", true, "ORDINAL_TLS_CA"},
		{"tls: first record does not look like a TLS handshake", true, "does not seem to use TLS"},
	} {
		if advice := (&failure{code: codes.Unavailable, text: each.text}).advice(each.hasTLS); !strings.Contains(advice, each.want) {
			t.Errorf("got %q for %q, want %q", advice, each.text, each.want)
		}
	}
	if advice := (&failure{code: codes.Unavailable, reason: "NOT_LEADER"}).advice(false); advice != "" {
		t.Errorf("got %q, although a replica has answered", advice)
	}
}
