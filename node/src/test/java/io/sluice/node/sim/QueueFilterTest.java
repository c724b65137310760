package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.DeletePipeRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.UpdatePipeRequest;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The filter of a queue's pipe, in simulated time. */
final class QueueFilterTest {
    private static final String ORDERS = "{\"kind\": [\"order\"]}";
    private static final String ORDER = "{\"kind\":\"order\"}";
    private static final String VIEW = "{\"kind\":\"view\"}";
    private static final String REFUSAL = "A pipe with a filter must be the only one";

    @SuppressWarnings("NullAway.Init") // each test starts it with a format
    private PipeCluster cluster;

    @Test
    void theHandlerGetsWhatPassesAndTheRestIsDeleted() {
        start(Format.NEWEST);
        create("h", ORDERS);
        List.of(VIEW, "no JSON", ORDER, "[" + ORDER + "]").forEach(this::send);

        assertThat(cluster.passUntil(() -> cluster.stored("q").isEmpty(), 10_000))
                .isTrue();
        assertThat(cluster.handler("h").processed).containsExactly(ORDER, "[" + ORDER + "]");
        assertThat(cluster.stored("dead-q")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {Format.LOWEST_SERVED, Format.NEWEST})
    void aFilterIsRefusedBesideAnotherPipeInEitherOrder(int format) {
        start(format);
        cluster.createQueue("far", 0, Map.of("Extensions", "true"));
        create("a", ORDERS);
        assertThatThrownBy(() -> create("b", "")).hasMessageContainingAll(REFUSAL, "the pipe a");
        assertThatThrownBy(() -> create("b", ORDERS)).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> cluster.push("q", "far")).hasMessageContaining(REFUSAL);

        setFilter("a", "");
        assertThatThrownBy(() -> create("b", ORDERS)).hasMessageContaining(REFUSAL);
        create("b", "");
        assertThatThrownBy(() -> setFilter("a", ORDERS)).hasMessageContainingAll(REFUSAL, "the pipe b");
    }

    @Test
    void aPullMayFeedAFilteredHandler() {
        start(Format.NEWEST);
        cluster.createQueue("far", 0, Map.of("Extensions", "true"));
        create("h", ORDERS);
        cluster.pull("far", "q");
        setFilter("h", "[" + ORDERS + "]");
        cluster.pass(5_000);

        assertThat(cluster.pipes()).hasSize(2).noneMatch(Pipe::paused);
    }

    @Test
    void theRulesRefuseTheSecondOfTwoCallsThatRace() {
        start(Format.NEWEST);
        create("a", ORDERS);

        assertThat(addTwinUnchecked("b")).isInstanceOf(Reply.Rejected.class);
    }

    @Test
    void aPairFromAnEarlierFormatIsPausedUntilNoFilterHasANeighbour() {
        start(Format.LOWEST_SERVED);
        create("a", ORDERS);
        cluster.pass(5_000);
        assertThat(addTwinUnchecked("b")).isEqualTo(Reply.Done.DONE);
        send(VIEW);
        cluster.pass(30_000);

        assertThat(cluster.stored("q")).containsExactly(VIEW);
        assertThat(cluster.pipes())
                .hasSize(2)
                .allMatch(pipe -> pipe.paused() && pipe.lastError().contains("a queue of its own"));
        assertThatThrownBy(() -> setPaused("a", false)).hasMessageContaining(REFUSAL);
        setFilter("a", "");
        assertThatThrownBy(() -> setPaused("a", false)).hasMessageContaining(REFUSAL);

        delete("b");
        setPaused("a", false);
        cluster.pass(30_000);
        assertThat(cluster.handler("a").processed).containsExactly(VIEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "changed", "deleted"})
    void aFilterDeletesNothingThatIsSentAfterItsPipeWas(String what) {
        start(Format.NEWEST);
        create("a", ORDERS);
        cluster.handler("a").outage = SimulatedHandler.Outage.REFUSES_CONNECTIONS;
        cluster.pass(5_000);

        switch (what) {
            case "paused" -> setPaused("a", true);
            case "changed" -> setFilter("a", "");
            default -> delete("a");
        }
        send(VIEW);
        cluster.pass(30_000);

        assertThat(cluster.stored("q")).containsExactly(VIEW);
    }

    private void start(int format) {
        cluster = new PipeCluster(1, () -> Machines.create(PayloadFilter.Maker.UNSEALED, format));
        cluster.router.format = format;
        cluster.createQueue("q", 3);
    }

    private void create(String name, String filter) {
        CreatePipeRequest.Builder source = PipeCluster.ofQueue("q");
        source.getPipeBuilder().setFilterPolicy(filter);
        cluster.createPipe(source, name, handler -> handler.setFormat("lambda"));
    }

    /** Logs a copy of the only pipe, as a node does that has not seen that one yet. */
    private Reply addTwinUnchecked(String name) {
        Pipe one = cluster.pipes().get(0);
        Pipe twin = Pipe.of(one.account(), name, one.route());
        var create = new ConsumerCommand.CreatePipe(twin, List.of());
        return cluster.await(cluster.router.send(TabletId.CATALOG, create));
    }

    private void setFilter(String name, String filter) {
        UpdatePipeRequest.Builder request = UpdatePipeRequest.newBuilder().setSourceQueueName("q");
        request.getPipeBuilder()
                .setPipeName(name)
                .setFilterPolicy(filter)
                .getHandlerBuilder()
                .addUrls("http://" + name + "/")
                .setFormat("lambda");
        cluster.call(ConsumerGroupServiceGrpc.getUpdatePipeMethod(), request.build());
    }

    private void setPaused(String name, boolean paused) {
        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setSourceQueueName("q")
                        .setPipeName(name)
                        .setPaused(paused)
                        .build());
    }

    private void delete(String name) {
        cluster.call(
                ConsumerGroupServiceGrpc.getDeletePipeMethod(),
                DeletePipeRequest.newBuilder()
                        .setSourceQueueName("q")
                        .setPipeName(name)
                        .build());
    }

    private void send(String body) {
        cluster.call(
                QueueServiceGrpc.getSendMessageMethod(),
                SendMessageRequest.newBuilder()
                        .setQueueUrl("q")
                        .setMessageBody(body)
                        .build());
    }
}
