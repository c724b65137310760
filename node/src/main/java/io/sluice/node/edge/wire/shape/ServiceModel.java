package io.sluice.node.edge.wire.shape;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The model of an AWS service: its operations and errors.
 *
 * @param name short name such as {@code SQS}
 * @param version API version, as in requests of the query protocol
 * @param target prefix of the operation in {@code X-Amz-Target}; empty without a JSON protocol
 * @param json the service's JSON protocol
 * @param namespace XML namespace; empty without a query protocol
 * @param operations operations by name
 * @param errors errors by shape name
 */
public record ServiceModel(
        String name,
        String version,
        String target,
        Json json,
        String namespace,
        SortedMap<String, Operation> operations,
        Map<String, Fault> errors) {

    /** Name of the service in credential scopes. */
    public String signingName() {
        return name.toLowerCase(Locale.ROOT);
    }

    /** The JSON protocol of a service. */
    public enum Json {
        /** No JSON protocol. */
        NONE,
        /** awsJson 1.0; the service itself validates input, with its own error texts. */
        V1_0,
        /** awsJson 1.1 and its CBOR variant; AWS's framework validates the constraints of the model. */
        V1_1
    }

    /**
     * An operation.
     *
     * @param output empty if the operation has no output
     * @param errors shape names of the errors that the model lists for it
     */
    public record Operation(String name, StructureShape input, Optional<StructureShape> output, List<String> errors) {
        public Operation {
            errors = List.copyOf(errors);
        }
    }

    /**
     * An error in the model.
     *
     * @param shape shape name
     * @param code name in the query protocol
     * @param status HTTP status
     * @param sender whether the client caused the error
     */
    public record Fault(String shape, String code, int status, boolean sender) {}

    /** Whether responses have empty lists; SQS leaves them out. */
    public boolean writesEmptyLists() {
        return json != Json.V1_0;
    }

    /** Whether a member need not be served. If it is not, a request with it is refused. */
    public boolean mayLack(String member) {
        return name.equals("DynamoDB") || name.equals("Firehose") || member.startsWith("S3Tables");
    }
}
