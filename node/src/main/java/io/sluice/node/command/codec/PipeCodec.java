package io.sluice.node.command.codec;

import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.record.v1.CreatorRecord;
import io.sluice.record.v1.PipeHandlerRecord;
import io.sluice.record.v1.PipeLinkRecord;
import io.sluice.record.v1.PipeOwnerRecord;
import io.sluice.record.v1.PipeRecord;
import java.util.Optional;

/** The released message of a pipe has the fields of all targets side by side. Only those of one are set. */
public interface PipeCodec extends ValueCodec {
    MessageCodec<PipeHandler, PipeHandlerRecord> pipeHandler();

    MessageCodec<PipeLink, PipeLinkRecord> pipeLink();

    MessageCodec<PipeOwner, PipeOwnerRecord> pipeOwner();

    MessageCodec<Creator, CreatorRecord> pipeCreator();

    default PipeRecord encodePipe(Pipe pipe) {
        PipeRecord.Builder record = PipeRecord.newBuilder()
                .setAccount(pipe.account())
                .setName(pipe.name())
                .setFromQueue(pipe.route() instanceof PipeRoute.FromQueue)
                .setStream(pipe.source().value())
                .setStreamName(pipe.sourceName())
                .setFilterPolicy(pipe.target().filterPolicy())
                .setPaused(pipe.paused())
                .setLastError(pipe.lastError())
                .addAllEndedSteps(pipe.endedSteps());
        pipe.creator().map(pipeCreator()::toRecord).ifPresent(record::setCreator);
        switch (pipe.target()) {
            case PipeTarget.Queue queue -> record.setQueueName(queue.name());
            case PipeTarget.Handler handler ->
                record.setHandler(pipeHandler().toRecord(handler.settings())).setSecret(handler.secret());
            case PipeLink link -> record.setLink(pipeLink().toRecord(link));
            case PipeOwner owner -> record.setOwner(pipeOwner().toRecord(owner));
        }
        return record.build();
    }

    default Pipe decodePipe(PipeRecord record) {
        return new Pipe(
                record.getAccount(),
                record.getName(),
                route(record),
                record.getPaused(),
                record.getLastError(),
                record.getEndedStepsList(),
                record.hasCreator() ? Optional.of(pipeCreator().fromRecord(record.getCreator())) : Optional.empty());
    }

    private PipeRoute route(PipeRecord record) {
        ResourceId source = new ResourceId(record.getStream());
        return switch (target(record)) {
            case PipeTarget.OfQueue target
            when record.getFromQueue() -> new PipeRoute.FromQueue(source, record.getStreamName(), target);
            case PipeTarget.OfStream target
            when !record.getFromQueue() -> new PipeRoute.FromStream(source, record.getStreamName(), target);
            default -> throw unknown("route of a pipe");
        };
    }

    private PipeTarget target(PipeRecord record) {
        if (record.hasHandler()) {
            PipeHandler settings = pipeHandler().fromRecord(record.getHandler());
            return new PipeTarget.Handler(settings, record.getSecret(), record.getFilterPolicy());
        }
        if (record.hasLink()) {
            return pipeLink().fromRecord(record.getLink());
        }
        if (record.hasOwner()) {
            return pipeOwner().fromRecord(record.getOwner());
        }
        return new PipeTarget.Queue(record.getQueueName(), record.getFilterPolicy());
    }
}
