package io.sluice.node.machine.relocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A relocation would silently leave the rows of a forgotten table behind. */
final class CopiedTablesTest {
    /** The tables that stay on their tablet, and why. They are named one by one, so that a new table is in none. */
    private static final Map<String, String> LOCAL = Map.of(
            "of the tablet itself",
            "APPLIED FORMAT OUTBOX_LANES OUTBOX INBOX TABLET_RELOCATION RELOCATION_COPY RESIDENCES HAND_OVERS",
            "the scan sends what the target needs of them",
            "REPLIES EXECUTED_REQUESTS INHERITED_REQUESTS",
            "counts messages in the outbox, which has none of the queue when it is offered",
            "DEPARTURE_ROUTES",
            "of the catalog",
            """
            CLUSTER NODES TABLETS RESOURCES NAMES RETIRED BLOCKS MEMBERS ID_MASKS PLACEMENT RELOCATION ENCRYPTION_KEYS
            ORIGIN EPOCHS RESTORE_PAUSE ACCOUNTS COUNTED_RESOURCES SOURCE_LINKS SOURCES ACCESS_KEYS ACTIVE_MOVES
            STREAM_CONSUMERS CONSUMER_GROUPS SHARD_LEASES PIPES PIPE_RESOURCES SCHEMAS
            EXPIRED_QUEUES COUNTED_SHARDS COUNTED_STREAMS""",
            "of topics, streams and item tables, which do not relocate",
            """
            JOURNALS JOURNAL_BATCHES TOPICS TOPIC_STATES SUBSCRIPTIONS FORMER_SUBSCRIPTIONS SUBSCRIBED_ENDPOINTS
            TOPIC_DEDUPLICATION TOPIC_DEDUPLICATION_LOG UNCONFIRMED_SUBSCRIPTIONS REPLAYS BACKLOGS OUTBOUND_MESSAGES
            WAITING_DELIVERIES FAILED_DELIVERIES DELIVERY_ATTEMPTS ACCOUNT_ENTRIES SHARED_PAYLOADS PAYLOAD_USES
            PAYLOAD_REFERENCES BACKLOG_CLEANUPS DELIVERY_PROGRESS STREAMS SHARDS HOSTED_SHARDS SHARD_PAYLOADS
            SHARD_STATES RECORD_PIECES TIERED_SHARDS TIER_BLOCKS TIER_GARBAGE ARCHIVED_SHARDS ARCHIVED_JOURNALS
            ARCHIVED_JOURNALS_BY_AGE ITEM_TABLES ITEMS ITEM_TABLE_SETTINGS""");

    @Test
    void everyTableIsEitherCopiedOrLocal() {
        Stream<TableId> local = LOCAL.values().stream()
                .flatMap(Pattern.compile("\\s+")::splitAsStream)
                .map(TableId::valueOf);

        assertThat(Stream.concat(CopiedTables.ALL.stream().map(Table::id), local))
                .containsExactlyInAnyOrder(TableId.values());
    }

    @Test
    void everyCopiedKeyBeginsWithItsQueue() {
        ResourceId queue = new ResourceId(7);
        for (Table<?, ?> table : CopiedTables.ALL) {
            Object first = CopiedTables.firstKey(table, queue);
            assertThat(first)
                    .isInstanceOfSatisfying(
                            Keys.Owned.class, key -> assertThat(key.resource()).isEqualTo(queue));
        }
    }
}
