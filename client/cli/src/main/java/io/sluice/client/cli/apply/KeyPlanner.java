package io.sluice.client.cli.apply;

import io.sluice.client.AccessCredentials;
import io.sluice.client.AccessKeyClient;
import io.sluice.client.AccessKeyInfo;
import io.sluice.client.file.SavedText;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plans the section {@code keys}. The secret of a key that exists cannot be compared. */
record KeyPlanner(Plan plan, AccessKeyClient keys, Map<String, String> environment) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    void addAll(YamlValue section) {
        List<AccessKeyInfo> existing = section.members().isEmpty() ? List.of() : keys.list();
        Set<String> ids = new HashSet<>();
        for (YamlValue key : section.members()) {
            key.allowOnly("id", "secret", "secretFile", "account", "allow", "on");
            YamlValue id = key.member("id");
            id.require(ids.add(expanded(id)), "another key has it too");
            add(
                    key,
                    existing.stream()
                            .filter(one -> one.keyId().equals(expanded(id)))
                            .findFirst());
        }
    }

    private void add(YamlValue key, Optional<AccessKeyInfo> existing) {
        String account = key.member("account").ifGiven(YamlValue::text).orElse("");
        List<String> actions = patterns(key.member("allow"), "sqs:*");
        List<String> resources = patterns(key.member("on"), "*");
        AccessCredentials credentials = key.blame(() -> new AccessCredentials(expanded(key.member("id")), secret(key)));
        key.blame(
                () -> plan.client().definitions().checkAccessKey(account, key.name(), actions, resources, credentials));
        existing.ifPresentOrElse(
                old -> key.require(
                        old.name().equals(key.name())
                                && old.actions().equals(actions)
                                && old.resources().equals(resources)
                                && (account.isEmpty() || old.account().equals(account)),
                        "a key with this id and other settings exists; delete it first"),
                () -> plan.add(
                        key,
                        "create key " + key.name(),
                        () -> keys.create(account, key.name(), actions, resources, credentials)));
    }

    private static List<String> patterns(YamlValue given, String usual) {
        return given.isGiven()
                ? given.elements().stream()
                        .map(YamlValue::text)
                        .flatMap(list -> Stream.of(list.split(",", -1)))
                        .map(String::strip)
                        .toList()
                : List.of(usual);
    }

    private String secret(YamlValue key) {
        YamlValue file = key.member("secretFile");
        key.require(file.isGiven() != key.member("secret").isGiven(), "needs either secret or secretFile");
        try {
            return file.isGiven()
                    ? SavedText.read(key.file().resolveSibling(file.text())).strip()
                    : expanded(key.member("secret"));
        } catch (IOException e) {
            throw file.wrong(String.valueOf(e.getMessage()));
        }
    }

    private String expanded(YamlValue value) {
        return VARIABLE.matcher(value.text()).replaceAll(variable -> {
            value.require(variable.group(1).matches("\\w+"), "a variable is written ${NAME}, without a default");
            String text = environment.getOrDefault(variable.group(1), "");
            value.require(!text.isEmpty(), "the variable " + variable.group(1) + " is not set");
            return Matcher.quoteReplacement(text);
        });
    }
}
