package io.sluice.cluster.listeners;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/** Calls a port on loopback in every way that a node knows, with and without TLS, and shows no credential. */
final class Stranger {
    static final String RAFT_CONNECTION = "a Raft connection";

    private static final String HOST = "127.0.0.1";
    private static final Duration CALL_MAX = Duration.ofSeconds(30);
    private static final byte[] RAFT_GREETING = "SLK1".getBytes(StandardCharsets.US_ASCII);

    private static final Set<Status.Code> GRPC_REFUSALS = Set.of(
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED,
            Status.Code.UNIMPLEMENTED,
            Status.Code.UNAVAILABLE);

    /** With 503, a node says that it is starting or stopping. */
    private static final Set<Integer> HTTP_REFUSALS = Set.of(401, 403, 404, 405, 503);

    private final Routes routes = Routes.all();
    private final SSLContext trustingAll = SSLContext.getInstance("TLS");

    Stranger() throws IOException, GeneralSecurityException {
        trustingAll.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    }

    /** What is neither refused for lack of a credential nor unknown, each with its answer. */
    Map<String, String> answersAt(int port) throws IOException, InterruptedException {
        Map<String, String> answers = new TreeMap<>();
        for (boolean tls : new boolean[] {false, true}) {
            if (greetsRaft(port, tls)) {
                answers.put(RAFT_CONNECTION, "a greeting");
            }
            // The HTTP port takes gRPC's calls for requests, which it has got already.
            if (!callOverHttp(port, tls, answers)) {
                callOverGrpc(port, tls, answers);
            }
        }
        return answers;
    }

    private boolean greetsRaft(int port, boolean tls) {
        SocketFactory sockets = tls ? trustingAll.getSocketFactory() : SocketFactory.getDefault();
        try (Socket socket = sockets.createSocket(HOST, port)) {
            socket.setSoTimeout((int) CALL_MAX.toMillis());
            // The kind of traffic follows, and then enough to make a server of another protocol answer.
            socket.getOutputStream().write(RAFT_GREETING);
            socket.getOutputStream().write(("\0\r\n\r\n" + " ".repeat(30)).getBytes(StandardCharsets.US_ASCII));
            return Arrays.equals(socket.getInputStream().readNBytes(RAFT_GREETING.length), RAFT_GREETING);
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns whether the port speaks HTTP/1.1 in this way. */
    private boolean callOverHttp(int port, boolean tls, Map<String, String> answers) throws InterruptedException {
        String base = (tls ? "https://" : "http://") + HOST + ":" + port;
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trustingAll)
                .build()) {
            if (send(client, base, new Routes.Request("", "GET", "/healthz", Map.of(), ""))
                    .isEmpty()) {
                return false;
            }
            for (Routes.Request request : routes.requests()) {
                send(client, base, request)
                        .filter(response -> !isRefusal(response))
                        .ifPresent(
                                response -> answers.put(request.name(), response.statusCode() + " " + response.body()));
            }
            return true;
        }
    }

    private static Optional<HttpResponse<String>> send(HttpClient client, String base, Routes.Request request)
            throws InterruptedException {
        HttpRequest.Builder built = HttpRequest.newBuilder(URI.create(base + request.path()))
                .timeout(CALL_MAX)
                .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()));
        request.headers().forEach(built::header);
        try {
            return Optional.of(client.send(built.build(), HttpResponse.BodyHandlers.ofString()));
        } catch (IOException refused) {
            return Optional.empty();
        }
    }

    /** Some of AWS's protocols refuse with status 400. */
    private static boolean isRefusal(HttpResponse<String> response) {
        return HTTP_REFUSALS.contains(response.statusCode())
                || (response.statusCode() == 400 && response.body().contains("MissingAuthenticationToken"));
    }

    private void callOverGrpc(int port, boolean tls, Map<String, String> answers) throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(HOST, port);
        if (tls) {
            builder.sslContext(GrpcSslContexts.forClient()
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .build());
        } else {
            builder.usePlaintext();
        }
        ManagedChannel channel = builder.build();
        try {
            for (String method : routes.methods()) {
                Status status = call(channel, method);
                if (!GRPC_REFUSALS.contains(status.getCode())) {
                    answers.put(method, status.toString());
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    /** Sends an empty request. The first response counts as OK. */
    private static Status call(ManagedChannel channel, String method) {
        MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
        ClientCall<Empty, Empty> call = channel.newCall(
                MethodDescriptor.newBuilder(empty, empty)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(CALL_MAX.toMillis(), TimeUnit.MILLISECONDS));
        CompletableFuture<Status> result = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Empty response) {
                        result.complete(Status.OK);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        result.complete(status);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(Empty.getDefaultInstance());
        call.halfClose();
        Status status = result.join();
        call.cancel("answered", null);
        return status;
    }
}
