package sluice

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"sluice.io/sluice/apiv1"
)

const (
	creditMax                 = 10_000
	heldPerHandlerForIdleOnes = 10
	waitingMax                = 2 * time.Second
	successDecay              = 0.8 // for each tick; what is left counts the successes of about the last half second
	abandonedMax              = 100 // so many handlers that ignore their timeout leave their place to others
	failedRequestsMax         = 5
	sendPauseMax              = 2 * time.Second
	retrySecondsMax           = 11 * 3600 // a node hides a message for at most 12 hours from its receive
)

// handling has the rules of a worker, from the arrival of a message until it is settled. It belongs to one goroutine.
type handling struct {
	WorkOptions
	settlements settlements
	held        map[*delivery]bool
	running     int

	startHandler func(*delivery)
	backlog      backlog
	waiting      int
	abandoned    int
	successes    float64
	stoppedAt    time.Time

	defaultDelay           bool // whether a queue's RetryPolicy replaces the retry delay
	warnedOfDenial         bool
	warnedOfWaitingOutputs bool
}

// ending tells how a handler has ended. Its failure is empty if it succeeded.
type ending struct {
	failure  string
	rejected bool
	outputs  outputs
}

func newHandling(options WorkOptions, startHandler func(*delivery)) *handling {
	isDefault := options.RetrySeconds == 0 && options.RetrySecondsMax == 0
	options.RetrySeconds = cmp.Or(options.RetrySeconds, 5)
	return &handling{
		defaultDelay: isDefault,
		WorkOptions:  options,
		startHandler: startHandler,
		settlements:  settlements{unsent: map[step][]*delivery{}, unanswered: map[int64]sentStep{}},
		held:         map[*delivery]bool{},
		backlog:      backlog{groups: map[string][]*delivery{}, returning: map[string]int{}},
	}
}

// wanted is the credit to grant: a message for each handler, and as many as they finish in half a second. So slow
// handlers leave messages to other workers, and a message that ends the process takes few with it. An idle handler gets
// credit even so, if what waits is all behind running messages of the same message groups.
func (h *handling) wanted(openCredit int) int {
	window := min(h.Concurrency+int(h.successes), h.Concurrency*int(h.Batch), creditMax)
	room := min(h.Concurrency*max(int(h.Batch), heldPerHandlerForIdleOnes), creditMax)
	unfinished := h.waiting + h.busy()
	idle := min(h.Concurrency-h.busy()-len(h.backlog.ready), room-unfinished)
	wanted := min(max(window-unfinished, idle), 2*room-len(h.held)) - openCredit
	if h.isStopped() || wanted < window/4 && idle <= openCredit {
		return 0
	}
	return max(0, wanted)
}

func (h *handling) receive(message *apiv1.Message, now time.Time) {
	message.FirstMessageId = cmp.Or(message.FirstMessageId, message.MessageId)
	one := &delivery{message: message, receipt: message.ReceiptHandle, since: now, leaseEnd: now.Add(h.lease())}
	one.receives, _ = strconv.Atoi(message.Attributes["ApproximateReceiveCount"])
	if message.Attributes["SequenceNumber"] != "" {
		one.group = message.Attributes["MessageGroupId"]
	}
	h.held[one] = true
	if h.isStopped() || h.backlog.mayOvertake(one) {
		h.settle(one, step{kind: unseen})
	} else {
		h.waiting++
		h.backlog.add(one)
	}
}

func (h *handling) dispatch(now time.Time) {
	for h.busy() < h.Concurrency && len(h.backlog.ready) > 0 {
		one := h.backlog.take()
		one.stage, one.since = running, now
		h.waiting--
		h.running++
		h.startHandler(one)
	}
}

// finish takes the end of a handler.
func (h *handling) finish(one *delivery, end ending) {
	if one.stage != running {
		h.abandoned--
		return
	}
	h.running--
	switch {
	case end.failure != "":
		h.fail(one, end)
	case len(end.outputs.all) > 0:
		one.stage, one.outputs = sending, end.outputs
		h.settlements.add(step{kind: deleteAndSend}, one)
		return
	default:
		h.successes++
		h.settle(one, step{kind: acknowledge})
	}
	h.backlog.finish(one)
}

func (h *handling) fail(one *delivery, end ending) {
	h.giveBack(one)
	doubled := int64(h.RetrySeconds) << max(0, min(16, one.receives-1))
	doubled = min(doubled, int64(h.RetrySecondsMax))
	delay := int32(min(max(0, int64(h.RetrySeconds), doubled), retrySecondsMax))
	h.settle(one, step{release, delay, shortened(end.failure, reasonRunesMax), end.rejected, h.defaultDelay})
}

func (h *handling) outputsAnswered(one *delivery, failure *apiv1.BatchResultErrorEntry, now time.Time) {
	switch {
	case failure == nil:
		h.warnedOfWaitingOutputs = false
		h.successes++
		h.forget(one)
	case !failure.SenderFault:
		if !h.warnedOfWaitingOutputs {
			h.warnedOfWaitingOutputs = true
			warn("outputs wait, and are sent again", &Error{Code: failure.Code, Message: failure.Message})
		}
		one.sendAgainAt = now.Add(min(tick<<min(one.failedSends, 16), sendPauseMax))
		one.failedSends++
		return
	case strings.HasSuffix(failure.Code, "MessageNotInflight"):
		// Another consumer has or had the message, or an earlier request whose answer was lost has deleted it.
		h.giveBack(one)
		h.forget(one)
	default:
		warn("a message failed", &Error{Code: failure.Code, Message: failure.Message})
		h.fail(one, ending{failure: failure.Message})
	}
	one.stage = settling
	h.backlog.finish(one)
}

func (h *handling) answered(sent sentStep, outcome *apiv1.ConsumeOutcome, now time.Time) {
	failures := map[string]*apiv1.BatchResultErrorEntry{}
	for _, failure := range outcome.Failed {
		failures[failure.Id] = failure
		if sent.kind != deleteAndSend && strings.HasPrefix(failure.Code, "AccessDenied") && !h.warnedOfDenial {
			h.warnedOfDenial = true
			warn("cannot extend leases or delay retries", &Error{Code: failure.Code, Message: failure.Message})
		}
	}
	for _, one := range sent.deliveries {
		switch failure := failures[one.receipt]; {
		case sent.kind == deleteAndSend:
			h.outputsAnswered(one, failure, now)
		case sent.kind == extend:
			// Without the permission to extend it, a lease simply runs out.
			if one.extending = strings.HasPrefix(failure.GetCode(), "AccessDenied"); failure == nil {
				one.leaseEnd = sent.at.Add(h.lease())
			} else if failure.SenderFault && !one.extending {
				h.lose(one)
			}
		case failure != nil && !failure.SenderFault && one.failedRequests < failedRequestsMax:
			one.failedRequests++
			h.settlements.add(sent.step, one)
		default:
			if failure != nil && sent.kind == acknowledge {
				warn("cannot delete a message", &Error{Code: failure.Code, Message: failure.Message})
			}
			h.forget(one)
		}
	}
}

func (h *handling) tick(now time.Time) {
	h.successes *= successDecay
	for one := range h.held {
		if one.stage == running {
			h.watchHandler(one, now)
		} else if one.stage == waiting && now.Sub(one.since) > waitingMax {
			h.giveBack(one)
		} else if !one.sendAgainAt.IsZero() && !now.Before(one.sendAgainAt) {
			one.sendAgainAt = time.Time{}
			h.settlements.add(step{kind: deleteAndSend}, one)
		}
		switch {
		case one.stage == settling || one.lost:
		case !now.Before(one.leaseEnd):
			h.lose(one)
		case !one.extending && one.leaseEnd.Sub(now) < h.lease()*2/3:
			h.extend(one)
		}
	}
}

// streamEnded gives waiting messages up. The others keep their leases, and their extensions are due again.
func (h *handling) streamEnded() {
	h.settlements.streamEnded()
	for one := range h.held {
		one.extending = false
		if one.stage == waiting {
			h.giveBack(one)
		}
	}
}

func (h *handling) stop(now time.Time) {
	if !h.isStopped() {
		h.stoppedAt = now
		for one := range h.held {
			if one.stage == waiting {
				h.giveBack(one)
			}
		}
	}
}

func (h *handling) isStopped() bool { return !h.stoppedAt.IsZero() }

func (h *handling) lease() time.Duration { return time.Duration(h.LeaseSeconds) * time.Second }

func (h *handling) busy() int { return h.running + max(0, h.abandoned-abandonedMax) }

func (h *handling) watchHandler(one *delivery, now time.Time) {
	if h.Timeout > 0 && now.Sub(one.since) > h.Timeout {
		warn("a message failed", ErrHandlerTimeout)
		h.abandoned++
		h.finish(one, ending{failure: ErrHandlerTimeout.Error()})
		one.cancel(ErrHandlerTimeout)
	} else if h.isStopped() && now.Sub(h.stoppedAt) >= h.Drain {
		one.cancel(ErrStopped)
	}
}

func (h *handling) extend(one *delivery) {
	one.extending = true
	h.settlements.add(step{kind: extend, seconds: h.LeaseSeconds}, one)
}

func (h *handling) lose(one *delivery) {
	if one.stage == running {
		one.cancel(ErrLeaseLost)
	}
	if one.stage == sending {
		// The answer to its outputs decides. They may be what ended the lease, and need none to be sent once.
		one.lost = true
	} else if one.stage != settling {
		one.lost = true
		h.giveBack(one)
	}
}

func (h *handling) giveBack(one *delivery) {
	for _, removed := range h.backlog.removeWaiting(one) {
		h.waiting--
		h.settle(removed, step{kind: unseen})
	}
}

func (h *handling) settle(one *delivery, what step) {
	switch one.stage = settling; {
	case what.kind == acknowledge:
		h.settlements.add(what, one)
	case one.lost:
		h.forget(one) // a release would take the message from its new consumer
	default:
		h.backlog.returns(one)
		h.settlements.add(what, one)
	}
}

func (h *handling) forget(one *delivery) {
	delete(h.held, one)
	h.backlog.settled(one)
}
