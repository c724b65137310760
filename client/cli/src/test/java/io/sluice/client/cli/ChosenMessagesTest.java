package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.BrowseMessagesResponse;
import io.sluice.api.v1.DiscardMessagesRequest;
import io.sluice.api.v1.DiscardMessagesResponse;
import io.sluice.api.v1.ListMessageMoveTasksRequest;
import io.sluice.api.v1.ListMessageMoveTasksResponse;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.ListSchedulesResponse;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceImplBase;
import io.sluice.api.v1.SearchMessagesRequest;
import io.sluice.api.v1.SearchMessagesResponse;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The verbs that choose messages, against a queue that grows, and that has messages which cannot be judged. */
@Timeout(60)
final class ChosenMessagesTest {
    private static final String END = "end";
    private static final String HANDLE = Base64.getEncoder().encodeToString("{}".getBytes(StandardCharsets.UTF_8));

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    private final List<String> endCursors = new CopyOnWriteArrayList<>();
    private volatile boolean tooOld;
    private volatile boolean taskStarts;
    private volatile boolean taskHasRun;

    @Test
    void anExportNamesAnUnreadableMessageAndWritesTheOthers() throws IOException {
        Ended ended = terminal.run("msg", "export", "q", "--endpoints", terminal.serve(new Queue()));

        assertThat(ended.out()).hasLineCount(2);
        assertThat(ended.err())
                .contains("message lost is unreadable: no key", "2 exported, 2 unreadable", "schedules (7)");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(endCursors).containsExactly(END, END);
    }

    @Test
    void anExportThatCannotWriteStops() throws IOException {
        Ended ended =
                terminal.run(Terminal.fullAfter(1), "msg", "export", "q", "--endpoints", terminal.serve(new Queue()));

        assertThat(ended.err())
                .contains("incomplete", "cannot write the output")
                .doesNotContain("exported");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aDeletionEndsWhereItsCountEnded() throws IOException {
        String node = terminal.serve(new Queue());

        Ended ended = terminal.run("msg", "delete", "q", "--where", "true", "--yes", "--endpoints", node);

        assertThat(ended.err()).contains("selected in q: 1 message", "failed on 5 messages");
        assertThat(endCursors).as("of the count and of the task").containsExactly(END, END);
    }

    @Test
    void aCountedMessageThatCanNoLongerBeJudgedIsReportedAsLeft() throws IOException {
        taskStarts = true;

        Ended ended = terminal.run(
                "msg", "delete", "q", "--where", "receives > 3", "--yes", "--endpoints", terminal.serve(new Queue()));

        assertThat(ended.out()).contains("0 deleted");
        assertThat(ended.err()).contains("left in q: 1 message", "pause the queue");
        assertThat(ended.code()).isEqualTo(ExitCode.CONDITION);
    }

    @Test
    void nodesThatWouldIgnoreTheEndAreRefused() throws IOException {
        tooOld = true;

        Ended ended = terminal.run("msg", "export", "q", "--endpoints", terminal.serve(new Queue()));

        assertThat(ended)
                .isEqualTo(new Ended(
                        ExitCode.ERROR, "", "sluice: the nodes are too old for this verb; upgrade them first\n"));
    }

    private final class Queue extends QueueServiceImplBase {
        @Override
        public void searchMessages(SearchMessagesRequest request, StreamObserver<SearchMessagesResponse> out) {
            SearchMessagesResponse.Builder page = SearchMessagesResponse.newBuilder();
            if (tooOld) {
                out.onError(Status.INVALID_ARGUMENT
                        .withDescription("undeclared reference to 'reason'")
                        .asException());
            } else if (request.hasNewest()) {
                answer(page.setCursor(endCursors.isEmpty() ? END : "later").build(), out);
            } else if (taskHasRun) {
                answer(page.setFailed(6).build(), out);
            } else {
                endCursors.add(request.getEndCursor());
                page.setFailed(5).addMessagesBuilder();
                answer(page.build(), out);
            }
        }

        @Override
        public void browseMessages(BrowseMessagesRequest request, StreamObserver<BrowseMessagesResponse> out) {
            endCursors.add(request.getEndCursor());
            BrowseMessagesResponse.Builder page = BrowseMessagesResponse.newBuilder();
            page.addMessagesBuilder().setMessageId("lost").setUnreadable("no key");
            page.addMessagesBuilder().setBody("a");
            answer(page.setCursor("next").setMore(request.getCursor().isEmpty()).build(), out);
        }

        @Override
        public void listSchedules(ListSchedulesRequest request, StreamObserver<ListSchedulesResponse> out) {
            answer(ListSchedulesResponse.newBuilder().setTotal(7).build(), out);
        }

        @Override
        public void discardMessages(DiscardMessagesRequest request, StreamObserver<DiscardMessagesResponse> out) {
            endCursors.add(request.getSelection().getEndCursor());
            if (taskStarts) {
                taskHasRun = true;
                answer(
                        DiscardMessagesResponse.newBuilder()
                                .setTaskHandle(HANDLE)
                                .build(),
                        out);
            } else {
                out.onError(Status.INVALID_ARGUMENT.asException());
            }
        }

        @Override
        public void listMessageMoveTasks(
                ListMessageMoveTasksRequest request, StreamObserver<ListMessageMoveTasksResponse> out) {
            ListMessageMoveTasksResponse.Builder tasks = ListMessageMoveTasksResponse.newBuilder();
            tasks.addResultsBuilder()
                    .setRedriveHandle(HANDLE)
                    .setStatus("COMPLETED")
                    .setDiscards(true);
            answer(tasks.build(), out);
        }

        private static <T> void answer(T response, StreamObserver<T> out) {
            out.onNext(response);
            out.onCompleted();
        }
    }
}
