package io.sluice.node.edge.topic;

import io.sluice.api.v1.CreatePlatformApplicationRequest;
import io.sluice.api.v1.CreatePlatformApplicationResponse;
import io.sluice.api.v1.DeletePlatformApplicationRequest;
import io.sluice.api.v1.DeletePlatformApplicationResponse;
import io.sluice.api.v1.GetPlatformApplicationAttributesRequest;
import io.sluice.api.v1.GetPlatformApplicationAttributesResponse;
import io.sluice.api.v1.ListPlatformApplicationsRequest;
import io.sluice.api.v1.ListPlatformApplicationsResponse;
import io.sluice.api.v1.SetPlatformApplicationAttributesRequest;
import io.sluice.api.v1.SetPlatformApplicationAttributesResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.PlatformCredentials;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.PlatformAttributes;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.topic.AccountEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The operations on platform applications. */
record ApplicationOperations(TopicRouting routing, PlatformCredentials credentials, EndpointRules providers) {
    private static final String PLATFORMS = "ADM|BAIDU|GCM|MPNS|WNS|(APNS|APNS_VOIP|MACOS)(_SANDBOX)?";

    CompletableFuture<CreatePlatformApplicationResponse> create(
            ApiCall call, CreatePlatformApplicationRequest request) {
        String name = request.getName();
        String platform = request.getPlatform().equals("FCM") ? "GCM" : request.getPlatform();
        TopicErrors.require(!name.isEmpty(), name + " Reason: cannot be empty");
        TopicErrors.require(
                name.length() <= TopicArns.NAME_CHARS_MAX, name + " Reason: must be at most 256 characters long");
        TopicErrors.require(
                name.matches("[\\w.-]+"),
                name + " Reason: must contain only characters 'a'-'z', 'A'-'Z', '0'-'9', '_', '-', and '.'");
        TopicErrors.require(platform.matches(PLATFORMS), "Platform Reason: " + platform + " is not supported");
        PlatformArn application = new PlatformArn(platform, name, "");
        return update(
                        call,
                        application,
                        request.getAttributesMap(),
                        entry -> entry.with(Map.of(PlatformArn.ENABLED, "true")))
                .thenApply(done -> CreatePlatformApplicationResponse.newBuilder()
                        .setPlatformApplicationArn(PlatformArn.arn(routing.arns(), call, application.key()))
                        .build());
    }

    CompletableFuture<SetPlatformApplicationAttributesResponse> set(
            ApiCall call, SetPlatformApplicationAttributesRequest request) {
        return update(
                        call,
                        parse(call, request.getPlatformApplicationArn()),
                        request.getAttributesMap(),
                        PlatformArn::existing)
                .thenApply(done -> SetPlatformApplicationAttributesResponse.getDefaultInstance());
    }

    CompletableFuture<GetPlatformApplicationAttributesResponse> get(
            ApiCall call, GetPlatformApplicationAttributesRequest request) {
        String key = parse(call, request.getPlatformApplicationArn()).key();
        return routing.account(call, key)
                .thenCompose(account -> account.read(key))
                .thenApply(read -> GetPlatformApplicationAttributesResponse.newBuilder()
                        .putAllAttributes(PlatformCredentials.shown(PlatformArn.existing(read.get(0))))
                        .build());
    }

    CompletableFuture<DeletePlatformApplicationResponse> delete(
            ApiCall call, DeletePlatformApplicationRequest request) {
        PlatformArn application = parse(call, request.getPlatformApplicationArn());
        Account.Change change = new Account.Change(
                List.of(),
                List.of(AccountEntry.absent(application.key())),
                List.of(application.devices(), application.tokens()));
        return routing.account(call, application.key())
                .thenCompose(account -> account.change(() -> CompletableFuture.completedFuture(change)))
                .thenApply(done -> DeletePlatformApplicationResponse.getDefaultInstance());
    }

    CompletableFuture<ListPlatformApplicationsResponse> list(ApiCall call, ListPlatformApplicationsRequest request) {
        return routing.account(call, "*")
                .thenCompose(account ->
                        account.list("app/", TopicRouting.position(request.getNextToken()), TopicRouting.PAGE_MAX))
                .thenApply(page -> {
                    var response = ListPlatformApplicationsResponse.newBuilder().setNextToken(Account.nextToken(page));
                    page.entries()
                            .forEach(entry -> response.addPlatformApplicationsBuilder()
                                    .setPlatformApplicationArn(PlatformArn.arn(routing.arns(), call, entry.key()))
                                    .putAllAttributes(PlatformCredentials.shown(entry)));
                    return response.build();
                });
    }

    private CompletableFuture<?> update(
            ApiCall call, PlatformArn application, Map<String, String> given, UnaryOperator<AccountEntry> before) {
        if (given.isEmpty() && !call.isGrpc()) {
            throw new ApiFailure(
                    ErrorShape.VALIDATION,
                    "1 validation error detected: Value null at 'attributes' failed to satisfy constraint:"
                            + " Member must not be null");
        }
        return routing.account(call, application.key())
                .thenCompose(account -> account.update(
                        application.key(), entry -> before.apply(entry).with(checked(call, application, given))));
    }

    private Map<String, String> checked(ApiCall call, PlatformArn application, Map<String, String> given) {
        Map<String, String> attributes = PlatformAttributes.ofApplication(application.platform(), given);
        Optional<String> problem = Optional.ofNullable(attributes.get(Push.CREDENTIAL))
                .flatMap(credential -> providers.credentialProblem(application.platform(), credential));
        if (problem.isPresent()) {
            throw TopicErrors.invalid("Attributes Reason: " + problem.get());
        }
        return credentials.sealed(call.account(), application.key(), attributes);
    }

    private PlatformArn parse(ApiCall call, String arn) {
        return PlatformArn.application(routing.arns(), call, arn);
    }
}
