package io.sluice.node.edge.out;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Parses the URLs of endpoints and providers. */
public final class Urls {
    private static final int CHARS_MAX = 2048;
    private static final int PORT_MAX = 65_535;

    private Urls() {}

    /** Empty unless the text is an absolute URL in ASCII, with a host and a valid port. */
    public static Optional<URI> parse(String text) {
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.isAbsolute()
                            && url.getHost() != null
                            && url.getPort() != 0
                            && url.getPort() <= PORT_MAX
                            && url.toASCIIString().equals(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    static int httpPort(URI url) {
        return url.getPort() > 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
    }
}
