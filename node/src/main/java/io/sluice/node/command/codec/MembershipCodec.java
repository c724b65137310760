package io.sluice.node.command.codec;

import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.record.v1.MembershipRecord;
import io.sluice.record.v1.NodeAddressRecord;

/** Converts members and their addresses to and from protobuf. */
public final class MembershipCodec {
    private static final CommandCodec CODEC = new GeneratedCommandCodec();

    private MembershipCodec() {}

    public static NodeAddressRecord toRecord(NodeAddress address) {
        return CODEC.address().toRecord(address);
    }

    public static MembershipRecord toRecord(Membership membership) {
        return CODEC.membership().toRecord(membership);
    }

    public static NodeAddress fromRecord(NodeAddressRecord record) {
        return CODEC.address().fromRecord(record);
    }

    public static Membership fromRecord(MembershipRecord record) {
        return CODEC.membership().fromRecord(record);
    }
}
