package io.sluice.client.cli.account;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountUsage;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.client.AccountClient;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shows accounts beside their quotas, as text and as JSON. A listing without a default is that of one team. */
record AccountsView(ListAccountsResponse listed) {
    private static final List<String> HEAD = List.of(
            "ACCOUNT",
            "SIZE",
            "QUOTA",
            "RESOURCES",
            "QUOTA",
            "LONG POLLS",
            "QUEUE BYTES",
            "QUEUE MESSAGES",
            "PIPES",
            "SHARDS",
            "DEDICATED");

    String text() {
        List<List<String>> rows = new ArrayList<>();
        listed.getAccountsList().forEach(account -> rows.add(row(account)));
        if (listed.hasDefaultQuota()) {
            rows.add(defaultRow(listed.getEffectiveDefaultQuota()));
        }
        StringBuilder notes = new StringBuilder();
        for (AccountUsage account : listed.getAccountsList()) {
            if (account.getOverQuota()) {
                notes.append("\n%1$s is over its quota, so its writes are refused; see: sluice largest --account %1$s"
                        .formatted(account.getAccount()));
            }
        }
        notes.append(UsageText.withoutSize(listed.getAccountsList().stream()
                .mapToLong(AccountUsage::getMessagesWithoutSize)
                .sum()));
        if (listed.getIncomplete()) {
            notes.append("\nincomplete: a tablet did not answer, so sizes may be too low or old");
        }
        return Output.table(HEAD, rows) + (notes.isEmpty() ? "" : "\n" + notes);
    }

    private static List<String> row(AccountUsage account) {
        AccountQuota quota = account.getEffectiveQuota();
        return List.of(
                account.getAccount(),
                UsageText.size(account.getBytes(), account.getMessagesWithoutSize()),
                limit(QuotaSetting.BYTES, quota) + UsageText.share(account.getBytes(), quota.getBytes()),
                Long.toString(account.getResources()),
                limit(QuotaSetting.RESOURCES, quota) + UsageText.share(account.getResources(), quota.getResources()),
                limit(QuotaSetting.LONG_POLLS, quota),
                limit(QuotaSetting.QUEUE_BYTES, quota),
                limit(QuotaSetting.QUEUE_MESSAGES, quota),
                used(account.getPipes(), QuotaSetting.PIPES, quota),
                used(account.getShards(), QuotaSetting.SHARDS, quota),
                used(account.getDedicatedTablets(), QuotaSetting.DEDICATED_TABLETS, quota));
    }

    private static String used(long count, QuotaSetting setting, AccountQuota quota) {
        return count + (setting.in(quota).isPresent() ? " of " + limit(setting, quota) : "");
    }

    private static List<String> defaultRow(AccountQuota quota) {
        return List.of(
                AccountClient.DEFAULT,
                "-",
                limit(QuotaSetting.BYTES, quota),
                "-",
                limit(QuotaSetting.RESOURCES, quota),
                limit(QuotaSetting.LONG_POLLS, quota),
                limit(QuotaSetting.QUEUE_BYTES, quota),
                limit(QuotaSetting.QUEUE_MESSAGES, quota),
                limit(QuotaSetting.PIPES, quota),
                limit(QuotaSetting.SHARDS, quota),
                limit(QuotaSetting.DEDICATED_TABLETS, quota));
    }

    private static String limit(QuotaSetting setting, AccountQuota quota) {
        long limit = setting.in(quota).orElse(setting.unlimited());
        return limit == setting.unlimited() ? QuotaSetting.NONE : setting.shown(limit);
    }

    Map<String, Object> object() {
        return Fields.of(
                "accounts",
                listed.getAccountsList().stream().map(AccountsView::object).toList(),
                "default_quota",
                object(listed.getDefaultQuota()),
                "incomplete",
                listed.getIncomplete());
    }

    private static Map<String, Object> object(AccountUsage account) {
        Map<String, Object> object = Fields.of("account", account.getAccount(), "bytes", account.getBytes());
        object.put("messages_without_size", account.getMessagesWithoutSize());
        object.put("resources", account.getResources());
        object.put("pipes", account.getPipes());
        object.put("shards", account.getShards());
        object.put("dedicated_tablets", account.getDedicatedTablets());
        object.put("over_quota", account.getOverQuota());
        object.put("quota", object(account.getQuota()));
        object.put("effective_quota", object(account.getEffectiveQuota()));
        return object;
    }

    /** Has only the values that are set, as the API has them. */
    static Map<String, Object> object(AccountQuota quota) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (QuotaSetting setting : QuotaSetting.values()) {
            setting.in(quota).ifPresent(value -> object.put(setting.fieldName(), value));
        }
        return object;
    }
}
