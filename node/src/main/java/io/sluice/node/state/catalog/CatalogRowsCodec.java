package io.sluice.node.state.catalog;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.ValueCodec;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.quota.AccountState;
import io.sluice.record.v1.AccessKeyRecord;
import io.sluice.record.v1.AccountRecord;
import io.sluice.record.v1.ActiveMoveRecord;
import io.sluice.record.v1.BlockRecord;
import io.sluice.record.v1.ClusterRecord;
import io.sluice.record.v1.EncryptionKeysRecord;
import io.sluice.record.v1.ExpiredRowRecord;
import io.sluice.record.v1.MembershipRecord;
import io.sluice.record.v1.NameRecord;
import io.sluice.record.v1.NodeRecord;
import io.sluice.record.v1.PlacementRecord;
import io.sluice.record.v1.RelocationRecord;
import io.sluice.record.v1.SourceLinkRecord;
import io.sluice.record.v1.TabletRecord;

/** The messages that the rows of the catalog are stored as. */
@GenerateCodec
interface CatalogRowsCodec extends ValueCodec {
    MessageCodec<ClusterRow, ClusterRecord> cluster();

    MessageCodec<NodeRow, NodeRecord> node();

    MessageCodec<TabletRow, TabletRecord> tablet();

    MessageCodec<ResourceRow, io.sluice.record.v1.ResourceRow> resource();

    MessageCodec<NameRow, NameRecord> name();

    MessageCodec<SourceLinkRow, SourceLinkRecord> sourceLink();

    MessageCodec<BlockRow, BlockRecord> block();

    MessageCodec<ActiveMoveRow, ActiveMoveRecord> activeMove();

    MessageCodec<AccessKey, AccessKeyRecord> accessKey();

    MessageCodec<Membership, MembershipRecord> membership();

    MessageCodec<Placement, PlacementRecord> placement();

    MessageCodec<EncryptionKeys, EncryptionKeysRecord> encryptionKeys();

    MessageCodec<AccountState, AccountRecord> account();

    MessageCodec<Relocation, RelocationRecord> relocation();

    MessageCodec<ExpiredRow, ExpiredRowRecord> expired();
}
