package io.sluice.node.leader.quota;

import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.ResourceUsage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the cluster stored at one moment.
 *
 * @param largest the largest resources first
 * @param hasAllResources whether those are all that are not empty
 * @param byAccount the sums of each account that stores something
 * @param complete whether every tablet has answered
 * @param settled false while a silent tablet may hide bytes, for a minute at most
 * @param furtherPages the queries that it took beyond one for each tablet
 */
record Usage(
        List<ResourceUsage> largest,
        boolean hasAllResources,
        SortedMap<String, ResourceSize> byAccount,
        boolean complete,
        boolean settled,
        int furtherPages) {

    /**
     * Adds sizes to a page of the catalog's accounts. Accounts that store something but have no row there are added
     * too, as far as the page reaches.
     */
    List<AccountUsage> accounts(List<AccountUsage> page, String from, int countMax) {
        SortedMap<String, AccountUsage> accounts = new TreeMap<>();
        page.forEach(one -> accounts.put(one.account().id(), one));
        byAccount.tailMap(from).keySet().stream()
                .limit(countMax)
                .forEach(id -> accounts.putIfAbsent(id, AccountUsage.unused(id)));
        return accounts.values().stream()
                .limit(countMax)
                .map(one -> one.withSize(byAccount.getOrDefault(one.account().id(), ResourceSize.EMPTY)))
                .toList();
    }
}
