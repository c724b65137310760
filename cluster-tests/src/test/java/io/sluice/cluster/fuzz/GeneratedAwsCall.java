package io.sluice.cluster.fuzz;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cluster.harness.Cluster;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests that follow AWS's model of an operation, as JSON or as a form. */
record GeneratedAwsCall(HttpClient http, URI node, JsonNode model, String operation) implements GeneratedCall {
    private static final int DEPTH_MAX = 7;
    private static final ObjectMapper JSON = new ObjectMapper();

    static Stream<GeneratedCall> of(HttpClient http, URI node, Path file) throws IOException {
        JsonNode model = JSON.readTree(file.toFile());
        return model.path("operations")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(operation -> !operation.equals("SubscribeToShard")) // answers for five minutes
                .map(operation -> new GeneratedAwsCall(http, node, model, operation));
    }

    @Override
    public String name() {
        return metadata("endpointPrefix") + "." + metadata("protocol") + "/" + operation;
    }

    @Override
    public boolean make(Values values) throws IOException, InterruptedException {
        JsonNode input = model.path("operations").path(operation).path("input");
        JsonNode document = JSON.valueToTree(value(input, "", values, 0));
        HttpRequest.Builder request = HttpRequest.newBuilder(node).timeout(Cluster.HEALTHY_WITHIN);
        String body = document.toString();
        if (metadata("protocol").equals("query")) {
            body = "Action=" + operation + "&Version=" + metadata("apiVersion") + form(input, "", document);
            request.header("Content-Type", "application/x-www-form-urlencoded");
        } else {
            request.header("Content-Type", "application/x-amz-json-" + metadata("jsonVersion"))
                    .header("X-Amz-Target", metadata("targetPrefix") + "." + operation);
        }
        body = values.oneIn(10) ? values.mutated(body) : body;
        HttpResponse<String> response = http.send(
                request.POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
        boolean named = Stream.of("__type", "<Code>", "Exception/>").anyMatch(response.body()::contains);
        if (response.statusCode() == 500 || (response.statusCode() != 200 && !named)) {
            throw new AssertionError("%d %.200s for %.500s".formatted(response.statusCode(), response.body(), body));
        }
        return response.statusCode() == 200;
    }

    private Object value(JsonNode member, String name, Values values, int depth) {
        JsonNode shape = shape(member);
        return switch (shape.path("type").asText("structure")) {
            case "structure" -> structure(shape, values, depth);
            case "list" ->
                Stream.generate(() -> value(shape.path("member"), name, values, depth + 1))
                        .limit(values.count())
                        .toList();
            case "map" ->
                Stream.generate(() -> values.text(name))
                        .limit(values.count())
                        .distinct()
                        .collect(Collectors.toMap(
                                key -> key, key -> value(shape.path("value"), key, values, depth + 1)));
            case "string" ->
                shape.has("enum") && !values.oneIn(10)
                        ? values.oneOf(shape.path("enum").valueStream().toList())
                        : values.text(name);
            case "blob" -> values.text("message").getBytes(StandardCharsets.UTF_8);
            case "boolean" -> values.oneIn(2);
            default -> values.number();
        };
    }

    private Map<String, Object> structure(JsonNode shape, Values values, int depth) {
        Map<String, Object> members = new LinkedHashMap<>();
        List<String> required =
                shape.path("required").valueStream().map(JsonNode::asText).toList();
        shape.path("members").forEachEntry((name, member) -> {
            if (depth < DEPTH_MAX && values.sets(name, required.contains(name))) {
                members.put(name, value(member, name, values, depth + 1));
            }
        });
        return members;
    }

    private String form(JsonNode member, String path, JsonNode value) {
        JsonNode shape = shape(member);
        boolean flat = shape.has("flattened") || member.has("flattened");
        StringBuilder form = new StringBuilder();
        int number = 0;
        if (value.isValueNode()) {
            return "&" + path.substring(1) + "=" + URLEncoder.encode(value.asText(), StandardCharsets.UTF_8);
        } else if (value.isArray()) {
            for (JsonNode element : value) {
                form.append(form(shape.path("member"), path + (flat ? "." : ".member.") + ++number, element));
            }
        } else if (shape.has("key")) {
            for (Map.Entry<String, JsonNode> entry : value.properties()) {
                String prefix = path + (flat ? "." : ".entry.") + ++number;
                form.append(field(shape, "key", prefix, JSON.valueToTree(entry.getKey())))
                        .append(field(shape, "value", prefix, entry.getValue()));
            }
        } else {
            value.forEachEntry((name, its) -> form.append(field(shape.path("members"), name, path, its)));
        }
        return form.toString();
    }

    private String field(JsonNode members, String name, String path, JsonNode value) {
        JsonNode member = members.path(name);
        return form(
                member,
                path + "."
                        + member.path("locationName")
                                .asText(shape(member).at("/member/locationName").asText(name)),
                value);
    }

    private JsonNode shape(JsonNode member) {
        return model.path("shapes").path(member.path("shape").asText());
    }

    private String metadata(String name) {
        return model.path("metadata").path(name).asText();
    }
}
