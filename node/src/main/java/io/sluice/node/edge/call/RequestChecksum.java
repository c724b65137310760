package io.sluice.node.edge.call;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** The checksum of what all attempts of a call have in common. */
final class RequestChecksum {
    /** A retry may spell its resource otherwise, wait for less time, and belong to another span of its trace. */
    private static final Set<String> VARYING = Set.of(
            "request_id",
            "queue_url",
            "topic_arn",
            "stream_name",
            "stream_arn",
            "wait_time_seconds",
            "trace_header",
            "message_system_attributes");

    private static final int BUFFER_BYTES = 4096;

    private RequestChecksum() {}

    /** 0 only for a request without a request id. */
    static int of(Message request) {
        Message.Builder content = request.toBuilder();
        boolean hasId = false;
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            if (VARYING.contains(field.getName())) {
                hasId |= field.getName().equals("request_id") && request.hasField(field);
                content.clearField(field);
            }
        }
        if (content instanceof SendMessageBatchRequest.Builder batch) {
            for (int i = 0; i < batch.getEntriesCount(); i++) {
                if (batch.getEntries(i).getMessageSystemAttributesCount() > 0) {
                    batch.getEntriesBuilder(i).clearMessageSystemAttributes();
                }
            }
        }
        if (content instanceof PublishBatchRequest.Builder batch) {
            for (int i = 0; i < batch.getPublishBatchRequestEntriesCount(); i++) {
                if (!batch.getPublishBatchRequestEntries(i).getTraceHeader().isEmpty()) {
                    batch.getPublishBatchRequestEntriesBuilder(i).clearTraceHeader();
                }
            }
        }
        return hasId ? checksum(content.build()) : 0;
    }

    private static int checksum(Message content) {
        CRC32C checksum = new CRC32C();
        CodedOutputStream out = CodedOutputStream.newInstance(
                new CheckedOutputStream(OutputStream.nullOutputStream(), checksum), BUFFER_BYTES);
        out.useDeterministicSerialization(); // orders maps
        try {
            content.writeTo(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Empty content has the CRC 0.
        return checksum.getValue() == 0 ? 1 : (int) checksum.getValue();
    }
}
