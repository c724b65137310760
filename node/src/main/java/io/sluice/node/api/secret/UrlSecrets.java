package io.sluice.node.api.secret;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an HTTP URL that may be a secret: its password, a user without a password, and every value of its query.
 * Any other text has none.
 */
public final class UrlSecrets {
    public static final String MASK = "****";

    private static final Pattern PASSWORD = Pattern.compile("^(https?://[^/?#:@]*):[^/?#]*@");
    private static final Pattern URL =
            Pattern.compile("(https?://)(?:([^/?#:@]*:)?([^/?#]*)@)?([^?#]*)(?:\\?([^#]*))?(.*)", Pattern.DOTALL);

    /** A parameter with a value, or else a bare token, which may end with the padding of base64. */
    private static final Pattern PARAMETER = Pattern.compile("(?:([^&=]*=)(?=[^&=]))?([^&]+)");

    /** A name that has no value. A longer one is taken for a token. */
    private static final Pattern EMPTY_PARAMETER = Pattern.compile("[^=]{1,15}=");

    private UrlSecrets() {}

    public static String masked(String url) {
        return replace(url, secret -> MASK);
    }

    /** As AWS shows a URL. */
    public static String withoutPassword(String url) {
        return PASSWORD.matcher(url).replaceFirst("$1:" + MASK + "@");
    }

    /** As they are written in the URL. */
    public static List<String> of(String url) {
        List<String> secrets = new ArrayList<>();
        var unused = replace(url, secret -> {
            secrets.add(secret);
            return secret;
        });
        return secrets;
    }

    /** Whether it was copied from a listing, and so would never work. */
    public static boolean hasMask(String url) {
        return of(url).contains(MASK);
    }

    private static String replace(String url, UnaryOperator<String> change) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            return url;
        }
        StringBuilder changed = new StringBuilder(parts.group(1));
        if (parts.group(3) != null) {
            // Some services take a token as the user, with an empty password.
            boolean userIsSecret = parts.group(2) != null && parts.group(3).isEmpty();
            changed.append(
                            userIsSecret
                                    ? change.apply(parts.group(2).replace(":", "")) + ":"
                                    : orEmpty(parts, 2) + change.apply(parts.group(3)))
                    .append('@');
        }
        changed.append(parts.group(4));
        if (parts.group(5) != null) {
            changed.append('?').append(replaceInQuery(parts.group(5), change));
        }
        return changed.append(parts.group(6)).toString();
    }

    private static String replaceInQuery(String query, UnaryOperator<String> change) {
        return PARAMETER
                .matcher(query)
                .replaceAll(one -> Matcher.quoteReplacement(
                        EMPTY_PARAMETER.matcher(one.group()).matches()
                                ? one.group()
                                : orEmpty(one, 1) + change.apply(one.group(2))));
    }

    private static String orEmpty(MatchResult match, int group) {
        return Objects.requireNonNullElse(match.group(group), "");
    }
}
