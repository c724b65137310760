package io.sluice.node.edge.wire.sign;

import com.linecorp.armeria.common.RequestHeaders;
import io.netty.util.AsciiString;
import io.sluice.node.api.call.ApiError;
import java.util.List;
import java.util.Optional;

/** The canonical request of Signature Version 4: method, path, query, signed headers and the body's digest. */
final class CanonicalRequest {
    private static final String HOST = "host";
    private static final String AMAZON = "x-amz-";

    private CanonicalRequest() {}

    /**
     * Checks which headers are signed; empty if the choice is valid. The host must be signed, or the request could be
     * replayed to another host. All {@code x-amz-} headers must be signed, because they determine what is called, when
     * and by whom.
     */
    static Optional<ApiError> problem(UnverifiedRequest request, SignedRequest signed) {
        if (!signed.signedHeaders().contains(HOST)) {
            return Optional.of(SignatureErrors.invalid(
                    "'Host' or ':authority' must be a 'SignedHeader' in the AWS" + " Authorization."));
        }
        for (AsciiString name : request.headers().names()) {
            String text = name.toString();
            if (text.startsWith(AMAZON) && !signed.signedHeaders().contains(text)) {
                return Optional.of(SignatureErrors.invalid(
                        "'" + text + "' must be a 'SignedHeader' in the AWS" + " Authorization."));
            }
        }
        return Optional.empty();
    }

    /**
     * Creates the canonical request.
     *
     * @param bodyDigest SHA-256 in hex
     */
    static String of(UnverifiedRequest request, SignedRequest signed, String bodyDigest) {
        StringBuilder text = new StringBuilder(512)
                .append(request.headers().method())
                .append('\n')
                .append(CanonicalPath.of(request.path()))
                .append('\n')
                .append(CanonicalQuery.of(request.query()))
                .append('\n');
        for (String name : signed.signedHeaders()) {
            text.append(name).append(':').append(value(request.headers(), name)).append('\n');
        }
        return text.append('\n')
                .append(String.join(";", signed.signedHeaders()))
                .append('\n')
                .append(bodyDigest)
                .toString();
    }

    private static String value(RequestHeaders headers, String name) {
        List<String> values = headers.getAll(name);
        if (name.equals(HOST)) {
            String authority = headers.authority();
            return authority == null ? "" : authority;
        }
        StringBuilder joined = new StringBuilder();
        for (String value : values) {
            if (joined.length() > 0) {
                joined.append(',');
            }
            joined.append(value.strip().replaceAll(" +", " "));
        }
        return joined.toString();
    }
}
