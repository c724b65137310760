package io.sluice.node.state.topic;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.ValueCodec;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.record.v1.AccountEntryRecord;
import io.sluice.record.v1.BacklogRowRecord;
import io.sluice.record.v1.DeduplicationRowRecord;
import io.sluice.record.v1.DeliveryAttemptRecord;
import io.sluice.record.v1.DeliveryProgressRecord;
import io.sluice.record.v1.OutboundDeliveryRecord;
import io.sluice.record.v1.ReplayRecord;
import io.sluice.record.v1.SubscriptionVersionRecord;
import io.sluice.record.v1.TopicIndexRowRecord;
import io.sluice.record.v1.TopicRowRecord;
import io.sluice.record.v1.TopicStateRowRecord;

/** The messages that the rows of topics are stored as. */
@GenerateCodec
interface TopicRowsCodec extends ValueCodec {
    MessageCodec<TopicRow, TopicRowRecord> topic();

    MessageCodec<TopicStateRow, TopicStateRowRecord> topicState();

    MessageCodec<SubscriptionVersion, SubscriptionVersionRecord> subscriptionVersion();

    MessageCodec<TopicIndexRow, TopicIndexRowRecord> topicIndex();

    MessageCodec<DeduplicationRow, DeduplicationRowRecord> deduplication();

    MessageCodec<Replay, ReplayRecord> replay();

    MessageCodec<BacklogRow, BacklogRowRecord> backlog();

    MessageCodec<OutboundDelivery, OutboundDeliveryRecord> outboundDelivery();

    MessageCodec<DeliveryAttempt, DeliveryAttemptRecord> deliveryAttempt();

    MessageCodec<AccountEntry, AccountEntryRecord> accountEntry();

    MessageCodec<DeliveryProgress, DeliveryProgressRecord> deliveryProgress();
}
