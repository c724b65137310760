package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import io.sluice.node.edge.wire.codec.DocumentCodec;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import io.sluice.node.edge.wire.shape.Bounds;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.shape.ServiceModel.Json;
import io.sluice.node.edge.wire.shape.ServiceModel.Operation;
import io.sluice.node.edge.wire.shape.Shape;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.StructureShape;
import io.sluice.node.edge.wire.shape.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The protocols awsJson 1.0 and 1.1, and the CBOR variant of the latter.
 *
 * @param model the service
 * @param body body of the request
 * @param queryMode whether the client expects the statuses and error codes of the query protocol
 */
record DocumentProtocol(DocumentCodec codec, String contentType, ServiceModel model, HttpData body, boolean queryMode)
        implements Protocol {
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    /** An error of move tasks, which are newer than the query protocol; its status is the same in both modes. */
    private static final String MISSING_RESOURCE = "sqs#ResourceNotFoundException";

    private static final int INTERNAL = 500;
    private static final byte[] NOTHING = new byte[0];
    private static final Shape.Text TEXT = new Shape.Text("String", Bounds.NONE, Optional.empty(), List.of());
    private static final StructureShape ERROR = error("message");
    /** AWS's framework names the text differently in errors about the document itself. */
    private static final StructureShape SERIALIZATION_ERROR = error("Message");

    private static StructureShape error(String text) {
        return new StructureShape(
                "Error",
                List.of(
                        new Shape.Member("__type", 0, TEXT, true, "__type"),
                        new Shape.Member(text, 1, TEXT, false, text)));
    }

    @Override
    public Structure read(Operation operation) throws MalformedInputException {
        return codec.read(operation.input(), body.array());
    }

    @Override
    public WireResponse success(Operation operation, Optional<Structure> output, String requestId) {
        // Without output, Kinesis sends an empty body, and SQS an empty structure.
        boolean silent = output.isEmpty() && model.json() == Json.V1_1;
        Structure said = output.orElseGet(() -> new Structure(new StructureShape("Nothing", List.of())));
        return response(OK, silent ? NOTHING : codec.write(said));
    }

    @Override
    public WireResponse failure(WireError fault, String requestId) {
        boolean aboutDocument = fault.type().endsWith("SerializationException");
        StructureShape shape = aboutDocument ? SERIALIZATION_ERROR : ERROR;
        Structure said = new Structure(shape).put("__type", new Value.Text(fault.type()));
        if (!fault.text().isEmpty()) {
            said.put(shape.members().get(1), new Value.Text(wellFormed(fault.text())));
        }
        boolean own = queryMode || fault.status() >= INTERNAL || fault.type().endsWith(MISSING_RESOURCE);
        int status = own ? fault.status() : BAD_REQUEST;
        WireResponse response = response(
                status,
                codec.write(
                        fault.details().map(details -> joined(said, details)).orElse(said)));
        // For clients that expect the error codes of the query protocol.
        return model.namespace().isEmpty()
                ? response
                : response.withHeader("x-amzn-query-error", fault.code() + (fault.sender() ? ";Sender" : ";Receiver"));
    }

    /** DynamoDB's clients check each body against a header. */
    private WireResponse response(int status, byte[] content) {
        WireResponse response = WireResponse.of(status, contentType, content);
        if (!model.name().equals("DynamoDB")) {
            return response;
        }
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return response.withHeader("x-amz-crc32", Long.toString(checksum.getValue()));
    }

    /** Replaces unpaired surrogates, which a text can contain because it quotes client input. */
    private static String wellFormed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static Structure joined(Structure first, Structure second) {
        List<Shape.Member> members = new ArrayList<>();
        Map<String, Value> values = new HashMap<>();
        for (Structure part : List.of(first, second)) {
            for (Shape.Member member : part.shape().members()) {
                Value value = part.of(member);
                if (value != null) {
                    members.add(new Shape.Member(member.name(), members.size(), member.shape(), false, member.name()));
                    values.put(member.name(), value);
                }
            }
        }
        Structure joined = new Structure(new StructureShape("Error", members));
        values.forEach(joined::put);
        return joined;
    }
}
