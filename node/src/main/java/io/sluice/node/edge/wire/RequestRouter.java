package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import io.sluice.node.edge.wire.codec.DocumentCodec;
import io.sluice.node.edge.wire.codec.Form;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import io.sluice.node.edge.wire.shape.ServiceModel.Json;
import io.sluice.node.edge.wire.sign.Verifier;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Determines the service, operation and protocol of a request: by {@code X-Amz-Target}, or else by the parameter {@code
 * Action}. The path matters only if it is a queue's URL and there is no target.
 */
final class RequestRouter {
    private static final String TARGET = "x-amz-target";
    private static final String QUERY_MODE = "x-amzn-query-mode";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String CBOR = "application/x-amz-cbor-1.1";
    private static final Pattern QUEUE_PATH = Pattern.compile("(/queue|(/queue/[a-z0-9-]+)?/[0-9]{12})/[^/]+/?");

    private static final List<String> LINKS = List.of("ConfirmSubscription", "Unsubscribe");
    private static final int LOGIN_BYTES_MAX = 24 << 10;
    private static final byte[] NOTHING = new byte[0];

    /** Operations that are invalid at a queue's URL. */
    private static final List<String> NOT_OF_A_QUEUE = List.of("CreateQueue", "ListQueues");

    private final List<BoundService> services;
    private final DocumentCodec json = DocumentCodec.json();
    private final DocumentCodec cbor = DocumentCodec.cbor();

    RequestRouter(List<BoundService> services) {
        this.services = List.copyOf(services);
    }

    RoutedRequest choose(WireRequest request) {
        Optional<String> target = request.header(TARGET);
        if (target.isPresent()) {
            return byTarget(request, target.get());
        }
        boolean called = request.method() == HttpMethod.GET || request.method() == HttpMethod.POST;
        return called ? byAction(request) : new RoutedRequest.Unroutable(unknownOperation());
    }

    /** The most likely protocol of a request that cannot be routed, for its error response. */
    Protocol guess(WireRequest request) {
        BoundService meant = meant(request);
        Protocol query = new QueryProtocol(meant.model(), new Form(Map.of()), asJson(request));
        return request.header(TARGET).isPresent() ? document(request, meant).orElse(query) : query;
    }

    /**
     * The most likely service of a request: by its target, else by the credential scope of its signature, else by its
     * protocol. Defaults to the first service.
     */
    BoundService meant(WireRequest request) {
        if (services.size() == 1) {
            return services.get(0);
        }
        boolean targeted = request.header(TARGET).isPresent();
        List<BoundService> able = services.stream()
                .filter(one -> targeted
                        ? document(request, one).isPresent()
                        : !one.model().namespace().isEmpty())
                .toList();
        return request.header(TARGET)
                .flatMap(this::targeted)
                .or(() -> scoped(request, able))
                .or(() -> able.stream().findFirst())
                .orElse(services.get(0));
    }

    private Optional<BoundService> targeted(String target) {
        int dot = target.indexOf('.');
        String prefix = dot < 0 ? target : target.substring(0, dot);
        return services.stream()
                .filter(one -> one.model().target().equals(prefix))
                .findFirst();
    }

    private static Optional<BoundService> scoped(WireRequest request, List<BoundService> among) {
        return Verifier.service(request.signed())
                .flatMap(name -> among.stream()
                        .filter(one -> one.model().signingName().equals(name))
                        .findFirst());
    }

    private RoutedRequest byTarget(WireRequest request, String target) {
        if (request.method() != HttpMethod.POST) {
            return new RoutedRequest.Unroutable(bare(
                    403,
                    "<AccessDeniedException>\n  <Message>Unable to determine service/operation"
                            + " name to be authorized</Message>\n</AccessDeniedException>\n"));
        }
        Optional<BoundService> service = targeted(target);
        Optional<Protocol> protocol = service.flatMap(one -> document(request, one));
        if (service.isEmpty() || protocol.isEmpty()) {
            return new RoutedRequest.Unroutable(unknownOperation());
        }
        String name = target.substring(target.indexOf('.') + 1);

        return service.get()
                .operation(name)
                .<RoutedRequest>map(operation -> new RoutedRequest.Call(service.get(), operation, protocol.get()))
                .orElseGet(() ->
                        new RoutedRequest.Refused(protocol.get(), service.get().refusal(name, "")));
    }

    private Optional<Protocol> document(WireRequest request, BoundService service) {
        Json spoken = service.model().json();
        String type = mediaType(request);
        boolean queryMode = spoken == Json.V1_0 && request.header(QUERY_MODE).isPresent();
        String own = spoken == Json.V1_0 ? "application/x-amz-json-1.0" : "application/x-amz-json-1.1";
        if (type.equals(own) || type.equals("application/json")) {
            return Optional.of(new DocumentProtocol(json, type, service.model(), request.body(), queryMode));
        }
        return type.equals(CBOR) && spoken == Json.V1_1
                ? Optional.of(new DocumentProtocol(cbor, type, service.model(), request.body(), queryMode))
                : Optional.empty();
    }

    private static String mediaType(WireRequest request) {
        String type = request.header("content-type").orElse("");
        int parameters = type.indexOf(';');
        return (parameters < 0 ? type : type.substring(0, parameters)).strip();
    }

    private RoutedRequest byAction(WireRequest request) {
        boolean ofQueue = QUEUE_PATH.matcher(request.path()).matches();
        Form form;
        try {
            form = Form.parse(
                    request.query(),
                    mediaType(request).equals(FORM) ? request.body().array() : NOTHING);
        } catch (MalformedInputException broken) {
            return refusal(
                    request, new Form(Map.of()), service -> service.errors().unreadable(broken.text()));
        }
        Optional<String> action = form.parameter("Action").filter(name -> !name.isEmpty());
        if (action.isEmpty()) {
            return new RoutedRequest.Unroutable(unknownOperation());
        }
        boolean valid = !ofQueue || !NOT_OF_A_QUEUE.contains(action.get());
        Form addressed = ofQueue ? addressed(form, request.path()) : form;
        return ofVersion(request, form.parameter("Version").orElse(""), action.get())
                .filter(service -> valid)
                .flatMap(service -> service.operation(action.get())
                        .<RoutedRequest>map(operation -> new RoutedRequest.Call(
                                service, operation, new QueryProtocol(service.model(), addressed, asJson(request)))))
                .orElseGet(() -> refusal(request, form, one -> one.refusal(action.get(), action.get())));
    }

    /** Whether JSON is the first type in {@code Accept}; the query protocol then answers in JSON. */
    private static boolean asJson(WireRequest request) {
        String accepted = request.header("accept").orElse("");
        int end = accepted.indexOf(',') < 0 ? accepted.length() : accepted.indexOf(',');
        String first = accepted.substring(0, end);
        int parameters = first.indexOf(';');
        return (parameters < 0 ? first : first.substring(0, parameters)).strip().equalsIgnoreCase("application/json");
    }

    /**
     * Finds the service by API version. If several services have the query protocol, the credential scope of the
     * signature selects one. A request without a version goes to the first service that has its action.
     */
    private Optional<BoundService> ofVersion(WireRequest request, String version, String action) {
        List<BoundService> spoken = services.stream()
                .filter(one -> !one.model().namespace().isEmpty())
                .toList();
        List<BoundService> able = spoken.size() == 1
                ? spoken
                : scoped(request, spoken).map(List::of).orElse(spoken);
        return able.stream()
                .filter(one -> one.model().version().equals(version)
                        || (version.isEmpty() && one.operation(action).isPresent()))
                .findFirst();
    }

    private RoutedRequest refusal(WireRequest request, Form form, Function<BoundService, WireError> fault) {
        BoundService meant = meant(request);
        return meant.model().namespace().isEmpty()
                ? new RoutedRequest.Unroutable(unknownOperation())
                : new RoutedRequest.Refused(
                        new QueryProtocol(meant.model(), form, asJson(request)), fault.apply(meant));
    }

    /** Adds the queue of the URL to the parameters, unless they already name one. */
    private static Form addressed(Form form, String path) {
        if (form.parameter("QueueUrl").isPresent()) {
            return form;
        }
        Map<String, String> parameters = new LinkedHashMap<>(form.parameters());
        parameters.put("QueueUrl", path);
        return new Form(parameters);
    }

    private static WireResponse unknownOperation() {
        return bare(404, "<UnknownOperationException/>\n");
    }

    private static WireResponse bare(int status, String xml) {
        return WireResponse.of(status, WireResponse.XML, xml.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether its headers allow a request to be a log-in. A compressed body could decode to another call. */
    static boolean mayBeLogin(RequestHeaders headers) {
        return !headers.contains(TARGET)
                && !headers.contains("content-encoding")
                && headers.get("authorization", "/sts/").contains("/sts/")
                && (headers.contentLength() < 0
                        ? headers.method() == HttpMethod.GET
                        : headers.contentLength() <= LOGIN_BYTES_MAX);
    }

    /** Whether a request assumes a role. Its token is the credential, even if an SDK has signed it too. */
    boolean isLogin(WireRequest request) {
        return mayBeLogin(request.headers())
                && choose(request) instanceof RoutedRequest.Call call
                && call.operation().operation().name().equals("AssumeRoleWithWebIdentity");
    }

    /** Whether a request follows a link that confirms or ends a subscription. The link itself is the credential. */
    boolean isUnsignedLink(WireRequest request) {
        // Mail programs post this to the link in List-Unsubscribe (RFC 8058).
        boolean oneClick = request.query().startsWith("Action=Unsubscribe&")
                && request.body().toStringAscii().contains("One-Click");
        return (oneClick
                        || (request.method() == HttpMethod.GET && request.body().isEmpty()))
                && Verifier.service(request.signed()).isEmpty()
                && choose(request) instanceof RoutedRequest.Call call
                && LINKS.contains(call.operation().operation().name());
    }
}
