package io.sluice.node.app.meters;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.memory.MemoryBudget;

/** Shows the {@link MemoryBudget} in the metrics. */
public final class MemoryMeters {
    private MemoryMeters() {}

    public static void register(MemoryBudget budget, MeterRegistry registry) {
        Gauge.builder("sluice.memory.budget.bytes", budget, MemoryBudget::limitBytes)
                .description("memory that requests, responses and deliveries may hold together")
                .register(registry);
        Gauge.builder("sluice.memory.reserved.bytes", budget, MemoryBudget::usedBytes)
                .description("the part of the memory budget that is in use")
                .register(registry);
        Gauge.builder("sluice.memory.waiting", budget, MemoryBudget::waiting)
                .description("calls and deliveries that wait for the memory budget")
                .register(registry);
        FunctionCounter.builder("sluice.memory.refusals", budget, MemoryBudget::refusals)
                .description("times that the memory budget had no room")
                .register(registry);
    }
}
