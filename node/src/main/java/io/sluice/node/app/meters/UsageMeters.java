package io.sluice.node.app.meters;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.leader.quota.UsageDuty;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.quota.ResourceUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Gauges of the accounts and of the largest resources, which only the catalog's leader shows. For one thread. */
public final class UsageMeters {
    static final int RESOURCES_MAX = 500;
    static final int ACCOUNTS_MAX = 1_000;

    private static final List<Measure> MEASURES = List.of(
            new Measure("bytes", "bytes that all resources of an account store", AccountUsage::bytes, Quota::bytes),
            new Measure(
                    "resources",
                    "queues, topics and streams of an account",
                    one -> one.account().resources(),
                    Quota::resources),
            new Measure("pipes", "pipes of all kinds of an account", AccountUsage::pipes, Quota::pipes),
            new Measure(
                    "shards", "open shards of an account", one -> one.account().shards(), Quota::shards),
            new Measure(
                    "dedicated.tablets",
                    "tablets that the resources of an account own",
                    AccountUsage::dedicatedTablets,
                    Quota::dedicatedTablets));

    /** Those nearest a quota come last, and among equals the largest. */
    private static final Comparator<AccountUsage> BY_URGENCY =
            Comparator.comparingDouble(UsageMeters::usedRatio).thenComparingLong(AccountUsage::bytes);

    private final UsageDuty duty;
    private final GaugeFamily resourceBytes;
    private final List<Series> accountSeries;

    /** Something that a quota limits. */
    private record Measure(
            String name, String description, ToLongFunction<AccountUsage> used, Function<Quota, OptionalLong> limit) {}

    /** A gauge of each account that has a value for it. */
    private record Series(GaugeFamily gauge, Function<AccountUsage, OptionalLong> value) {}

    public UsageMeters(UsageDuty duty, MeterRegistry registry) {
        this.duty = duty;
        this.resourceBytes = new GaugeFamily(
                registry,
                "sluice.resource.bytes",
                "bytes that each of the cluster's " + RESOURCES_MAX + " largest resources stores");
        this.accountSeries = new ArrayList<>();
        for (Measure measure : MEASURES) {
            String name = "sluice.account." + measure.name();
            accountSeries.add(new Series(
                    new GaugeFamily(registry, name, measure.description()),
                    one -> OptionalLong.of(measure.used().applyAsLong(one))));
            accountSeries.add(new Series(
                    new GaugeFamily(
                            registry,
                            name + ".limit",
                            "an account's quota on " + measure.name().replace('.', ' ') + "; absent if it has none"),
                    one -> measure.limit().apply(one.account().quota())));
        }
        accountSeries.add(new Series(
                new GaugeFamily(
                        registry,
                        "sluice.account.over.quota",
                        "1 while an account's writes are refused because of its bytes"),
                one -> OptionalLong.of(one.account().isOverQuota() ? 1 : 0)));
    }

    /** Runs a round of the duty, and shows what it has found. Blocks. */
    public void round() {
        Found found = new Found();
        duty.round(found);
        resourceBytes.show(found.resources);
        for (Series series : accountSeries) {
            Map<Tags, Number> values = new HashMap<>();
            found.accounts.forEach(one -> series.value
                    .apply(one)
                    .ifPresent(
                            value -> values.put(Tags.of("account", one.account().id()), value)));
            series.gauge.show(values);
        }
    }

    private static double usedRatio(AccountUsage one) {
        Quota quota = one.account().quota();
        return MEASURES.stream()
                .mapToDouble(measure ->
                        ratio(measure.used().applyAsLong(one), measure.limit().apply(quota)))
                .max()
                .orElseThrow();
    }

    private static double ratio(long used, OptionalLong limit) {
        return limit.orElse(0) > 0 ? (double) used / limit.getAsLong() : 0;
    }

    private static final class Found implements UsageDuty.Observer {
        private final Map<Tags, Number> resources = new HashMap<>();
        private final Queue<AccountUsage> accounts = new PriorityQueue<>(BY_URGENCY);

        @Override
        public void largest(List<ResourceUsage> largest) {
            largest.stream()
                    .limit(RESOURCES_MAX)
                    .forEach(one -> resources.put(
                            Tags.of(
                                    "kind",
                                    one.name().kind().noun(),
                                    "account",
                                    one.name().account(),
                                    "name",
                                    one.name().name()),
                            one.size().bytes()));
        }

        @Override
        public void account(AccountUsage account) {
            accounts.add(account);
            if (accounts.size() > ACCOUNTS_MAX) {
                accounts.remove();
            }
        }
    }
}
