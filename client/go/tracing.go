package sluice

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"sluice.io/sluice/apiv1"
)

const (
	traceHeader        = "AWSTraceHeader"
	traceState         = ";TraceState="
	traceStateBytesMax = 512
)

// Readers of the header split it at these characters.
var (
	escapeState   = strings.NewReplacer("%", "%25", "=", "%3D", ";", "%3B")
	unescapeState = strings.NewReplacer("%25", "%", "%3D", "=", "%3B", ";")
)

var (
	traceParent = regexp.MustCompile(`^..-([0-9a-f]{8})([0-9a-f]{24})-([0-9a-f]{16})-.(?:([13579bdf])|.)`)
	headerRoot  = regexp.MustCompile(`Root=1-([0-9a-f]{8})-([0-9a-f]{24})`)
	headerSpan  = regexp.MustCompile(`Parent=([0-9a-f]{16})`)
)

// Tracing carries W3C trace context in the form of AWS's trace header, which is no part of a message's content.
type Tracing struct {
	inject  func(context.Context, carrier)
	extract func(context.Context, carrier) context.Context
}

// Propagator is what OpenTelemetry's propagators are, without depending on them.
type Propagator[Carrier any] interface {
	Inject(context.Context, Carrier)
	Extract(context.Context, Carrier) context.Context
}

// TraceWith takes OpenTelemetry's propagator for W3C: TraceWith(propagation.TraceContext{}).
func TraceWith[Carrier any](propagator Propagator[Carrier]) *Tracing {
	_ = any(carrier{}).(Carrier) // another kind of carrier panics here, and not in a handler
	return &Tracing{
		inject: func(ctx context.Context, fields carrier) { propagator.Inject(ctx, any(fields).(Carrier)) },
		extract: func(ctx context.Context, fields carrier) context.Context {
			return propagator.Extract(ctx, any(fields).(Carrier))
		},
	}
}

type carrier map[string]string

func (c carrier) Get(name string) string { return c[name] }
func (c carrier) Set(name, value string) { c[name] = value }
func (c carrier) Keys() []string         { return slices.Collect(maps.Keys(c)) }

// header is empty outside a trace.
func (t *Tracing) header(ctx context.Context) string {
	if t == nil {
		return ""
	}
	fields := carrier{}
	t.inject(ctx, fields)
	ids := traceParent.FindStringSubmatch(fields["traceparent"])
	if ids == nil {
		return ""
	}
	header := fmt.Sprintf("Root=1-%s-%s;Parent=%s;Sampled=%d", ids[1], ids[2], ids[3], len(ids[4]))
	if state := escapeState.Replace(fields["tracestate"]); state != "" && len(state) <= traceStateBytesMax {
		header += traceState + state
	}
	return header
}

func (t *Tracing) continued(ctx context.Context, message *apiv1.Message) context.Context {
	header := message.Attributes[traceHeader]
	root, span := headerRoot.FindStringSubmatch(header), headerSpan.FindStringSubmatch(header)
	if t == nil || root == nil || span == nil {
		return ctx
	}
	flags := "00"
	if strings.Contains(header, "Sampled=1") {
		flags = "01"
	}
	_, state, _ := strings.Cut(header, traceState)
	parent := "00-" + root[1] + root[2] + "-" + span[1] + "-" + flags
	return t.extract(ctx, carrier{"traceparent": parent, "tracestate": unescapeState.Replace(state)})
}
