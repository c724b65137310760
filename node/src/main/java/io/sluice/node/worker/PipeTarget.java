package io.sluice.node.worker;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.stream.group.HandlerSecrets;
import io.sluice.node.edge.stream.group.HandlerSettings;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeLink;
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
import java.util.function.BiFunction;

/** Where a pipe delivers to. Each kind opens its sink, and the source that suits it. */
sealed interface PipeTarget {
    PipeLoop<?> open(PipeContext context, PipeServices shared);

    static PipeTarget of(Pipe pipe) {
        if (pipe.handler().isPresent()) {
            return new Handler(new HandlerSettings(pipe.handler().get(), pipe.sourceResource()));
        }
        if (pipe.link().isPresent()) {
            return new Link(pipe.link().get());
        }
        if (pipe.owner().isEmpty()) {
            return new Queue((context, self) -> new QueueSink(context));
        }
        return pipe.isOf(ResourceKind.STREAM_QUEUE) ? new Queue(ReferenceSink::new) : new Destination();
    }

    /** A queue that gets the records of a stream: as messages, or as references if it is a queue on that stream. */
    record Queue(BiFunction<PipeContext, NodeId, Sink<ShardRecord>> newSink) implements PipeTarget {
        @Override
        public PipeLoop<?> open(PipeContext context, PipeServices shared) {
            return new PipeLoop<>(
                    new StreamSource(context, StreamSource.Settings.plain(QueueSink.RECORDS_MAX)),
                    newSink.apply(context, shared.node()),
                    context);
        }
    }

    /** The bucket or HTTP endpoint of a delivery stream or a channel. */
    record Destination() implements PipeTarget {
        @Override
        public PipeLoop<?> open(PipeContext context, PipeServices shared) {
            PlanSink sink = new DeliverySink(context, shared.deliveries(), shared.newCalls(context.pipe()));
            return new PipeLoop<>(new PlanSource(context, sink::newBatch), sink, context);
        }
    }

    /** A remote queue, or for a pull the pipe's own. */
    record Link(PipeLink link) implements PipeTarget {
        @Override
        public PipeLoop<?> open(PipeContext context, PipeServices shared) {
            return new PipeLoop<>(
                    link.pulls()
                            ? shared.remotes().newSource(context, link)
                            : new QueueSource(
                                    context,
                                    shared.queues(),
                                    new QueueSource.Settings(Remotes.BATCH_MAX, Duration.ZERO)),
                    shared.remotes().newSink(context, link),
                    context);
        }
    }

    /** The URLs of a handler, which gets messages or records. */
    record Handler(HandlerSettings settings) implements PipeTarget {
        @Override
        public PipeLoop<?> open(PipeContext context, PipeServices shared) {
            String region = context.services().parts().region();

            context.health().setCallTimeout(settings.timeout());
            if (context.pipe().fromQueue()) {
                var receiving = new QueueSource.Settings(settings.batchSize(), settings.window());
                return new PipeLoop<>(
                        new QueueSource(context, shared.queues(), receiving),
                        sink(context, shared, new MessageFormat(region, settings)),
                        context);
            }
            var reading = new StreamSource.Settings(
                    settings.batchSize(),
                    settings.window(),
                    RecordFilter.of(context.pipe())::passesWhole,
                    settings.given().attemptsMax(),
                    settings.given().deadLetterQueue());
            return new PipeLoop<>(
                    new StreamSource(context, reading),
                    sink(context, shared, new KinesisFormat(region, settings.source())),
                    context);
        }

        private <T> Sink<T> sink(PipeContext context, PipeServices shared, RequestFormat<T> format) {
            return HandlerSecrets.of(context.pipe(), shared.seal())
                    .<Sink<T>>map(secrets ->
                            new HandlerSink<>(context, shared.newCalls(context.pipe()), settings, secrets, format))
                    .orElseGet(() -> new UnreadableSink<>(context.health()));
        }
    }
}
