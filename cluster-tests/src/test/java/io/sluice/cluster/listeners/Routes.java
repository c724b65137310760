package io.sluice.cluster.listeners;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that a node could serve. It is read from the contracts, the models and the source, so that it has what is added.
 *
 * @param methods of gRPC, as SERVICE/METHOD
 */
record Routes(Set<String> methods, List<Request> requests) {
    private static final Path NODE = Path.of("../node/src/main");
    private static final Pattern DECLARATION = Pattern.compile("(?m)^\\s*(package|service|rpc) ([\\w.]+)");
    private static final Pattern PATH = Pattern.compile("\"(/[\\w/.-]*)\"");
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    /** Those that no contract of ours declares. */
    private static final List<String> METHODS_OF_LIBRARIES = List.of(
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch",
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
            "grpc.channelz.v1.Channelz/GetServers");

    /** Examples of those that the source has as patterns. */
    private static final List<String> PATHS_OF_PATTERNS = List.of(
            "/health",
            "/_localstack/health",
            "/_localstack/init",
            "/SimpleNotificationService.pem",
            "/console/app.js",
            "/bucket-events/queue/orders",
            "/bucket-events/topic/events",
            "/000000000000/orders");

    record Request(String name, String method, String path, Map<String, String> headers, String body) {}

    static Routes all() throws IOException {
        Set<String> methods = new TreeSet<>(METHODS_OF_LIBRARIES);
        for (Path contract : files(Path.of("../proto"), ".*/src/main/proto/.*\\.proto")) {
            addMethods(Files.readString(contract), methods);
        }
        Set<String> paths = new TreeSet<>(PATHS_OF_PATTERNS);
        for (Path source : files(NODE, ".*/(app/Http\\w*|(app/routes|edge/wire|edge/bucket)/\\w+)\\.java")) {
            PATH.matcher(Files.readString(source)).results().forEach(path -> paths.add(path.group(1)));
        }
        List<Request> requests = new ArrayList<>();
        for (String path : paths) {
            for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
                requests.add(new Request(path, method, path, JSON, method.startsWith("P") ? "{}" : ""));
            }
        }
        requests.add(new Request("/console", "GET", "/", Map.of("Accept", "text/html"), ""));
        methods.forEach(method -> requests.add(new Request("JSON " + method, "POST", "/" + method, JSON, "{}")));
        for (Path model : files(NODE, ".*/resources/.*/wire/shape/\\w+\\.json")) {
            addOperations(new ObjectMapper().readTree(model.toFile()), requests);
        }
        return new Routes(methods, requests);
    }

    private static void addMethods(String contract, Set<String> methods) {
        String ofPackage = "";
        String service = "";
        for (Matcher found = DECLARATION.matcher(contract); found.find(); ) {
            switch (found.group(1)) {
                case "package" -> ofPackage = found.group(2);
                case "service" -> service = found.group(2);
                default -> methods.add(ofPackage + "." + service + "/" + found.group(2));
            }
        }
    }

    private static void addOperations(JsonNode model, List<Request> requests) {
        JsonNode service = model.path("service");
        for (Map.Entry<String, JsonNode> operation : model.path("operations").properties()) {
            String name = service.path("name").asText() + " " + operation.getKey();
            if (service.has("target")) {
                Map<String, String> headers = Map.of(
                        "Content-Type",
                        "application/x-amz-json-" + service.path("json").asText(),
                        "X-Amz-Target",
                        service.path("target").asText() + "." + operation.getKey());
                requests.add(new Request(name, "POST", "/", headers, "{}"));
            }
            if (service.has("namespace")) {
                String form = "Action=" + operation.getKey() + "&Version="
                        + service.path("version").asText();
                Map<String, String> headers = Map.of("Content-Type", "application/x-www-form-urlencoded");
                requests.add(new Request(name, "POST", "/", headers, form));
                requests.add(new Request(name, "GET", "/?" + form, Map.of(), ""));
            }
        }
    }

    private static List<Path> files(Path folder, String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(pattern)).toList();
        }
    }
}
