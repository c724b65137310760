package io.sluice.node.edge.admin;

import io.sluice.api.v1.DescribeRestoreResponse;
import io.sluice.api.v1.ResumeAfterRestoreResponse;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.keys.SealingCheck;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.OptionalLong;

/** Shows and ends the pause of all that calls the outside world after a restore. Methods block. */
public record RestorePause(Router router, Tablets tablets, SealingCheck sealing) {
    /** Reads this node's replica, so that it also answers while the catalog has no leader. */
    DescribeRestoreResponse describe() {
        CatalogReply.Origin origin = router.origin().orElse(CatalogReply.Origin.NONE);
        return DescribeRestoreResponse.newBuilder()
                .setOriginalClusterId(origin.clusterId())
                .setTopicsPaused(origin.paused())
                .setSealingProblem(sealing.problem())
                .setPausedPipes(tablets.queryStale(TabletId.CATALOG, new ConsumerQuery.ListPipes())
                        .map(pipes -> paused(pipes).size())
                        .orElse(0))
                .build();
    }

    /** A call that is cut off leaves the rest to the next. A pipe that was deleted meanwhile does not matter. */
    ResumeAfterRestoreResponse resume(long deadlineNanos) {
        for (Pipe pipe : paused(query(new ConsumerQuery.ListPipes(), deadlineNanos))) {
            execute(new ConsumerCommand.PausePipe(pipe.source(), pipe.group(), false), deadlineNanos);
        }
        if (query(new CatalogQuery.GetOrigin(), deadlineNanos) instanceof CatalogReply.Origin origin
                && origin.paused()) {
            execute(new CatalogCommand.EndRestorePause(), deadlineNanos);
        }
        return ResumeAfterRestoreResponse.getDefaultInstance();
    }

    private static List<Pipe> paused(Reply pipes) {
        return pipes instanceof ConsumerReply.Pipes all
                ? all.pipes().stream().filter(Pipe::isPausedByRestore).toList()
                : List.of();
    }

    private Reply query(Query query, long deadlineNanos) {
        return router.query(TabletId.CATALOG, query, deadlineNanos).join();
    }

    private void execute(Command command, long deadlineNanos) {
        var unused = router.execute(TabletId.CATALOG, RequestId.NONE, command, deadlineNanos, OptionalLong.empty())
                .join();
    }
}
