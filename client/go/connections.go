package ordinal

import (
	"context"
	"crypto/tls"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	reconnect "google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
)

const (
	messageBytesMax = 32 << 20
	closeGrace      = 100 * time.Millisecond
)

type connection struct {
	*grpc.ClientConn
	address string
	users   int
	socket  atomic.Pointer[net.Conn] // It is the newest one.
}

// close breaks the socket if it must. Otherwise, gRPC waits until a silent replica has read all that is queued for it.
func (c *connection) close() {
	timer := time.AfterFunc(closeGrace, func() {
		if socket := c.socket.Load(); socket != nil {
			(*socket).Close()
		}
	})
	defer timer.Stop()
	c.Close()
}

// connections holds one connection to each replica in use. A retired one stays open until its calls have ended.
type connections struct {
	tls        func() (*tls.Config, error)
	openSocket func(ctx context.Context, network, address string) (net.Conn, error)

	mu     sync.Mutex
	active map[string]*connection
	open   map[*connection]bool // It is nil after close.
}

func newConnections(tls func() (*tls.Config, error)) *connections {
	return &connections{tls: tls, openSocket: new(net.Dialer).DialContext, active: map[string]*connection{}, open: map[*connection]bool{}}
}

// acquire returns a connection, which the caller must release.
func (c *connections) acquire(address string) (*connection, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open == nil {
		return nil, ErrClosed
	}
	conn := c.active[address]
	if conn == nil {
		var err error
		if conn, err = c.dial(address); err != nil {
			return nil, err
		}
		c.active[address], c.open[conn] = conn, true
	}
	conn.users++
	return conn, nil
}

func (c *connections) release(conn *connection) {
	c.mu.Lock()
	defer c.mu.Unlock()
	conn.users--
	c.closeIfUnused(conn)
}

// retire makes later calls use new connections in place of the chosen ones.
func (c *connections) retire(isChosen func(*connection) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for address, conn := range c.active {
		if isChosen(conn) {
			delete(c.active, address)
			c.closeIfUnused(conn)
		}
	}
}

func (c *connections) isActive(conn *connection) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.active[conn.address] == conn
}

func (c *connections) closeIfUnused(conn *connection) {
	if conn.users == 0 && c.open[conn] && c.active[conn.address] != conn {
		delete(c.open, conn)
		conn.close()
	}
}

func (c *connections) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.open {
		conn.close()
	}
	c.active, c.open = nil, nil
}

func (c *connections) dial(address string) (*connection, error) {
	transport := insecure.NewCredentials()
	if c.tls != nil {
		config, err := c.tls()
		if err != nil {
			return nil, err
		}
		transport = credentials.NewTLS(config)
	}
	conn := &connection{address: address}
	// With passthrough, each reconnection resolves the name again.
	channel, err := grpc.NewClient("passthrough:///"+address,
		grpc.WithTransportCredentials(transport),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			socket, err := c.openSocket(ctx, "tcp", address)
			if err == nil {
				conn.socket.Store(&socket)
			}
			return socket, err
		}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(messageBytesMax)),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 10 * time.Second}),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           reconnect.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second},
			MinConnectTimeout: 20 * time.Second,
		}))
	if err != nil {
		return nil, invalid("cannot connect to %s: %v", address, err)
	}
	conn.ClientConn = channel
	return conn, nil
}
