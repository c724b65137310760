package io.sluice.client;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountServiceGrpc;
import io.sluice.api.v1.AccountUsage;
import io.sluice.api.v1.DescribeAccountResponse;
import io.sluice.api.v1.ListAccountsRequest;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.api.v1.ListLargestResourcesRequest;
import io.sluice.api.v1.ListLargestResourcesResponse;
import io.sluice.api.v1.SetQuotaRequest;

/** What accounts store, and their quotas, in the messages of {@code AccountService}. Thread-safe. */
public final class AccountClient {
    /** In place of an account's id: the quota of all accounts, as far as they have no values of their own. */
    public static final String DEFAULT = "default";

    private final ServiceClient services;

    AccountClient(ServiceClient services) {
        this.services = services;
    }

    /** Replaces the whole quota of an account, or of {@link #DEFAULT}. */
    public void setQuota(String account, AccountQuota quota) {
        var request = SetQuotaRequest.newBuilder().setAccount(account).setQuota(quota);
        services.call(AccountServiceGrpc.getSetQuotaMethod(), request.build());
    }

    /** The values that were set for an account itself, or for {@link #DEFAULT}. */
    public AccountQuota quota(String account) {
        return account.equals(DEFAULT)
                ? page(ListAccountsRequest.newBuilder()).getDefaultQuota()
                : usage(account).getQuota();
    }

    /** @param account twelve digits */
    public AccountUsage usage(String account) {
        if (account.isEmpty()) {
            throw new IllegalArgumentException("the account is empty");
        }
        return page(ListAccountsRequest.newBuilder().setAccount(account)).getAccounts(0);
    }

    /** What the caller's own account uses, beside its quota. Needs no permission. */
    public DescribeAccountResponse own() {
        return services.call(AccountServiceGrpc.getDescribeAccountMethod());
    }

    /** All accounts that have resources or a quota, as one page. */
    public ListAccountsResponse list() {
        ListAccountsResponse.Builder all = ListAccountsResponse.newBuilder();
        Pages.all(
                        token -> page(ListAccountsRequest.newBuilder().setNextToken(token)),
                        ListAccountsResponse::getNextToken)
                .forEachOrdered(page -> all.addAllAccounts(page.getAccountsList())
                        .setDefaultQuota(page.getDefaultQuota())
                        .setEffectiveDefaultQuota(
                                page.hasEffectiveDefaultQuota()
                                        ? page.getEffectiveDefaultQuota()
                                        : page.getDefaultQuota())
                        .setIncomplete(all.getIncomplete() || page.getIncomplete()));
        return all.build();
    }

    /**
     * The resources that store the most bytes.
     *
     * @param account twelve digits; empty for all accounts
     * @param limit 1 to 500
     */
    public ListLargestResourcesResponse largest(String account, int limit) {
        var request =
                ListLargestResourcesRequest.newBuilder().setAccount(account).setLimit(limit);
        return services.call(AccountServiceGrpc.getListLargestResourcesMethod(), request.build());
    }

    private ListAccountsResponse page(ListAccountsRequest.Builder request) {
        return services.call(AccountServiceGrpc.getListAccountsMethod(), request.build());
    }
}
