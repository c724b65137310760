package io.sluice.cluster.harness;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.CreateTableRequest;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.api.v1.ItemServiceGrpc;
import io.sluice.api.v1.ItemServiceGrpc.ItemServiceBlockingStub;
import io.sluice.api.v1.ItemValue;
import io.sluice.api.v1.KeyDefinition;
import io.sluice.api.v1.KeyElement;
import io.sluice.api.v1.WriteItemRequest;
import io.sluice.cluster.check.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** A number in an item table. Calls are repeated through any node, and must count once. */
record ItemCounter(Cluster cluster, String table) {
    private static final String KEY = "id";
    private static final long ATTEMPT_SECONDS = 3;

    /** Less than the time for which a request id is remembered. */
    private static final Duration RETRIED_FOR = Duration.ofSeconds(110);

    void createTable() {
        CreateTableRequest request = CreateTableRequest.newBuilder()
                .setTableName(table)
                .addAttributeDefinitions(
                        KeyDefinition.newBuilder().setAttributeName(KEY).setAttributeType("S"))
                .addKeySchema(KeyElement.newBuilder().setAttributeName(KEY).setKeyType("HASH"))
                .setRequestId(UUID.randomUUID().toString())
                .build();
        var unused = call(items -> items.createTable(request));
    }

    /** Returns the new value, which is 1 the first time. */
    int increment() {
        WriteItemRequest request = WriteItemRequest.newBuilder()
                .setTableName(table)
                .setKey(ItemAttributes.newBuilder()
                        .putAttributes(
                                KEY, ItemValue.newBuilder().setS("counter").build()))
                .setUpdateExpression("ADD n :one")
                .setExpressionAttributeValues(ItemAttributes.newBuilder()
                        .putAttributes(":one", ItemValue.newBuilder().setN("1").build()))
                .setReturnValues("ALL_NEW")
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return Integer.parseInt(call(items -> items.updateItem(request))
                .getAttributes()
                .getAttributesOrThrow("n")
                .getN());
    }

    private <R> R call(Function<ItemServiceBlockingStub, R> attempt) {
        return Awaitility.await("a call of table " + table)
                .atMost(RETRIED_FOR)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(ItemCounter::mayPass)
                .until(() -> attempt.apply(anyNode()), response -> true);
    }

    private static boolean mayPass(Throwable thrown) {
        return thrown instanceof StatusRuntimeException failed
                && (failed.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                        || Retries.outcome(failed.getStatus().getCode()) == Outcome.UNKNOWN);
    }

    private ItemServiceBlockingStub anyNode() {
        List<Endpoint> nodes = cluster.endpoints();
        return ItemServiceGrpc.newBlockingStub(
                        nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()))
                                .channel())
                .withDeadlineAfter(ATTEMPT_SECONDS, TimeUnit.SECONDS);
    }
}
