package io.sluice.node.app.meters;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.raft.api.Tablets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gauges of how far consumer groups and pipes are behind. The catalog's leader measures them. */
public final class GroupLagMeters {
    /** Those that are furthest behind come first. */
    private static final int SHOWN_MAX = 2_000;

    /** Of consumer groups without members, so many leases are read in one round; the others keep their last lag. */
    private static final int IDLE_LEASES_MAX = 20_000;

    private final Tablets tablets;
    private final NearestReplicas replicas;
    private final GaugeFamily records;
    private final GaugeFamily seconds;

    /** Those that were measured longest ago come first. */
    private final Map<ConsumerQuery.Describe, GroupLag> lags = new LinkedHashMap<>();

    private record GroupLag(Tags tags, long records, long millis, int leases, boolean hasMembers) {}

    public GroupLagMeters(Tablets tablets, Router router, MeterRegistry registry) {
        this.replicas = new NearestReplicas(tablets, router);
        this.tablets = tablets;
        this.records = new GaugeFamily(
                registry, "sluice.stream.group.lag.records", "records after the checkpoints of a group");
        this.seconds = new GaugeFamily(
                registry, "sluice.stream.group.lag.seconds", "age of the oldest record that a group has not processed");
    }

    public void measure() {
        Stream<ResourceId> streams = tablets.leads(TabletId.CATALOG) ? streamsWithGroups() : Stream.empty();
        Map<Tags, Number> recordsShown = new HashMap<>();
        Map<Tags, Number> secondsShown = new HashMap<>();
        update(streams.flatMap(this::groups).collect(Collectors.toSet()));
        lags.values().stream()
                .sorted(Comparator.comparingLong(GroupLag::millis).reversed())
                .limit(SHOWN_MAX)
                .forEach(lag -> {
                    recordsShown.put(lag.tags(), lag.records());
                    secondsShown.put(lag.tags(), lag.millis() / 1000.0);
                });
        records.show(recordsShown);
        seconds.show(secondsShown);
    }

    private Stream<ResourceId> streamsWithGroups() {
        return Stream.iterate(
                        streamsAfter(0),
                        page -> !page.isEmpty(),
                        page -> streamsAfter(page.get(page.size() - 1).value()))
                .flatMap(List::stream);
    }

    private List<ResourceId> streamsAfter(long stream) {
        return catalog(new ConsumerQuery.ListStreams(stream), ConsumerReply.Streams.class)
                .flatMap(found -> found.streams().stream())
                .toList();
    }

    private Stream<ConsumerQuery.Describe> groups(ResourceId stream) {
        return catalog(new ConsumerQuery.ListGroups(stream), ConsumerReply.Groups.class)
                .flatMap(groups -> groups.names().stream())
                .map(name -> new ConsumerQuery.Describe(stream, name));
    }

    private void update(Set<ConsumerQuery.Describe> groups) {
        lags.keySet().retainAll(groups);
        List<ConsumerQuery.Describe> inTurn = Stream.concat(
                        groups.stream().filter(group -> !lags.containsKey(group)), lags.keySet().stream())
                .toList();
        Map<ResourceId, Optional<MeasuredStream>> streams = new HashMap<>();
        int idleLeases = 0;
        for (ConsumerQuery.Describe group : inTurn) {
            GroupLag last = lags.get(group);
            if (idleLeases < IDLE_LEASES_MAX || (last != null && last.hasMembers())) {
                lags.remove(group);
                Optional<GroupLag> lag = streams.computeIfAbsent(group.stream(), this::describe)
                        .flatMap(stream -> catalog(group, ConsumerReply.Described.class)
                                .findFirst()
                                .map(stream::lagOf));
                lag.ifPresent(measured -> lags.put(group, measured));
                idleLeases += lag.filter(measured -> !measured.hasMembers())
                        .map(GroupLag::leases)
                        .orElse(0);
            }
        }
    }

    private Optional<MeasuredStream> describe(ResourceId stream) {
        return catalog(new StreamQuery.Describe(stream, true), StreamReply.Described.class)
                .findFirst()
                .map(found -> new MeasuredStream(stream, found));
    }

    private <R extends Reply> Stream<R> catalog(Query query, Class<R> type) {
        return tablets.queryStale(TabletId.CATALOG, query, type).stream();
    }

    /** Measures each checkpoint once, because groups that keep up have the same ones. */
    private final class MeasuredStream {
        private final ResourceId stream;
        private final Tags tags;
        private final Map<Integer, TabletId> tabletsOfShards;
        private final Map<StreamQuery.Lag, Optional<StreamReply.Lag>> measured = new HashMap<>();

        MeasuredStream(ResourceId stream, StreamReply.Described found) {
            this.stream = stream;
            this.tags = AccountTag.of(stream, tablets::queryStale)
                    .and("stream", found.definition().name());
            this.tabletsOfShards =
                    found.shards().stream().collect(Collectors.toMap(ShardPlacement::index, ShardPlacement::tablet));
        }

        GroupLag lagOf(ConsumerReply.Described found) {
            List<StreamReply.Lag> shards = found.leases().stream()
                    .filter(lease -> lease.state() != LeaseState.DONE)
                    .map(lease -> new StreamQuery.Lag(stream, lease.shard(), lease.next()))
                    .flatMap(query -> measured.computeIfAbsent(query, this::ask).stream())
                    .toList();
            return new GroupLag(
                    tags.and("group", found.group().name()),
                    shards.stream().mapToLong(StreamReply.Lag::records).sum(),
                    shards.stream().mapToLong(StreamReply.Lag::ageMillis).max().orElse(0),
                    found.leases().size(),
                    !found.group().members().isEmpty());
        }

        private Optional<StreamReply.Lag> ask(StreamQuery.Lag query) {
            return Optional.ofNullable(tabletsOfShards.get(query.shard()))
                    .flatMap(tablet -> replicas.query(tablet, query).join())
                    .filter(StreamReply.Lag.class::isInstance)
                    .map(StreamReply.Lag.class::cast);
        }
    }
}
