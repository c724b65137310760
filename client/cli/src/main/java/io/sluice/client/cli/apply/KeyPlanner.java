package io.sluice.client.cli.apply;

import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.client.AccessCredentials;
import io.sluice.client.cli.admin.KeyCommands;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans the section {@code keys}. The secret of a key that exists cannot be compared. */
record KeyPlanner(Plan plan, Secrets secrets) {

    void addAll(YamlValue section) {
        List<AccessKeyInfo> existing = section.members().isEmpty() ? List.of() : KeyCommands.list(plan.client());
        Set<String> ids = new HashSet<>();
        for (YamlValue key : section.members()) {
            key.allowOnly("id", "secret", "secretFile", "account", "allow", "on");
            YamlValue id = key.member("id");
            id.require(ids.add(secrets.expanded(id)), "another key has it too");
            add(
                    key,
                    existing.stream()
                            .filter(one -> one.getKeyId().equals(secrets.expanded(id)))
                            .findFirst());
        }
    }

    private void add(YamlValue key, Optional<AccessKeyInfo> existing) {
        String account = key.member("account").ifGiven(YamlValue::text).orElse("");
        List<String> actions = patterns(key.member("allow"), "sqs:*");
        List<String> resources = patterns(key.member("on"), "*");
        AccessCredentials credentials =
                key.blame(() -> new AccessCredentials(secrets.expanded(key.member("id")), secrets.read(key)));
        var request = CreateAccessKeyRequest.newBuilder()
                .setAccount(account)
                .setName(key.name())
                .addAllActions(actions)
                .addAllResources(resources)
                .setKeyId(credentials.keyId())
                .setSecret(credentials.secret())
                .build();
        key.blame(() -> plan.client().definitions().checkAccessKey(request));
        existing.ifPresentOrElse(
                old -> key.require(
                        old.getName().equals(key.name())
                                && old.getActionsList().equals(actions)
                                && old.getResourcesList().equals(resources)
                                && (account.isEmpty() || old.getAccount().equals(account)),
                        "a key with this id and other settings exists; delete it first"),
                () -> plan.add(
                        key,
                        "create key " + key.name(),
                        () -> plan.client().services().call(AdminServiceGrpc.getCreateAccessKeyMethod(), request)));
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
}
