package io.sluice.node.app.recovery;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.RestorePlan;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.machine.assembly.CutTablet;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.storage.StoreEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Every member has the catalog and some data tablets. Before each step they exchange summaries of those, and all read
 * only the summaries. So they make the same changes to the catalog, whose replicas begin equal.
 */
record SeveralRestorers(Members members, RestorePlan plan, Staging staging, RestoreExchange exchange)
        implements Restorers {
    private static final String FOUNDING = "founding";

    @Override
    public Founding found() throws IOException {
        int position = members.all().indexOf(members.self());
        if (plan.getPart() != position
                || plan.getParts().getCount() != members.all().size()) {
            throw new IOException("this node has part " + (plan.getPart() + 1) + "/"
                    + plan.getParts().getCount() + " of a backup, but needs --part " + (position + 1) + "/"
                    + members.all().size() + "; empty its data directory, and restore again");
        }
        Membership membership =
                Membership.of(1, members.all().stream().map(members::address).map(ClusterMember::founding));
        String digest = Hashing.sha256()
                .newHasher()
                .putBytes(plan.toBuilder().clearPart().build().toByteArray())
                .putBytes(MembershipCodec.toRecord(membership).toByteArray())
                .putInt(Format.NEWEST)
                .hash()
                .toString();
        if (position == 0) {
            exchange.publishText(FOUNDING, UUID.randomUUID() + " " + Formation.newSecret() + " " + digest);
        }
        String first = text(members.all().get(0), FOUNDING);
        String[] words = first.split(" ", 3);
        require(
                first.endsWith(digest),
                members.all().get(0)
                        + " restores another backup or time, or has other cluster.members or another release");
        exchange.publishText(FOUNDING, first);
        for (NodeId node : members.all()) {
            require(
                    text(node, FOUNDING).equals(first),
                    node + " has begun another restore; empty all data directories, and restore again");
        }
        return new Founding(words[0], words[1], membership);
    }

    @Override
    public boolean isHere(int tablet) {
        return tablet == 0 || holder(tablet).equals(members.self());
    }

    @Override
    public void run(String name, SortedMap<Integer, ReplayedTablet> tablets, StoreEngine engine, Step step)
            throws IOException {
        for (Map.Entry<Integer, ReplayedTablet> own : tablets.tailMap(1).entrySet()) {
            exchange.publish(name + "-" + own.getKey(), out -> TabletSummary.writeRows(own.getValue(), out));
        }
        ReplayedTablet catalog = Objects.requireNonNull(tablets.get(0));
        List<TabletSummary> summaries = new ArrayList<>();
        try {
            for (int number = 1; number < catalog.read(TabletCuts::tabletCount); number++) {
                TabletSummary summary = new TabletSummary(
                        engine, staging.root().resolve(name + "-" + number), Optional.ofNullable(tablets.get(number)));
                summaries.add(summary);
                summary.loadRows(exchange.await(holder(number), name + "-" + number));
            }
            step.run(new TabletCuts(Stream.<CutTablet>concat(Stream.of(catalog), summaries.stream())
                    .toList()));
        } finally {
            summaries.forEach(TabletSummary::close);
        }
    }

    @Override
    public Set<String> union(String name, Set<String> own) throws IOException {
        exchange.publishText(name, String.join("\n", own));
        Set<String> all = new TreeSet<>();
        for (NodeId node : members.all()) {
            text(node, name).lines().forEach(all::add);
        }
        return all;
    }

    @Override
    public List<ReplicaSet> sets(int tablets) {
        return IntStream.range(1, tablets)
                .mapToObj(number -> {
                    List<PeerId> voter = List.of(new PeerId(holder(number), ""));
                    return new ReplicaSet(new TabletId(number), 0, voter, voter, voter);
                })
                .toList();
    }

    @Override
    public void close() {
        exchange.close();
    }

    /** A tablet that was added while the restore point was taken is empty, and in no part. */
    private NodeId holder(int tablet) {
        return members.all()
                .get(
                        tablet < plan.getParts().getPartOfTabletCount()
                                ? plan.getParts().getPartOfTablet(tablet)
                                : 0);
    }

    private String text(NodeId node, String name) throws IOException {
        return Files.readString(exchange.await(node, name));
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }
}
