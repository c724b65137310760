package sluice

import (
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"sluice.io/sluice/apiv1"
)

const (
	attributesMax  = 10
	tracedBytesMax = 250_000 // below the smallest default limit, which is that of topics
)

// Tracing carries trace context in the attributes of messages.
type Tracing struct {
	inject  func(context.Context, carrier)
	extract func(context.Context, carrier) context.Context
}

// Propagator is what OpenTelemetry's propagators are, without depending on them.
type Propagator[Carrier any] interface {
	Inject(context.Context, Carrier)
	Extract(context.Context, Carrier) context.Context
}

// TraceWith takes a propagator of OpenTelemetry: TraceWith(propagation.TraceContext{}).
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

type attributes = map[string]*apiv1.MessageAttributeValue

// added returns the attributes of an entry with the trace context, unless that could make the entry invalid.
func (t *Tracing) added(ctx context.Context, entry proto.Message, own attributes) attributes {
	if t == nil || own["traceparent"] != nil {
		return own
	}
	fields := carrier{}
	t.inject(ctx, fields)
	maps.DeleteFunc(fields, func(_, value string) bool { return value == "" })
	if len(fields) == 0 || len(own)+len(fields) > attributesMax || proto.Size(entry) > tracedBytesMax {
		return own
	}
	all := attributes{}
	for name, value := range fields {
		all[name] = &apiv1.MessageAttributeValue{DataType: "String", StringValue: &value}
	}
	maps.Copy(all, own)
	return all
}

func (t *Tracing) continued(ctx context.Context, message *apiv1.Message) context.Context {
	if t == nil {
		return ctx
	}
	fields := carrier{}
	for name, value := range message.MessageAttributes {
		fields[name] = value.GetStringValue()
	}
	return t.extract(ctx, fields)
}
