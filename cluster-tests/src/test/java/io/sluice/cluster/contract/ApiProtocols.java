package io.sluice.cluster.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cluster.harness.Cluster;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** All faces of a cluster, at all its nodes. */
record ApiProtocols(Cluster cluster, HttpCalls http) {
    /** Where a node takes calls by HTTP; nodes are counted from 0, again and again. */
    String address(int node) {
        return cluster.httpAddress(cluster.nodes().get(node % cluster.nodes().size())) + "/";
    }

    /** Makes a request by every face, and holds each to what must be told there. */
    void provoke(ErrorCase provocation, JsonNode request, String text) throws IOException, InterruptedException {
        Map<ApiProtocol, ObservedError> expected = new TreeMap<>();
        Map<ApiProtocol, ObservedError> told = new TreeMap<>();
        for (ApiProtocol face : ApiProtocol.values()) {
            boolean largerBatch =
                    face == ApiProtocol.GRPC && provocation.error() == AwsError.TOO_MANY_ENTRIES_IN_BATCH_REQUEST;
            ObservedError answer = ask(face, provocation.operation(), largerBatch ? with101Entries(request) : request);
            String words = largerBatch
                    ? "Maximum number of entries per request are 100. You have sent 101."
                    : words(text, provocation, face);
            told.put(face, answer);
            expected.put(
                    face,
                    ObservedError.expected(
                            provocation, face, ErrorCase.fits(words, answer.text()) ? answer.text() : words));
        }

        assertThat(told).isEqualTo(expected);
    }

    /** One more than gRPC takes. */
    private static JsonNode with101Entries(JsonNode request) {
        ObjectNode larger = request.deepCopy();
        ArrayNode entries = larger.withArrayProperty("Entries");
        while (entries.size() < 101) {
            ObjectNode entry = entries.get(0).deepCopy();
            entries.add(entry.put("Id", "more_" + entries.size()));
        }
        return larger;
    }

    /** The query protocol had other words for a queue that is not there, and has kept them. */
    private static String words(String text, ErrorCase provocation, ApiProtocol face) {
        boolean older = face == ApiProtocol.QUERY && provocation.error() == AwsError.QUEUE_DOES_NOT_EXIST;
        return older ? "The specified queue does not exist for this wsdl version." : text;
    }

    private ObservedError ask(ApiProtocol face, String operation, JsonNode request)
            throws IOException, InterruptedException {
        return switch (face) {
            case GRPC -> GrpcCalls.ask(cluster.endpoints().get(0), operation, request);
            case JSON -> http.json(address(1), operation, request, true);
            case BARE_JSON -> http.json(address(2), operation, request, false);
            case QUERY -> http.query(address(0), operation, request);
        };
    }
}
