package sluice

import (
	"context"
	"net"
	"slices"
	"strconv"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"sluice.io/sluice/apiv1"
)

// fakeNode stores what it is sent, unless it is told to misbehave.
type fakeNode struct {
	apiv1.UnimplementedQueueServiceServer
	address string

	answering sync.RWMutex
	mutex     sync.Mutex
	refuses   func(peer string) string
	stored    []*Message
	batches   []int
	ids       map[string]bool
	pushed    []*apiv1.Message
	releases  []*apiv1.ConsumeRelease
	deleted   []string
	sent      []*apiv1.DeleteAndSendEntry
	isOld     bool
}

func startFake(t *testing.T, settings Settings) (*fakeNode, *Client) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	node, server := &fakeNode{address: listener.Addr().String(), ids: map[string]bool{}}, grpc.NewServer()
	apiv1.RegisterQueueServiceServer(server, node)
	go func() { _ = server.Serve(listener) }()
	settings.Endpoints = []string{node.address}
	client, err := NewClient(settings)
	must(t, err)
	t.Cleanup(func() {
		_ = client.Close()
		server.Stop()
	})
	return node, client
}

func (n *fakeNode) SendMessageBatch(
	ctx context.Context, request *apiv1.SendMessageBatchRequest,
) (*apiv1.SendMessageBatchResponse, error) {
	n.answering.RLock()
	defer n.answering.RUnlock()
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.batches, n.ids[request.RequestId] = append(n.batches, len(request.Entries)), true
	if caller, _ := peer.FromContext(ctx); n.refuses != nil && n.refuses(caller.Addr.String()) != "" {
		return nil, refusal(ctx, codes.Unavailable, n.refuses(caller.Addr.String()))
	}
	if slices.ContainsFunc(request.Entries, func(entry *Message) bool { return entry.MessageBody == "invalid" }) {
		return nil, refusal(ctx, codes.InvalidArgument, "InvalidParameterValue")
	}
	n.stored = append(n.stored, request.Entries...)
	response := &apiv1.SendMessageBatchResponse{}
	for _, entry := range request.Entries {
		if entry.MessageBody != "omitted" {
			response.Successful = append(response.Successful, &Sent{Id: entry.Id})
		}
	}
	return response, nil
}

// Consume pushes the messages of the test whatever its credit is, and confirms every request.
func (n *fakeNode) Consume(call apiv1.QueueService_ConsumeServer) error {
	_ = call.Send(&apiv1.ConsumeResponse{Step: &apiv1.ConsumeResponse_Started{
		Started: &apiv1.ConsumeStarted{},
	}})
	_ = call.Send(&apiv1.ConsumeResponse{Step: &apiv1.ConsumeResponse_Messages{
		Messages: &apiv1.ConsumeMessages{Messages: n.pushed},
	}})
	for request, err := call.Recv(); err == nil; request, err = call.Recv() {
		if n.isOld && request.GetDeleteAndSend() != nil {
			return status.Error(codes.InvalidArgument, "A step of the stream has no content.")
		}
		n.mutex.Lock()
		n.sent = append(n.sent, request.GetDeleteAndSend().GetEntries()...)
		n.deleted = append(n.deleted, request.GetAcknowledge().GetReceiptHandles()...)
		if request.GetRelease() != nil {
			n.releases = append(n.releases, request.GetRelease())
		}
		n.mutex.Unlock()
		tag := request.GetAcknowledge().GetTag() + request.GetRelease().GetTag() + request.GetExtend().GetTag()
		tag += request.GetDeleteAndSend().GetTag()
		_ = call.Send(&apiv1.ConsumeResponse{Step: &apiv1.ConsumeResponse_Outcome{Outcome: &apiv1.ConsumeOutcome{Tag: tag}}})
	}
	return nil
}

func (n *fakeNode) bodies() (bodies []string) {
	for _, entry := range n.stored {
		bodies = append(bodies, entry.MessageBody)
	}
	return bodies
}

func refusal(ctx context.Context, code codes.Code, name string) error {
	_ = grpc.SetTrailer(ctx, metadata.Pairs("sluice-error-code", name))
	return status.Error(code, "refused")
}

func numbers(count int) (all []string) {
	for number := range count {
		all = append(all, strconv.Itoa(number))
	}
	return all
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equal[T comparable](t *testing.T, got []T, want ...T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
}
