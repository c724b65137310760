package io.sluice.client.cli.apply;

import io.sluice.text.SavedText;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the secrets of a file: from {@code secretFile}, or from a value with its variables. */
record Secrets(Map<String, String> environment) {
    /** Begins the variables that an export has in place of secrets. They may be unset where the cluster has those. */
    static final String EXPORTED = "EXPORTED_";

    /** What the cluster lists in place of each secret of a URL. */
    static final String MASK = "****";

    static final String URL_NEEDS_SECRETS =
            "needs its password or token, in its URL or in the variable that stands there";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");
    private static final Pattern EXPORTED_VARIABLE = Pattern.compile("\\$\\{(" + EXPORTED + "\\w+)}");

    /** Whether a resource keeps the secret that it has, because the file only stands for it. */
    boolean isKept(YamlValue secret, boolean resourceExists) {
        Matcher variable =
                EXPORTED_VARIABLE.matcher(secret.ifGiven(YamlValue::text).orElse(""));
        if (!variable.matches()
                || !environment.getOrDefault(variable.group(1), "").isEmpty()) {
            return false;
        }
        secret.require(
                resourceExists,
                "the variable " + variable.group(1) + " is not set; set it to the key that the exported resource had,"
                        + " or remove this line if nothing checks that");
        return true;
    }

    /** Replaces the variables of a URL. One of an export that is not set reads as in the cluster's listings. */
    String inUrl(YamlValue place, String url) {
        return expanded(
                place,
                EXPORTED_VARIABLE
                        .matcher(url)
                        .replaceAll(variable ->
                                environment.getOrDefault(variable.group(1), "").isEmpty() ? MASK : "$0"));
    }

    /** Whether a URL is the one that is listed, as far as its masks let one tell. */
    static boolean fits(String listed, String url) {
        String pattern = Pattern.quote(listed).replace(MASK + "@", "\\E.*\\Q@").replace(MASK, "\\E[^&]*\\Q");
        return url.matches(pattern);
    }

    static boolean isGiven(YamlValue owner) {
        return owner.member("secret").isGiven() || owner.member("secretFile").isGiven();
    }

    String read(YamlValue owner) {
        YamlValue file = owner.member("secretFile");
        owner.require(file.isGiven() != owner.member("secret").isGiven(), "needs either secret or secretFile");
        try {
            return file.isGiven()
                    ? SavedText.read(owner.file().resolveSibling(file.text())).strip()
                    : expanded(owner.member("secret"));
        } catch (IOException e) {
            throw file.wrong(String.valueOf(e.getMessage()));
        }
    }

    String expanded(YamlValue value) {
        return expanded(value, value.text());
    }

    private String expanded(YamlValue value, String written) {
        return VARIABLE.matcher(written).replaceAll(variable -> {
            value.require(variable.group(1).matches("\\w+"), "a variable is written ${NAME}, without a default");
            String text = environment.getOrDefault(variable.group(1), "");
            value.require(!text.isEmpty(), "the variable " + variable.group(1) + " is not set");
            return Matcher.quoteReplacement(text);
        });
    }
}
