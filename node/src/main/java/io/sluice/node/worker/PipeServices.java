package io.sluice.node.worker;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.edge.queue.consume.ConsumeServices;
import io.sluice.node.worker.handler.HandlerCalls;
import io.sluice.node.worker.pipe.ResourceSinks;

/** What pipes need beside consumer groups. */
public record PipeServices(ConsumeServices queues, HandlerCalls calls, MeterRegistry meters, ResourceSinks sinks) {}
