package io.sluice.node.worker;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.stream.HandlerSecrets;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.worker.enqueue.QueueSink;
import io.sluice.node.worker.enqueue.ReferenceSink;
import io.sluice.node.worker.firehose.DeliverySink;
import io.sluice.node.worker.handler.HandlerSink;
import io.sluice.node.worker.handler.KinesisFormat;
import io.sluice.node.worker.handler.MessageFormat;
import io.sluice.node.worker.handler.RequestFormat;
import io.sluice.node.worker.handler.UnreadableSink;
import io.sluice.node.worker.link.Remotes;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PipeLoop;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.RecordFilter;
import io.sluice.node.worker.pipe.Sink;
import io.sluice.node.worker.source.PlanSource;
import io.sluice.node.worker.source.QueueSource;
import io.sluice.node.worker.source.StreamSource;
import java.time.Duration;

/** Opens the sink for a pipe's target, and the source that suits it. */
record PipeLoops(PipeContext context, PipeServices shared) {

    PipeLoop<?> open() {
        return switch (context.pipe().target()) {
            case PipeTarget.Queue queue -> ofRecords(new QueueSink(context, queue.name()));
            case PipeTarget.Handler handler -> toHandler(handler);
            case PipeLink link -> ofLink(link);
            case PipeOwner owner ->
                owner.kind() == ResourceKind.STREAM_QUEUE
                        ? ofRecords(new ReferenceSink(context, shared.node()))
                        : toDestination();
        };
    }

    private PipeLoop<?> ofRecords(Sink<ShardRecord> sink) {
        return new PipeLoop<>(
                new StreamSource(context, StreamSource.Settings.plain(QueueSink.RECORDS_MAX)), sink, context);
    }

    /** The bucket or HTTP endpoint of a delivery stream or a channel. */
    private PipeLoop<?> toDestination() {
        PlanSink sink = new DeliverySink(context, shared.deliveries(), shared.newCalls(context.pipe()));
        return new PipeLoop<>(new PlanSource(context, sink::newBatch), sink, context);
    }

    /** The sink is the remote queue, or for a pull the pipe's own. */
    private PipeLoop<?> ofLink(PipeLink link) {
        return new PipeLoop<>(
                link.pulls() ? shared.remotes().newSource(context, link) : messages(Remotes.BATCH_MAX, Duration.ZERO),
                shared.remotes().newSink(context, link),
                context);
    }

    private PipeLoop<?> toHandler(PipeTarget.Handler handler) {
        var settings = new HandlerSettings(handler.settings(), context.pipe().sourceResource());
        String region = context.services().parts().region();
        context.health().setCallTimeout(settings.timeout());
        return switch (context.pipe().route()) {
            case PipeRoute.FromQueue _ ->
                new PipeLoop<>(
                        messages(settings.batchSize(), settings.window()),
                        sink(handler, settings, new MessageFormat(region, settings)),
                        context);
            case PipeRoute.FromStream _ -> {
                var reading = new StreamSource.Settings(
                        settings.batchSize(),
                        settings.window(),
                        RecordFilter.of(context.pipe())::passesWhole,
                        settings.given().attemptsMax(),
                        settings.given().deadLetterQueue());
                yield new PipeLoop<>(
                        new StreamSource(context, reading),
                        sink(handler, settings, new KinesisFormat(region, settings.source())),
                        context);
            }
        };
    }

    private QueueSource messages(int batchSize, Duration window) {
        return new QueueSource(context, shared.queues(), new QueueSource.Settings(batchSize, window));
    }

    private <T> Sink<T> sink(PipeTarget.Handler handler, HandlerSettings settings, RequestFormat<T> format) {
        return HandlerSecrets.of(
                        handler, new StoredSecrets(shared.seal(), context.pipe().account()))
                .<Sink<T>>map(secrets ->
                        new HandlerSink<>(context, shared.newCalls(context.pipe()), settings, secrets, format))
                .orElseGet(() -> new UnreadableSink<>(context.health()));
    }
}
