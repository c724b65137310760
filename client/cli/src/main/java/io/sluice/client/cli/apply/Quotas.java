package io.sluice.client.cli.apply;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountUsage;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.client.AccountClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.account.QuotaSetting;
import io.sluice.client.cli.support.QueueLimits;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The quotas of a cluster, as resource files need them. */
record Quotas(ListAccountsResponse listed) {
    static final Quotas NONE = new Quotas(ListAccountsResponse.getDefaultInstance());

    /** @param denied gets the error's code if the key may not list accounts; the result is then empty */
    static Optional<Quotas> read(SluiceClient client, Consumer<String> denied) {
        try {
            return Optional.of(new Quotas(client.accounts().list()));
        } catch (SluiceException.Rejected e) {
            if (!e.code().startsWith("AccessDenied")) {
                throw e;
            }
            denied.accept(e.code());
            return Optional.empty();
        }
    }

    /** The section {@code accounts}. */
    Map<String, Object> section() {
        Map<String, Object> section = new LinkedHashMap<>();
        section.put(AccountClient.DEFAULT, written(listed.getDefaultQuota()));
        listed.getAccountsList().forEach(account -> section.put(account.getAccount(), written(account.getQuota())));
        section.values().removeIf(Map.of()::equals);
        return section;
    }

    /** The attributes that the account's new queues get from its quota; 0 for no limit. */
    Map<String, String> ofNewQueues(String account) {
        AccountQuota quota = listed.getAccountsList().stream()
                .filter(usage -> usage.getAccount().equals(account))
                .map(AccountUsage::getEffectiveQuota)
                .findFirst()
                .orElse(listed.getDefaultQuota());
        return Map.of(
                QueueLimits.BYTES, Long.toString(quota.getQueueBytes()),
                QueueLimits.MESSAGES, Long.toString(quota.getQueueMessages()));
    }

    private static Map<String, Object> written(AccountQuota quota) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (QuotaSetting setting : QuotaSetting.values()) {
            setting.in(quota).ifPresent(value -> values.put(setting.key(), setting.written(value)));
        }
        return values;
    }
}
