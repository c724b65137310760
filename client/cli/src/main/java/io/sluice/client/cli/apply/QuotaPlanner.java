package io.sluice.client.cli.apply;

import io.sluice.api.v1.AccountQuota;
import io.sluice.client.AccountClient;
import io.sluice.client.cli.account.QuotaSetting;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the section {@code accounts}. A value that the file does not name stays. */
record QuotaPlanner(Plan plan, AccountClient accounts) {
    void add(YamlValue account) {
        String owner = account.blame(() -> QuotaSetting.account(account.name()));
        account.allowOnly(
                Stream.of(QuotaSetting.values()).map(QuotaSetting::key).toArray(String[]::new));
        Map<QuotaSetting, OptionalLong> differing = new EnumMap<>(QuotaSetting.class);
        for (QuotaSetting setting : QuotaSetting.values()) {
            account.member(setting.key())
                    .ifGiven(value -> value.blame(() -> setting.parse(value.text())))
                    .ifPresent(value -> differing.put(setting, value));
        }
        AccountQuota current = account.blame(() -> accounts.quota(owner));
        String unnamed = keys(Stream.of(QuotaSetting.values())
                .filter(setting -> setting.in(current).isPresent() && !differing.containsKey(setting)));
        if (!unnamed.isEmpty()) {
            plan.warn(account, "keeps its " + unnamed + ", which the file does not name");
        }
        differing.entrySet().removeIf(given -> given.getKey().in(current).equals(given.getValue()));
        if (!differing.isEmpty()) {
            plan.add(
                    account,
                    "change quota " + owner + ": " + keys(differing.keySet().stream()),
                    () -> accounts.setQuota(owner, QuotaSetting.changed(current, differing)));
        }
    }

    private static String keys(Stream<QuotaSetting> settings) {
        return settings.map(QuotaSetting::key).collect(Collectors.joining(", "));
    }
}
