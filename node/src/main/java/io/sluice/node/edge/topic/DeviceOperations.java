package io.sluice.node.edge.topic;

import io.sluice.api.v1.CreatePlatformEndpointRequest;
import io.sluice.api.v1.CreatePlatformEndpointResponse;
import io.sluice.api.v1.DeleteEndpointRequest;
import io.sluice.api.v1.DeleteEndpointResponse;
import io.sluice.api.v1.GetEndpointAttributesRequest;
import io.sluice.api.v1.GetEndpointAttributesResponse;
import io.sluice.api.v1.ListEndpointsByPlatformApplicationRequest;
import io.sluice.api.v1.ListEndpointsByPlatformApplicationResponse;
import io.sluice.api.v1.SetEndpointAttributesRequest;
import io.sluice.api.v1.SetEndpointAttributesResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.PlatformAttributes;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.topic.AccountEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The operations on device endpoints. An index from tokens to endpoints changes together with them. */
record DeviceOperations(TopicRouting routing) {
    private static final String ENDPOINT = "Endpoint";

    CompletableFuture<CreatePlatformEndpointResponse> create(ApiCall call, CreatePlatformEndpointRequest request) {
        PlatformArn application = PlatformArn.application(routing.arns(), call, request.getPlatformApplicationArn());
        Map<String, String> given = new TreeMap<>(request.getAttributesMap());
        given.put(PlatformArn.TOKEN, request.getToken());
        if (!request.getCustomUserData().isEmpty()) {
            given.putIfAbsent(PlatformAttributes.USER_DATA, request.getCustomUserData());
        }
        Map<String, String> attributes = PlatformAttributes.ofDevice(given);
        return routing.account(call, application.key())
                .thenCompose(account ->
                        account.change(() -> planCreation(call, account, application, request.getToken(), attributes)))
                .thenApply(change -> CreatePlatformEndpointResponse.newBuilder()
                        .setEndpointArn(PlatformArn.arn(
                                routing.arns(), call, change.written().get(0).key()))
                        .build());
    }

    private CompletableFuture<Account.Change> planCreation(
            ApiCall call, Account account, PlatformArn application, String token, Map<String, String> attributes) {
        return account.read(application.key(), application.tokenKey(token)).thenCompose(read -> {
            PlatformArn.existing(read.get(0));
            AccountEntry index = read.get(1);
            if (!index.exists()) {
                AccountEntry device = AccountEntry.absent(application.devices() + UUID.randomUUID())
                        .with(Map.of(PlatformArn.ENABLED, "true"))
                        .with(attributes);
                return CompletableFuture.completedFuture(
                        Account.Change.of(read, device, index.with(Map.of(ENDPOINT, device.key()))));
            }
            return account.read(index.attribute(ENDPOINT)).thenApply(found -> {
                AccountEntry device = found.get(0);
                if (!device.with(attributes).equals(device)) {
                    throw taken(call, index);
                }
                return Account.Change.of(found, device);
            });
        });
    }

    CompletableFuture<GetEndpointAttributesResponse> get(ApiCall call, GetEndpointAttributesRequest request) {
        PlatformArn device = parse(call, request.getEndpointArn());
        return routing.account(call, device.application().key())
                .thenCompose(account -> account.read(device.key()))
                .thenApply(read -> GetEndpointAttributesResponse.newBuilder()
                        .putAllAttributes(PlatformArn.existing(read.get(0)).attributes())
                        .build());
    }

    CompletableFuture<SetEndpointAttributesResponse> set(ApiCall call, SetEndpointAttributesRequest request) {
        PlatformArn device = parse(call, request.getEndpointArn());
        Map<String, String> attributes = PlatformAttributes.ofDevice(request.getAttributesMap());
        return change(call, device, attributes.getOrDefault(PlatformArn.TOKEN, ""), read -> {
                    AccountEntry before = PlatformArn.existing(read.get(0));
                    AccountEntry after = before.with(attributes);
                    AccountEntry index = read.get(1);
                    if (before.attribute(PlatformArn.TOKEN).equals(after.attribute(PlatformArn.TOKEN))) {
                        return Account.Change.of(read, after);
                    }
                    if (index.exists()) {
                        throw taken(call, index);
                    }
                    return Account.Change.of(
                            read, after, unindexed(device, before), index.with(Map.of(ENDPOINT, device.key())));
                })
                .thenApply(done -> SetEndpointAttributesResponse.getDefaultInstance());
    }

    CompletableFuture<DeleteEndpointResponse> delete(ApiCall call, DeleteEndpointRequest request) {
        PlatformArn device = parse(call, request.getEndpointArn());
        return change(
                        call,
                        device,
                        "",
                        read -> Account.Change.of(
                                read, AccountEntry.absent(device.key()), unindexed(device, read.get(0))))
                .thenApply(done -> DeleteEndpointResponse.getDefaultInstance());
    }

    CompletableFuture<ListEndpointsByPlatformApplicationResponse> list(
            ApiCall call, ListEndpointsByPlatformApplicationRequest request) {
        PlatformArn application = PlatformArn.application(routing.arns(), call, request.getPlatformApplicationArn());
        String after = TopicRouting.position(request.getNextToken());
        return routing.account(call, application.key())
                .thenCompose(account -> account.read(application.key())
                        .thenAccept(read -> PlatformArn.existing(read.get(0)))
                        .thenCompose(exists -> account.list(application.devices(), after, TopicRouting.PAGE_MAX)))
                .thenApply(page -> {
                    var response = ListEndpointsByPlatformApplicationResponse.newBuilder()
                            .setNextToken(Account.nextToken(page));
                    page.entries()
                            .forEach(entry -> response.addEndpointsBuilder()
                                    .setEndpointArn(PlatformArn.arn(routing.arns(), call, entry.key()))
                                    .putAllAttributes(entry.attributes()));
                    return response.build();
                });
    }

    /** The plan gets the device and the index entry of a token. */
    private CompletableFuture<?> change(
            ApiCall call, PlatformArn device, String token, Function<List<AccountEntry>, Account.Change> plan) {
        return routing.account(call, device.application().key())
                .thenCompose(account -> account.change(
                        () -> account.read(device.key(), device.tokenKey(token)).thenApply(plan)));
    }

    private static AccountEntry unindexed(PlatformArn device, AccountEntry entry) {
        return AccountEntry.absent(device.tokenKey(entry.attribute(PlatformArn.TOKEN)));
    }

    private ApiFailure taken(ApiCall call, AccountEntry index) {
        return TopicErrors.invalid(
                "Token Reason: Endpoint " + PlatformArn.arn(routing.arns(), call, index.attribute(ENDPOINT))
                        + " already exists with the same Token, but different attributes.");
    }

    private PlatformArn parse(ApiCall call, String arn) {
        return PlatformArn.device(routing.arns(), call, arn, "EndpointArn");
    }
}
