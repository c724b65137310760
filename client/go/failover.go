package sluice

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
)

const (
	silenceMax        = 5 * time.Second
	refusingMax       = 3 * time.Second
	failedNodePenalty = 30 * time.Second
	tlsProbeMax       = 2 * time.Second
)

// answered is the outcome of an attempt that succeeded.
var answered = &Error{Code: "OK"}

// failover chooses the node and the connection for each attempt. Each acquire needs one release.
type failover struct {
	options []grpc.DialOption

	mutex      sync.Mutex
	nodes      []*node
	open       map[*connection]bool
	closed     bool
	mayLackTLS bool
	probedAt   time.Time
	tlsNode    string
}

type node struct {
	address       string
	conn          *connection
	failedAt      time.Time
	refusingSince time.Time
}

type connection struct {
	*grpc.ClientConn
	node    *node
	usedAt  time.Time // the first time
	callers int
}

func newFailover(
	addresses []string, transport credentials.TransportCredentials, own []grpc.DialOption,
) (*failover, error) {
	reconnect := grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 4 * silenceMax}
	reconnect.Backoff.MaxDelay = time.Second
	f := &failover{open: map[*connection]bool{}, mayLackTLS: transport.Info().SecurityProtocol == "insecure"}
	f.options = append([]grpc.DialOption{
		grpc.WithTransportCredentials(transport),
		grpc.WithConnectParams(reconnect),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(32 << 20)),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{
			Time: 10 * time.Second, Timeout: silenceMax, PermitWithoutStream: true,
		}),
	}, own...)
	for _, i := range rand.Perm(len(addresses)) {
		n := &node{address: addresses[i]}
		if err := f.connect(n); err != nil {
			return nil, errors.Join(err, f.close())
		}
		f.nodes = append(f.nodes, n)
	}
	return f, nil
}

func (f *failover) connect(n *node) error {
	conn, err := grpc.NewClient(n.address, f.options...)
	if err == nil {
		n.conn = &connection{ClientConn: conn, node: n}
		f.open[n.conn] = true
	}
	return err
}

func (f *failover) acquire() *connection {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	conn := slices.MinFunc(f.nodes, func(a, b *node) int { return a.failedAt.Compare(b.failedAt) }).conn
	if conn.callers++; conn.usedAt.IsZero() {
		conn.usedAt = time.Now()
	}
	return conn
}

// release takes the outcome of the attempt, if that says something about the node. A replaced connection is closed
// after its last call.
func (f *failover) release(conn *connection, outcome *Error) {
	if outcome != nil {
		f.report(conn, outcome)
	}
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if conn.callers--; conn.callers == 0 && conn.node.conn != conn && f.open[conn] {
		delete(f.open, conn)
		go conn.Close() // not on a goroutine of gRPC, which it may wait for
	}
}

// report puts a node that is silent or only refuses after those that miss a leader. Its connection is replaced,
// because a load balancer may lead a new one to another node.
func (f *failover) report(conn *connection, outcome *Error) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	n, now, replace := conn.node, time.Now(), false
	f.mayLackTLS = f.mayLackTLS && (outcome.nodeFailed() || outcome.is("Canceled"))
	switch {
	case outcome.nodeFailed():
		n.failedAt, replace = now.Add(failedNodePenalty), outcome.is("DeadlineExceeded")
	case outcome.leaderMissing() || outcome.is("RequestThrottled"):
		n.refusingSince = cmp.Or(n.refusingSince, now)
		if replace = now.Sub(n.refusingSince) >= refusingMax; replace {
			n.failedAt, n.refusingSince = now.Add(failedNodePenalty), time.Time{}
		} else if outcome.leaderMissing() && n.failedAt.Before(now) {
			n.failedAt = now
		}
	default:
		n.refusingSince = time.Time{}
	}
	// A young connection may still be in its handshake.
	if replace && !f.closed && n.conn == conn && now.Sub(conn.usedAt) >= silenceMax {
		_ = f.connect(n) // address and options have worked before
	}
}

// explain names TLS as the cause if no node has ever answered, all have failed, and one speaks TLS.
func (f *failover) explain(ctx context.Context, failure *Error) *Error {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	untried := func(n *node) bool { return n.failedAt.IsZero() }
	if !failure.is("Unavailable") || !f.mayLackTLS || slices.ContainsFunc(f.nodes, untried) {
		return failure
	}
	if time.Since(f.probedAt) >= silenceMax {
		f.probedAt = time.Now()
		f.mutex.Unlock()
		found := slices.IndexFunc(f.nodes, func(n *node) bool { return speaksTLS(ctx, n.address) })
		f.mutex.Lock()
		if f.tlsNode = ""; found >= 0 {
			f.tlsNode = f.nodes[found].address
		}
	}
	if f.tlsNode == "" {
		return failure
	}
	return &Error{Code: "TlsRequired", Message: f.tlsNode + " speaks TLS; set SLUICE_TLS_CA or Settings.TLS"}
}

// speaksTLS only makes a handshake, and sends no credentials.
func speaksTLS(ctx context.Context, address string) bool {
	ctx, cancel := context.WithTimeout(ctx, tlsProbeMax)
	defer cancel()
	conn, err := new(tls.Dialer).DialContext(ctx, "tcp", address)
	if err == nil {
		_ = conn.Close()
	}
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	return err == nil || untrusted
}

func (f *failover) close() (err error) {
	f.mutex.Lock()
	open := f.open
	f.open, f.closed = map[*connection]bool{}, true
	f.mutex.Unlock()
	for conn := range open {
		err = errors.Join(err, conn.Close())
	}
	return err
}
