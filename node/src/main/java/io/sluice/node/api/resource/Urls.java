package io.sluice.node.api.resource;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the URLs of endpoints and providers. */
public final class Urls {
    private static final int CHARS_MAX = 2048;
    private static final int PORT_MAX = 65_535;

    /** {@link URI} finds no host in a name with an underscore, as Compose makes them, or after a user with an @. */
    private static final Pattern AUTHORITY = Pattern.compile("(?:(.*)@)?(\\w[\\w.-]*|\\[[^\\]]+])(?::(\\d{1,5})?)?");

    private Urls() {}

    /** Empty unless the text is an absolute URL in ASCII, with a host and a valid port. */
    public static Optional<URI> parse(String text) {
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.isAbsolute()
                            && hasHost(url)
                            && httpPort(url) != 0
                            && httpPort(url) <= PORT_MAX
                            && url.toASCIIString().equals(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    public static int httpPort(URI url) {
        return port(url).orElse(url.getScheme().equals("https") ? 443 : 80);
    }

    public static String host(URI url) {
        return part(url, 2).orElseThrow();
    }

    public static Optional<Integer> port(URI url) {
        return part(url, 3).map(Integer::valueOf);
    }

    /** The user, perhaps with a colon and a password; decoded. */
    public static Optional<String> userInfo(URI url) {
        return part(url, 1).map(raw -> URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    /** The user and the password as basic authentication sends them. */
    public static Optional<String> basicLogin(URI url) {
        return userInfo(url).map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    public static boolean hasPassword(URI url) {
        return part(url, 1).orElse("").contains(":");
    }

    private static boolean hasHost(URI url) {
        boolean addressAsUser = part(url, 1).orElse("").contains("@");
        return part(url, 2)
                .filter(host -> addressAsUser
                        ? !url.getScheme().startsWith("http")
                        : url.getHost() != null || host.contains("_"))
                .isPresent();
    }

    private static Optional<String> part(URI url, int group) {
        return Optional.ofNullable(url.getRawAuthority())
                .map(AUTHORITY::matcher)
                .filter(Matcher::matches)
                .map(parts -> parts.group(group));
    }
}
