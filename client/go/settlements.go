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
)

type step struct {
	kind    stepKind
	seconds int32
	reason  string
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

// takeRequests lets acknowledgements gather while an earlier one is in flight.
func (s *settlements) takeRequests() (requests []*apiv1.ConsumeRequest) {
	for _, what := range slices.SortedFunc(maps.Keys(s.unsent), func(a, b step) int { return int(a.kind - b.kind) }) {
		deliveries := s.unsent[what]
		if what.kind == acknowledge && len(deliveries) < receiptsMax && s.isAcknowledging() {
			continue
		}
		delete(s.unsent, what)
		if what.kind == extend { // or it would undo a release, or extend the lease of another consumer
			deliveries = slices.DeleteFunc(deliveries, func(one *delivery) bool { return one.stage == settling || one.lost })
		}
		for some := range slices.Chunk(deliveries, receiptsMax) {
			requests = append(requests, s.request(what, some))
		}
	}
	return requests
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

func (s *settlements) isAcknowledging() bool {
	for _, sent := range s.unanswered {
		if sent.kind == acknowledge {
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
	case extend:
		request.Step = &apiv1.ConsumeRequest_Extend{
			Extend: &apiv1.ConsumeExtend{ReceiptHandles: receipts, VisibilityTimeout: what.seconds, Tag: s.lastTag},
		}
	case release, unseen:
		request.Step = &apiv1.ConsumeRequest_Release{Release: &apiv1.ConsumeRelease{
			ReceiptHandles: receipts, VisibilityTimeout: what.seconds, Tag: s.lastTag,
			Reason: what.reason, Unseen: what.kind == unseen,
		}}
	}
	return request
}
