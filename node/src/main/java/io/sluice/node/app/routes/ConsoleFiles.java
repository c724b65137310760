package io.sluice.node.app.routes;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Serves the console's files from the node's jar. They hold no data, so they need no key. */
public final class ConsoleFiles implements HttpService {
    private static final String PAGE = "/console/index.html";
    private static final Pattern FILE = Pattern.compile("/console(/[a-z]+)?/[\\w-]+\\.(js|css|svg|txt)");
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "js",
            "text/javascript",
            "css",
            "text/css",
            "svg",
            "image/svg+xml",
            "txt",
            "text/plain");

    /** Has only files that exist. */
    private final Map<String, byte[]> loaded = new ConcurrentHashMap<>();

    private final Supplier<String> policy = Suppliers.memoize(this::contentSecurityPolicy);

    /** The root belongs to AWS's protocols, unless a browser asks for it without parameters. */
    public static boolean serves(HttpRequest request) {
        return request.method() == HttpMethod.GET
                && (FILE.matcher(request.path()).matches()
                        || request.path().matches("/console/?")
                        || (request.path().equals("/")
                                && request.headers().get("accept", "").contains("text/html")));
    }

    @Override
    public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
        String path = FILE.matcher(request.path()).matches() ? request.path() : PAGE;
        ResponseHeaders headers = ResponseHeaders.builder(HttpStatus.OK)
                .set("content-type", TYPES.get(path.substring(path.lastIndexOf('.') + 1)) + "; charset=utf-8")
                .set("content-security-policy", policy.get())
                .set("x-content-type-options", "nosniff")
                .set("cross-origin-opener-policy", "same-origin")
                .set("cache-control", "no-cache")
                .build();
        return read(path)
                .map(bytes -> HttpResponse.of(headers, HttpData.wrap(bytes)))
                .orElseGet(() -> HttpResponse.of(HttpStatus.NOT_FOUND));
    }

    /** The import map is the only inline script, and no script may turn text into markup. */
    private String contentSecurityPolicy() {
        String importMap = new String(read(PAGE).orElseThrow(), StandardCharsets.UTF_8)
                .replaceFirst("(?s).*\"importmap\">(.*?)</script>.*", "$1")
                .replace("\r", "");
        return "default-src 'none'; script-src 'self' 'sha256-"
                + Base64.getEncoder()
                        .encodeToString(Hashing.sha256()
                                .hashString(importMap, StandardCharsets.UTF_8)
                                .asBytes())
                + "'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none';"
                + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";
    }

    private Optional<byte[]> read(String path) {
        if (!loaded.containsKey(path)) {
            try (InputStream in = ConsoleFiles.class.getResourceAsStream(path)) {
                if (in != null) {
                    loaded.put(path, in.readAllBytes());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Optional.ofNullable(loaded.get(path));
    }
}
