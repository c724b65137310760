package io.sluice.client.cli.apply;

import io.sluice.client.file.SavedText;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the secret of an access key or a pipe: from {@code secretFile}, or from {@code secret} with its variables. */
record Secrets(Map<String, String> environment) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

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
        return VARIABLE.matcher(value.text()).replaceAll(variable -> {
            value.require(variable.group(1).matches("\\w+"), "a variable is written ${NAME}, without a default");
            String text = environment.getOrDefault(variable.group(1), "");
            value.require(!text.isEmpty(), "the variable " + variable.group(1) + " is not set");
            return Matcher.quoteReplacement(text);
        });
    }
}
