package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountServiceGrpc;
import io.sluice.api.v1.DescribeAccountRequest;
import io.sluice.api.v1.DescribeAccountResponse;
import io.sluice.api.v1.ListAccountsRequest;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.api.v1.ListLargestResourcesRequest;
import io.sluice.api.v1.ListLargestResourcesResponse;
import io.sluice.api.v1.SetQuotaRequest;
import io.sluice.api.v1.SetQuotaResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.RequestIdErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.ResourceUsage;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Implements {@code AccountService}. Does not block.
 *
 * @param dedicatedTablets those of an account whose quota has no value for them
 */
public record AccountEndpoint(
        Router router, CallIds ids, LongSupplier clockMillis, int dedicatedTablets, AdminBinder binder)
        implements BindableService {
    private static final int ACCOUNTS_PER_PAGE = 1_000;
    private static final int RESOURCES_BY_DEFAULT = 20;
    private static final int RESOURCES_MAX = 500;
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(AccountServiceGrpc.getServiceDescriptor());
        binder.unary(service, AccountServiceGrpc.getSetQuotaMethod(), this::setQuota);
        binder.unary(service, AccountServiceGrpc.getListAccountsMethod(), this::listAccounts);
        binder.unary(service, AccountServiceGrpc.getListLargestResourcesMethod(), this::listLargest);
        binder.unaryOfOwnAccount(service, AccountServiceGrpc.getDescribeAccountMethod(), this::describeAccount);
        return service.build();
    }

    private CompletableFuture<SetQuotaResponse> setQuota(ApiCall call, SetQuotaRequest request) {
        String account = request.getAccount();
        require(
                account.equals(AccountState.DEFAULT) || ACCOUNT.matcher(account).matches(),
                "account",
                "twelve digits, or default");

        Command set = new CatalogCommand.SetQuota(account, quota(request.getQuota()));
        return ids.of(call, request.getRequestId(), ApiOperation.SET_QUOTA)
                .compose(id -> call.await(
                        router.execute(TabletId.CATALOG, id.only(), set, call.deadlineNanos(), OptionalLong.empty())))
                .thenApply(RequestIdErrors::check)
                .thenApply(done -> SetQuotaResponse.getDefaultInstance());
    }

    private CompletableFuture<ListAccountsResponse> listAccounts(ApiCall call, ListAccountsRequest request) {
        String only = optionalAccount(request.getAccount());
        require(
                request.getNextToken().isEmpty()
                        || ACCOUNT.matcher(request.getNextToken()).matches(),
                "next_token",
                "from the previous response");
        var query = only.isEmpty()
                ? new CatalogQuery.GetUsage("", 0, request.getNextToken(), ACCOUNTS_PER_PAGE + 1)
                : new CatalogQuery.GetUsage("", 0, only, 1);
        return usage(call, query).thenApply(usage -> {
            List<AccountUsage> accounts = only.isEmpty() ? usage.accounts() : List.of(find(usage, only));
            return ListAccountsResponse.newBuilder()
                    .addAllAccounts(accounts.stream()
                            .limit(ACCOUNTS_PER_PAGE)
                            .map(one -> shown(one, usage.defaultQuota()))
                            .toList())
                    .setDefaultQuota(shown(usage.defaultQuota()))
                    .setEffectiveDefaultQuota(
                            shown(Quota.UNSET.orElse(usage.defaultQuota().orDedicatedTablets(dedicatedTablets))))
                    .setNextToken(
                            accounts.size() > ACCOUNTS_PER_PAGE
                                    ? accounts.get(ACCOUNTS_PER_PAGE).account().id()
                                    : "")
                    .setIncomplete(usage.incomplete())
                    .build();
        });
    }

    private CompletableFuture<DescribeAccountResponse> describeAccount(ApiCall call, DescribeAccountRequest request) {
        return usage(call, new CatalogQuery.GetUsage("", 0, call.account(), 1))
                .thenApply(usage -> DescribeAccountResponse.newBuilder()
                        .setAccount(shown(find(usage, call.account()), usage.defaultQuota()))
                        .setIncomplete(usage.incomplete())
                        .build());
    }

    /** A page that was asked to begin with an account that has nothing begins with the next one. */
    private static AccountUsage find(CatalogReply.Usage page, String account) {
        return page.accounts().stream()
                .filter(one -> one.account().id().equals(account))
                .findFirst()
                .orElseGet(() -> AccountUsage.unused(account));
    }

    private CompletableFuture<ListLargestResourcesResponse> listLargest(
            ApiCall call, ListLargestResourcesRequest request) {
        require(request.getLimit() >= 0 && request.getLimit() <= RESOURCES_MAX, "limit", "1 to " + RESOURCES_MAX);
        int limit = request.getLimit() == 0 ? RESOURCES_BY_DEFAULT : request.getLimit();
        return usage(call, new CatalogQuery.GetUsage(optionalAccount(request.getAccount()), limit, "", 0))
                .thenApply(usage -> ListLargestResourcesResponse.newBuilder()
                        .addAllResources(
                                usage.resources().stream().map(this::shown).toList())
                        .setIncomplete(usage.incomplete())
                        .build());
    }

    private CompletableFuture<CatalogReply.Usage> usage(ApiCall call, CatalogQuery.GetUsage query) {

        return call.await(router.query(TabletId.CATALOG, query, call.deadlineNanos()))
                .thenApply(CatalogReply.Usage.class::cast);
    }

    private io.sluice.api.v1.ResourceUsage shown(ResourceUsage resource) {
        ResourceSize size = resource.size();
        return io.sluice.api.v1.ResourceUsage.newBuilder()
                .setKind(resource.name().kind().noun())
                .setAccount(resource.name().account())
                .setName(resource.name().name())
                .setBytes(size.bytes())
                .setMessages(size.messages())
                .setMessagesWithoutSize(size.withoutSize())
                .setAgeMillis(Math.max(0, clockMillis.getAsLong() - size.oldestMillis()))
                .setGrowthBytesPerSecond(resource.growthBytesPerMinute() / 60.0)
                .setMaximumBytes(size.limits().bytes())
                .setMaximumMessages(size.limits().messages())
                .build();
    }

    private io.sluice.api.v1.AccountUsage shown(AccountUsage usage, Quota defaults) {
        AccountState effective = usage.account().withDefaults(defaults.orDedicatedTablets(dedicatedTablets));
        return io.sluice.api.v1.AccountUsage.newBuilder()
                .setAccount(effective.id())
                .setQuota(shown(usage.account().quota()))
                .setEffectiveQuota(shown(effective.quota()))
                .setBytes(usage.bytes())
                .setResources(effective.resources())
                .setOverQuota(effective.isOverQuota())
                .setMessagesWithoutSize(usage.withoutSize())
                .setPipes(usage.pipes())
                .setShards(effective.shards())
                .setDedicatedTablets(usage.dedicatedTablets())
                .build();
    }

    private static AccountQuota shown(Quota quota) {
        AccountQuota.Builder shown = AccountQuota.newBuilder();
        quota.bytes().ifPresent(shown::setBytes);
        quota.resources().ifPresent(shown::setResources);
        quota.longPolls().ifPresent(shown::setLongPolls);
        quota.queueBytes().ifPresent(shown::setQueueBytes);
        quota.queueMessages().ifPresent(shown::setQueueMessages);
        quota.pipes().ifPresent(shown::setPipes);
        quota.shards().ifPresent(shown::setShards);
        quota.dedicatedTablets().ifPresent(shown::setDedicatedTablets);
        return shown.build();
    }

    private static Quota quota(AccountQuota given) {
        return new Quota(
                limit("bytes", given.hasBytes(), given.getBytes()),
                limit("resources", given.hasResources(), given.getResources()),
                limit("long_polls", given.hasLongPolls(), given.getLongPolls()),
                limit("queue_bytes", given.hasQueueBytes(), given.getQueueBytes()),
                limit("queue_messages", given.hasQueueMessages(), given.getQueueMessages()),
                limit("pipes", given.hasPipes(), given.getPipes()),
                limit("shards", given.hasShards(), given.getShards()),
                limit("dedicated_tablets", given.hasDedicatedTablets(), given.getDedicatedTablets()));
    }

    private static OptionalLong limit(String name, boolean given, long value) {
        require(value >= 0 && value <= Limits.QUOTA_MAX, name, "0 to " + Limits.QUOTA_MAX);
        return given ? OptionalLong.of(value) : OptionalLong.empty();
    }

    private static String optionalAccount(String account) {
        require(account.isEmpty() || ACCOUNT.matcher(account).matches(), "account", "twelve digits");
        return account;
    }

    private static void require(boolean condition, String parameter, String expected) {
        if (!condition) {
            throw new ApiFailure(AdminBinder.invalid(
                    "Value for parameter " + parameter + " is invalid. Reason: Must be " + expected + "."));
        }
    }
}
