package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import java.util.regex.Pattern;

/**
 * Decides which web pages may call from a browser. If credentials are checked, all may, as on AWS. Otherwise only pages
 * of this machine may, because any page that a developer opens could empty the queues.
 *
 * @param all whether all pages may call; true if credentials are checked
 */
public record AllowedOrigins(boolean all) {
    private static final String ORIGIN = "origin";
    private static final String EXPOSED =
            "x-amzn-RequestId,x-amzn-ErrorType,x-amz-request-id,x-amz-id-2,x-amzn-ErrorMessage,Date";
    private static final Pattern WITHOUT_DNS =
            Pattern.compile("https?://(?:localhost|[0-9.]+|\\[[0-9a-f:]+])(?::[0-9]{1,5})?");
    private static final Pattern LOOPBACK =
            Pattern.compile("https?://(?:localhost|127(?:\\.[0-9]{1,3}){3}|\\[::1])(?::[0-9]{1,5})?");

    /** Whether the request comes from a page that may not call. */
    boolean refuse(RequestHeaders request) {
        String origin = request.get(ORIGIN);
        return origin != null && !all && !LOOPBACK.matcher(origin).matches();
    }

    /**
     * Whether a browser asks for a page of another site without naming it, as for an image, a link, or a host name that
     * was rebound to this machine. Browsers vouch for a request only if it goes to loopback or over TLS.
     */
    public boolean refuseUnnamed(RequestHeaders request) {
        // Node.js's fetch sends a browser's headers too, but a mode without a site.
        boolean browser = request.contains("sec-fetch-site")
                || (request.contains("accept-language") && !request.contains("sec-fetch-mode"));
        return !all
                && request.method() == HttpMethod.GET
                && !request.contains(ORIGIN)
                && browser
                && request.get("sec-fetch-site", "cross-site").equals("cross-site");
    }

    /** Whether a request for the console's API has an origin that may be another site's. */
    boolean refuseUnlessOwn(RequestHeaders request) {
        String origin = request.get(ORIGIN);
        return !all
                && origin != null
                && !(origin.endsWith("://" + request.authority())
                        && WITHOUT_DNS.matcher(origin).matches());
    }

    /** Adds the CORS headers that let a page read the response. */
    static void allow(RequestHeaders request, ResponseHeadersBuilder response) {
        if (request.contains(ORIGIN)) {
            response.set("access-control-allow-origin", "*").set("access-control-expose-headers", EXPOSED);
        }
    }
}
