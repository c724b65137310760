package io.sluice.node.command.codec;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.KnownTablet;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.CatalogMembersReply;
import io.sluice.record.v1.ClusterReplyRecord;
import io.sluice.record.v1.IdMasksReply;
import io.sluice.record.v1.NamesRecord;
import io.sluice.record.v1.PlacedRecord;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.ReserveRecord;
import io.sluice.record.v1.SetDrainingRecord;
import io.sluice.record.v1.TabletReplyRecord;
import io.sluice.record.v1.TabletsAddedRecord;

/** Encodes {@link CatalogReply}. */
final class CatalogReplyCodec {
    private CatalogReplyCodec() {}

    static ReplyRecord toRecord(CatalogReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static Reply fromRecord(ReplyRecord record) {
        return switch (record.getReplyCase()) {
            case PLACED -> placed(record.getPlaced());
            case NAMES ->
                new CatalogReply.Names(
                        record.getNames().getNamesList().stream()
                                .map(CatalogReplyCodec::name)
                                .toList(),
                        record.getNames().getMore());
            case CLUSTER -> cluster(record.getCluster());
            case TABLETS_ADDED ->
                new CatalogReply.TabletsAdded(record.getTabletsAdded().getTabletsList().stream()
                        .map(TabletId::new)
                        .toList());
            case KEYS -> AccessKeyCodec.fromRecord(record.getKeys());
            case ID_MASKS ->
                new CatalogReply.IdMasks(
                        record.getIdMasks().getStartsList(), record.getIdMasks().getMasksList());
            case MEMBERS -> members(record.getMembers());
            default -> throw new IllegalArgumentException("unexpected reply " + record.getReplyCase());
        };
    }

    private static CatalogReply.Placed placed(PlacedRecord record) {
        return new CatalogReply.Placed(
                new ResourceId(record.getResource()), new TabletId(record.getTablet()), record.getActive());
    }

    private static ResourceName name(ReserveRecord record) {
        return new ResourceName(ResourceKind.of(record.getKind()), record.getAccount(), record.getName());
    }

    private static Reply cluster(ClusterReplyRecord record) {
        return new CatalogReply.Cluster(
                record.getClusterId(),
                record.getSecret(),
                record.getMembersList().stream()
                        .map(member -> new CatalogReply.Member(new NodeId(member.getNode()), member.getDraining()))
                        .toList(),
                record.getTabletsList().stream()
                        .map(tablet -> new KnownTablet(
                                new TabletId(tablet.getTablet()),
                                tablet.getReady(),
                                tablet.getConfirmedList().stream()
                                        .map(NodeId::new)
                                        .toList(),
                                tablet.getResources()))
                        .toList(),
                record.getRetiredList().stream()
                        .map(retired -> new CatalogReply.Retired(
                                new ResourceId(retired.getResource()), new TabletId(retired.getTablet())))
                        .toList(),
                record.getUnblockable());
    }

    private static CatalogReply members(CatalogMembersReply record) {
        return new CatalogReply.Members(MembershipCodec.fromRecord(record.getMembership()));
    }

    private enum ToRecord implements CatalogReply.Visitor<ReplyRecord> {
        INSTANCE;

        @Override
        public ReplyRecord placed(CatalogReply.Placed reply) {
            return ReplyRecord.newBuilder()
                    .setPlaced(PlacedRecord.newBuilder()
                            .setResource(reply.resource().value())
                            .setTablet(reply.tablet().value())
                            .setActive(reply.active()))
                    .build();
        }

        @Override
        public ReplyRecord names(CatalogReply.Names reply) {
            NamesRecord.Builder names = NamesRecord.newBuilder().setMore(reply.more());
            for (ResourceName name : reply.names()) {
                names.addNames(ReserveRecord.newBuilder()
                        .setKind(name.kind().number())
                        .setAccount(name.account())
                        .setName(name.name()));
            }
            return ReplyRecord.newBuilder().setNames(names).build();
        }

        @Override
        public ReplyRecord keys(CatalogReply.Keys reply) {
            return AccessKeyCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord cluster(CatalogReply.Cluster reply) {
            ClusterReplyRecord.Builder record = ClusterReplyRecord.newBuilder()
                    .setClusterId(reply.clusterId())
                    .setSecret(reply.secret())
                    .setUnblockable(reply.unblockable());
            for (CatalogReply.Member member : reply.members()) {
                record.addMembers(SetDrainingRecord.newBuilder()
                        .setNode(member.node().value())
                        .setDraining(member.draining()));
            }
            for (KnownTablet tablet : reply.tablets()) {
                TabletReplyRecord.Builder one = TabletReplyRecord.newBuilder()
                        .setTablet(tablet.tablet().value())
                        .setReady(tablet.ready())
                        .setResources(tablet.resources());
                tablet.confirmed().forEach(node -> one.addConfirmed(node.value()));
                record.addTablets(one);
            }
            for (CatalogReply.Retired retired : reply.retired()) {
                record.addRetired(PlacedRecord.newBuilder()
                        .setResource(retired.resource().value())
                        .setTablet(retired.tablet().value()));
            }
            return ReplyRecord.newBuilder().setCluster(record).build();
        }

        @Override
        public ReplyRecord tabletsAdded(CatalogReply.TabletsAdded reply) {
            TabletsAddedRecord.Builder record = TabletsAddedRecord.newBuilder();
            reply.tablets().forEach(tablet -> record.addTablets(tablet.value()));
            return ReplyRecord.newBuilder().setTabletsAdded(record).build();
        }

        @Override
        public ReplyRecord idMasks(CatalogReply.IdMasks reply) {
            return ReplyRecord.newBuilder()
                    .setIdMasks(IdMasksReply.newBuilder()
                            .addAllStarts(reply.starts())
                            .addAllMasks(reply.masks()))
                    .build();
        }

        @Override
        public ReplyRecord members(CatalogReply.Members reply) {
            return ReplyRecord.newBuilder()
                    .setMembers(CatalogMembersReply.newBuilder()
                            .setMembership(MembershipCodec.toRecord(reply.membership())))
                    .build();
        }
    }
}
