package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.ServerServiceDefinition;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import io.sluice.node.edge.wire.codec.WireDates;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.sign.UnverifiedRequest;
import io.sluice.node.edge.wire.sign.Verifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Serves AWS's protocols over HTTP. Nothing blocks: a waiting long poll is a future, and a call is cancelled when its
 * client disconnects. Each call has its own deadline, so the server's timeout applies only until the request has
 * arrived.
 */
public final class WireEndpoint implements HttpService {
    private static final String REQUEST_ID = WireIds.HEADER;
    /** Id that an SDK repeats on every attempt of a call. */
    private static final String INVOCATION = "amz-sdk-invocation-id";

    /** Tracing header of clients. */
    private static final String TRACE = "x-amzn-trace-id";

    private static final String CORS_SECONDS = "172800";

    private final RequestRouter router;
    private final Parts parts;
    private final WireIds ids;
    private final WireDates dates = new WireDates(Clock.systemUTC());
    private final ContentEncodings encodings;
    private final AllowedOrigins origins;
    private final CallerRegions regions;
    private final OtherServices otherServices;

    /** An AWS service and the gRPC service that implements it. */
    public record Served(ServiceModel model, List<ServerServiceDefinition> by) {
        public Served(ServiceModel model, ServerServiceDefinition... by) {
            this(model, List.of(by));
        }
    }

    /**
     * Dependencies of the endpoint.
     *
     * @param services the services; the first is the default for requests that name none
     * @param ownScheme scheme for queue URLs, which then contain the host that the client used; if empty, URLs use the
     *     configured address
     * @param verifier verifies signatures; empty in development mode
     * @param anybody the caller of every request in development mode
     * @param proxies the trusted proxies
     * @param bodyBytesMax maximum size of a request body
     */
    public record Parts(
            List<Served> services,
            ApiMetrics metrics,
            RandomGenerator random,
            String ownScheme,
            Optional<Verifier> verifier,
            Caller anybody,
            Proxies proxies,
            int bodyBytesMax,
            MemoryBudget memory) {
        public Parts {
            services = List.copyOf(services);
        }
    }

    public WireEndpoint(Parts parts, String region) {
        this.regions = new CallerRegions(region);
        this.parts = parts;
        this.router = new RequestRouter(parts.services().stream()
                .map(one -> BoundService.of(one.model(), one.by()))
                .toList());
        this.otherServices =
                new OtherServices(parts.services().stream().map(Served::model).toList());
        this.ids = new WireIds(parts.random());
        this.encodings = new ContentEncodings(parts.bodyBytesMax());
        this.origins = new AllowedOrigins(parts.verifier().isPresent());
    }

    @Override
    public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
        String id = ids.fresh();
        if (origins.refuse(request.headers())
                || (origins.refuseUnnamed(request.headers())
                        && !router.isUnsignedLink(came(context, request, HttpData.empty())))) {
            WireResponse wireResponse = refusal(
                    WireRequest.bare(request.headers()),
                    errors -> errors.denied("Pages of other machines may not call in development mode."),
                    id);
            return response(ResponseHeaders.builder(), wireResponse, id);
        }
        if (request.method() == HttpMethod.OPTIONS) {
            return preflight(request, id);
        }
        Reservation memory =
                parts.memory().open(parts.verifier().isEmpty() ? parts.anybody().account() : "");
        var unused = context.log().whenComplete().thenRun(memory::close);
        CompletableFuture<HttpResponse> response = BodyReader.of(
                        context, request, encodings.bytesMax(), memory, assignUpload(context, request, memory))
                .thenCompose(body -> {
                    // The request has arrived; from here the call's own deadline applies.
                    context.clearRequestTimeout();
                    WireRequest came = came(context, request, body);
                    Optional<InetAddress> sender =
                            Optional.ofNullable(context.remoteAddress()).map(InetSocketAddress::getAddress);
                    Proxies.Forwarded forwarded = parts.proxies().of(sender, came.headers());
                    // Authenticate before decompressing or decoding anything.
                    return caller(context, came, sender, forwarded)
                            .thenCompose(caller -> answer(context, caller, came, origin(came, forwarded), id, memory));
                })
                .handle((wireResponse, thrown) -> {
                    ResponseHeadersBuilder headers = ResponseHeaders.builder();
                    AllowedOrigins.allow(request.headers(), headers);
                    if (thrown == null) {
                        if (wireResponse.streamed().isEmpty()) {
                            memory.awaitCaller(() -> CallerWatch.disconnect(context));
                        }
                        return response(headers, wireResponse, id);
                    }
                    audit(context, thrown);
                    if (isUnread(thrown) && !context.sessionProtocol().isMultiplex()) {
                        headers.set("connection", "close");
                    }
                    return response(headers, failed(request, thrown, id), id);
                });
        return HttpResponse.of(response);
    }

    /**
     * A signature can be verified only after the body has come. Until then a large body counts against the account of
     * the key that the request names, and without a known key it gets no memory at all, beyond that of a log-in.
     */
    private CompletableFuture<?> assignUpload(ServiceRequestContext context, HttpRequest request, Reservation memory) {
        long announced = request.headers().contentLength();
        boolean large = announced < 0
                ? request.method() == HttpMethod.POST
                : CallMemory.ofHttpRequest(announced) > MemoryBudget.SMALL_BYTES_MAX;
        return parts.verifier()
                .filter(verifier -> large && !RequestRouter.mayBeLogin(request.headers()))
                .map(verifier -> verifier.claimedAccount(
                                UnverifiedRequest.of(request.headers(), context.rawPath(), HttpData.empty()))
                        .thenAccept(memory::assignTo))
                .orElseGet(CompletableFuture::allOf);
    }

    /** For a long call, whose signature has been verified. */
    private CompletableFuture<?> checkKey(ServiceRequestContext context) {
        return parts.verifier()
                .<CompletableFuture<?>>map(verifier -> verifier.claimedAccount(
                        UnverifiedRequest.of(context.request().headers(), context.rawPath(), HttpData.empty())))
                .orElseGet(CompletableFuture::allOf);
    }

    /** Operations answer their own errors, so one of the caller's that comes this far is about its credentials. */
    static void audit(ServiceRequestContext context, Throwable thrown) {
        if (Failures.cause(thrown) instanceof ApiFailure failure
                && failure.error().senderFault()) {
            RequestHeaders headers = context.request().headers();
            AuditLog.refused(
                    headers.get("authorization", String.valueOf(context.query())),
                    Optional.ofNullable(context.remoteAddress().getAddress()),
                    headers.get("x-amz-target", context.method() + " " + context.path()),
                    failure.error().shape().name());
        }
    }

    private static boolean isUnread(Throwable thrown) {
        return Failures.cause(thrown) instanceof ContentEncodings.TooLarge tooLarge && !tooLarge.read;
    }

    private static WireRequest came(ServiceRequestContext context, HttpRequest request, HttpData body) {
        String query = Optional.ofNullable(context.query()).orElse("");
        return new WireRequest(request.headers(), context.path(), query, body);
    }

    private CompletableFuture<Caller> caller(
            ServiceRequestContext context,
            WireRequest came,
            Optional<InetAddress> sender,
            Proxies.Forwarded forwarded) {
        if (router.isUnsignedLink(came)) {
            return CompletableFuture.completedFuture(
                    new Caller(Identity.anonymous(parts.verifier().isEmpty()), sender, false));
        }
        if (parts.verifier().isEmpty()) {
            return CompletableFuture.completedFuture(parts.anybody());
        }
        if (router.isLogin(came)) {
            return CompletableFuture.completedFuture(new Caller(Identity.anonymous(false), sender, false));
        }
        // The raw path is what the client signed; Armeria normalises the path in the headers.
        UnverifiedRequest signed = UnverifiedRequest.of(came.headers(), context.rawPath(), came.body());
        boolean secure = context.sessionProtocol().isTls() || forwarded.secure();
        return parts.verifier()
                .get()
                .signer(
                        signed,
                        forwarded.authority(),
                        router.meant(came).model().signingName())
                .thenApply(signer -> new Caller(signer, sender, secure));
    }

    private CompletableFuture<WireResponse> answer(
            ServiceRequestContext context,
            Caller caller,
            WireRequest came,
            Optional<String> origin,
            String id,
            Reservation memory) {
        memory.assignTo(caller.account());
        WireRequest meant;
        try {
            meant = encodings.decoded(came, memory);
        } catch (MalformedInputException broken) {
            return CompletableFuture.completedFuture(refusal(came, errors -> errors.unreadable(broken.text()), id));
        } catch (ContentEncodings.TooLarge tooLarge) {
            return CompletableFuture.completedFuture(
                    refusal(came, errors -> errors.tooLarge(encodings.bytesMax()), id));
        }
        RoutedRequest routed = router.choose(meant);
        if (routed instanceof RoutedRequest.Call call) {
            String invocation = came.header(INVOCATION).orElse("");
            Optional<CallerAccount> account = caller.identity().trusted()
                    ? CallerAccount.of(came, parts.anybody().account())
                    : Optional.empty();
            WireCall.Running running = new WireCall(
                            call, id, parts.metrics(), regions, account, () -> checkKey(context))
                    .begin(
                            invocation,
                            came.header(TRACE).orElse(""),
                            caller.identity().trusted() ? regions.place(caller, came) : caller,
                            origin,
                            memory);
            var unused = context.log().whenComplete().thenRun(running.end());
            if (!running.response().isDone()) {
                CallerWatch.begin(context, running.cancel());
            }
            return running.response();
        }
        WireResponse wireResponse = otherServices
                .refusal(came.headers())
                .orElseGet(() -> routed instanceof RoutedRequest.Refused refused
                        ? refused.protocol().failure(refused.fault(), id)
                        : ((RoutedRequest.Unroutable) routed).response());
        return CompletableFuture.completedFuture(wireResponse);
    }

    /**
     * Creates an error response for a request that was not routed, in its most likely protocol and with the error names
     * of its most likely service.
     */
    private WireResponse refusal(WireRequest request, Function<ErrorNames, WireError> fault, String id) {
        return otherServices
                .refusal(request.headers())
                .orElseGet(() -> router.guess(request)
                        .failure(fault.apply(router.meant(request).errors()), id));
    }

    private WireResponse failed(HttpRequest request, Throwable thrown, String id) {
        boolean tooLarge = Failures.cause(thrown) instanceof ContentEncodings.TooLarge;
        return refusal(
                WireRequest.bare(request.headers()),
                errors -> tooLarge ? errors.tooLarge(encodings.bytesMax()) : errors.of(Failures.error(thrown)),
                id);
    }

    /** Base URL at which the client reached this node or the first proxy. */
    private Optional<String> origin(WireRequest request, Proxies.Forwarded forwarded) {
        return forwarded
                .authority()
                .or(() -> Optional.ofNullable(request.headers().authority()))
                .filter(authority -> !parts.ownScheme().isEmpty() && Proxies.isAuthority(authority))
                .map(authority -> forwarded.scheme().orElse(parts.ownScheme()) + "://" + authority);
    }

    private HttpResponse preflight(HttpRequest request, String id) {
        ResponseHeadersBuilder headers = ResponseHeaders.builder(HttpStatus.OK)
                .set(REQUEST_ID, id)
                .set(HttpHeaderNames.DATE, dates.now())
                .set("access-control-allow-methods", "GET, POST, OPTIONS")
                .set("access-control-max-age", CORS_SECONDS)
                .set("content-length", "0");
        AllowedOrigins.allow(request.headers(), headers);
        String wanted = request.headers().get("access-control-request-headers");
        if (wanted != null) {
            headers.set("access-control-allow-headers", wanted);
        }
        return HttpResponse.of(headers.build());
    }

    private HttpResponse response(ResponseHeadersBuilder headers, WireResponse wireResponse, String id) {
        headers.status(HttpStatus.valueOf(wireResponse.status()))
                .set(REQUEST_ID, id)
                .set(HttpHeaderNames.DATE, dates.now())
                .set("content-type", wireResponse.contentType());
        wireResponse.headers().forEach(headers::set);
        if (wireResponse.streamed().isEmpty()) {
            return HttpResponse.of(headers.build(), wireResponse.body());
        }
        HttpResponseWriter writer = HttpResponse.streaming();
        writer.write(headers.build());
        writer.write(wireResponse.body());
        wireResponse.streamed().get().accept(writer);
        return writer;
    }
}
