package sluice

import (
	"maps"
	"slices"
	"time"

	"sluice.io/sluice/apiv1"
)

const receiptsMax = 100

type stepKind int

// In the order of sending: the followers of a failed message return before it can be delivered again.
const (
	unseen stepKind = iota
	release
	extend
	acknowledge
	deleteAndSend
)

type step struct {
	kind         stepKind
	seconds      int32
	reason       string
	reject       bool
	defaultDelay bool
}

type sentStep struct {
	step
	deliveries []*delivery
	at         time.Time
}

// settlements are the requests of a worker that wait to be sent or answered. They outlast its streams.
type settlements struct {
	unsent     map[step][]*delivery
	unanswered map[int64]sentStep
	lastTag    int64
}

func (s *settlements) add(what step, one *delivery) { s.unsent[what] = append(s.unsent[what], one) }

// takeRequests lets deletes gather while an earlier one of their kind is in flight.
func (s *settlements) takeRequests() (requests []*apiv1.ConsumeRequest) {
	for _, what := range slices.SortedFunc(maps.Keys(s.unsent), func(a, b step) int { return int(a.kind - b.kind) }) {
		deliveries := s.unsent[what]
		deletes := what.kind == acknowledge || what.kind == deleteAndSend
		if deletes && len(deliveries) < receiptsMax && s.isInFlight(what.kind) {
			continue
		}
		delete(s.unsent, what)
		if what.kind == extend { // or it would undo a release, or extend the lease of another consumer
			deliveries = slices.DeleteFunc(deliveries, func(one *delivery) bool { return one.stage == settling || one.lost })
		}
		for len(deliveries) > 0 {
			count := fitting(what, deliveries)
			requests, deliveries = append(requests, s.request(what, deliveries[:count])), deliveries[count:]
		}
	}
	return requests
}

// fitting tells how many messages a request takes: up to 100 receipts, or up to 100 outputs of 1 MiB. One always fits.
func fitting(what step, deliveries []*delivery) int {
	if what.kind != deleteAndSend {
		return min(len(deliveries), receiptsMax)
	}
	count, bytes := 0, 0
	for i, one := range deliveries {
		count, bytes = count+len(one.outputs.all), bytes+one.outputs.encodedBytes
		if count > receiptsMax || bytes > outputBytesMax {
			return max(1, i)
		}
	}
	return len(deliveries)
}

// ping is an empty request, which a node answers at once.
func (s *settlements) ping() *apiv1.ConsumeRequest {
	return s.request(step{kind: extend, seconds: 1}, nil)
}

// streamEnded repeats what was not answered, which is harmless, because a request names a lease.
func (s *settlements) streamEnded() {
	for _, sent := range s.unanswered {
		s.unsent[sent.step] = append(s.unsent[sent.step], sent.deliveries...)
	}
	clear(s.unanswered)
	maps.DeleteFunc(s.unsent, func(what step, _ []*delivery) bool { return what.kind == extend })
}

func (s *settlements) isInFlight(kind stepKind) bool {
	for _, sent := range s.unanswered {
		if sent.kind == kind {
			return true
		}
	}
	return false
}

func (s *settlements) request(what step, deliveries []*delivery) *apiv1.ConsumeRequest {
	s.lastTag++
	s.unanswered[s.lastTag] = sentStep{what, deliveries, time.Now()}
	receipts := make([]string, len(deliveries))
	for i, one := range deliveries {
		receipts[i] = one.receipt
	}
	request := &apiv1.ConsumeRequest{}
	switch what.kind {
	case acknowledge:
		request.Step = &apiv1.ConsumeRequest_Acknowledge{
			Acknowledge: &apiv1.ConsumeAcknowledge{ReceiptHandles: receipts, Tag: s.lastTag},
		}
	case deleteAndSend:
		entries := make([]*apiv1.DeleteAndSendEntry, len(deliveries))
		for i, one := range deliveries {
			entries[i] = &apiv1.DeleteAndSendEntry{ReceiptHandle: one.receipt, Outputs: one.outputs.all}
		}
		request.Step = &apiv1.ConsumeRequest_DeleteAndSend{
			DeleteAndSend: &apiv1.ConsumeDeleteAndSend{Entries: entries, Tag: s.lastTag},
		}
	case extend:
		request.Step = &apiv1.ConsumeRequest_Extend{
			Extend: &apiv1.ConsumeExtend{ReceiptHandles: receipts, VisibilityTimeout: what.seconds, Tag: s.lastTag},
		}
	case release, unseen:
		request.Step = &apiv1.ConsumeRequest_Release{Release: &apiv1.ConsumeRelease{
			ReceiptHandles: receipts, VisibilityTimeout: what.seconds, Tag: s.lastTag,
			Reason: what.reason, Unseen: what.kind == unseen, Reject: what.reject, DefaultDelay: what.defaultDelay,
		}}
	}
	return request
}
