package io.sluice.cluster.secrets;

import com.google.common.reflect.ClassPath;
import com.google.protobuf.Descriptors;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.sluice.cluster.harness.JsonApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Calls a node over HTTP with a key, as the console does. */
record ReadingCalls(String address, String key) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The answers of all methods of the API that read, by method and request. A request has those fields that fit. */
    Map<String, String> all(List<Map<String, String>> resources) throws Exception {
        Map<String, String> answers = new TreeMap<>();
        for (MethodDescriptor<?, ?> method : readingMethods()) {
            Descriptors.Descriptor input = ((ProtoMethodDescriptorSupplier) method.getSchemaDescriptor())
                    .getMethodDescriptor()
                    .getInputType();
            Set<String> requests = new LinkedHashSet<>();
            for (Map<String, String> fields : resources) {
                Map<String, String> fitting = new TreeMap<>(fields);
                fitting.keySet().removeIf(name -> input.findFieldByName(name) == null);
                requests.add(JsonApi.JSON.writeValueAsString(fitting));
            }
            for (String request : requests) {
                answers.put(
                        method.getBareMethodName() + " " + request, post("/" + method.getFullMethodName(), request));
            }
        }
        return answers;
    }

    private static List<MethodDescriptor<?, ?>> readingMethods() throws IOException, ReflectiveOperationException {
        List<MethodDescriptor<?, ?>> methods = new ArrayList<>();
        for (ClassPath.ClassInfo type :
                ClassPath.from(ReadingCalls.class.getClassLoader()).getTopLevelClasses("io.sluice.api.v1")) {
            if (type.getName().endsWith("ServiceGrpc")) {
                methods.addAll(((ServiceDescriptor)
                                type.load().getMethod("getServiceDescriptor").invoke(null))
                        .getMethods());
            }
        }
        methods.removeIf(method -> method.getType() != MethodDescriptor.MethodType.UNARY
                || !method.getFullMethodName().matches(".*/(Get|List|Describe|Browse|Search|Diagnose|Trace).*"));
        return methods;
    }

    /** A method such as {@code Topic/Publish}. Keys may be bare, and quotes single. */
    String call(String method, String request) throws IOException, InterruptedException {
        return post(
                "/sluice.api.v1." + method.replace("/", "Service/"),
                JsonApi.JSON.readTree(request).toString());
    }

    String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(address + path)));
    }

    private String post(String path, String json) throws IOException, InterruptedException {
        String answer = send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
        // Without the escapes that would hide a secret from the search.
        return answer.startsWith("{") ? JsonApi.JSON.readTree(answer).toString() : answer;
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.header("Authorization", "Bearer " + key).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
