package io.sluice.node.edge.topic;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.CheckIfPhoneNumberIsOptedOutRequest;
import io.sluice.api.v1.CheckIfPhoneNumberIsOptedOutResponse;
import io.sluice.api.v1.CreateSMSSandboxPhoneNumberRequest;
import io.sluice.api.v1.CreateSMSSandboxPhoneNumberResponse;
import io.sluice.api.v1.DeleteSMSSandboxPhoneNumberRequest;
import io.sluice.api.v1.DeleteSMSSandboxPhoneNumberResponse;
import io.sluice.api.v1.GetSMSAttributesRequest;
import io.sluice.api.v1.GetSMSAttributesResponse;
import io.sluice.api.v1.GetSMSSandboxAccountStatusRequest;
import io.sluice.api.v1.GetSMSSandboxAccountStatusResponse;
import io.sluice.api.v1.ListOriginationNumbersRequest;
import io.sluice.api.v1.ListOriginationNumbersResponse;
import io.sluice.api.v1.ListPhoneNumbersOptedOutRequest;
import io.sluice.api.v1.ListPhoneNumbersOptedOutResponse;
import io.sluice.api.v1.ListSMSSandboxPhoneNumbersRequest;
import io.sluice.api.v1.ListSMSSandboxPhoneNumbersResponse;
import io.sluice.api.v1.OptInPhoneNumberRequest;
import io.sluice.api.v1.OptInPhoneNumberResponse;
import io.sluice.api.v1.SetSMSAttributesRequest;
import io.sluice.api.v1.SetSMSAttributesResponse;
import io.sluice.api.v1.VerifySMSSandboxPhoneNumberRequest;
import io.sluice.api.v1.VerifySMSSandboxPhoneNumberResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.record.v1.PayloadRecord;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * An account's SMS settings, opted-out numbers and verified numbers. No account is in a sandbox, so verifying restricts
 * nothing.
 */
record SmsOperations(TopicRouting routing, DirectMessages direct, String sender) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String CODE = "Code";
    private static final String STATUS = "Status";
    private static final int SENDERS_PAGE_MAX = 30;

    /** The settings, and the values that each takes. */
    private static final Map<String, String> SETTINGS = Map.of(
            "MonthlySpendLimit",
            "\\d{1,9}(\\.\\d\\d?)?",
            "DeliveryStatusIAMRole",
            "[!-~]{1,2048}",
            "DeliveryStatusSuccessSamplingRate",
            "100|\\d\\d?",
            PhoneNumbers.SENDER_ID,
            Sms.SENDER,
            "DefaultSMSType",
            "Promotional|Transactional",
            "UsageReportS3Bucket",
            "[a-z0-9.-]{3,63}");

    CompletableFuture<GetSMSAttributesResponse> get(ApiCall call, GetSMSAttributesRequest request) {
        request.getAttributesList()
                .forEach(name -> require(SETTINGS.containsKey(name), "Unknown attribute requested: " + name));
        return read(call, PhoneNumbers.SETTINGS).thenApply(entry -> {
            Map<String, String> shown = new TreeMap<>(entry.attributes());
            shown.putIfAbsent("MonthlySpendLimit", "1");
            if (request.getAttributesCount() > 0) {
                shown.keySet().retainAll(request.getAttributesList());
            }
            return GetSMSAttributesResponse.newBuilder().putAllAttributes(shown).build();
        });
    }

    CompletableFuture<SetSMSAttributesResponse> set(ApiCall call, SetSMSAttributesRequest request) {
        request.getAttributesMap().forEach((name, value) -> {
            require(SETTINGS.containsKey(name), name + " is not a valid attribute");
            require(value.isEmpty() || value.matches(SETTINGS.getOrDefault(name, "")), name + " is invalid");
        });
        return update(
                        call,
                        PhoneNumbers.SETTINGS,
                        entry -> new AccountEntry(
                                entry.key(),
                                NamedValues.withoutEmpty(
                                        entry.with(request.getAttributesMap()).attributes())))
                .thenApply(done -> SetSMSAttributesResponse.getDefaultInstance());
    }

    CompletableFuture<CheckIfPhoneNumberIsOptedOutResponse> isOptedOut(
            ApiCall call, CheckIfPhoneNumberIsOptedOutRequest request) {
        String number = PhoneNumbers.normalized(request.getPhoneNumber());
        TopicErrors.require(PhoneNumbers.isValid(number), "PhoneNumber Reason: input incorrectly formatted");
        return read(call, PhoneNumbers.OPTED_OUT + number)
                .thenApply(entry -> CheckIfPhoneNumberIsOptedOutResponse.newBuilder()
                        .setIsOptedOut(entry.exists())
                        .build());
    }

    CompletableFuture<ListPhoneNumbersOptedOutResponse> listOptedOut(
            ApiCall call, ListPhoneNumbersOptedOutRequest request) {
        return list(call, PhoneNumbers.OPTED_OUT, request.getNextToken(), TopicRouting.PAGE_MAX)
                .thenApply(page -> ListPhoneNumbersOptedOutResponse.newBuilder()
                        .addAllPhoneNumbers(page.entries().stream()
                                .map(SmsOperations::number)
                                .toList())
                        .setNextToken(Account.nextToken(page))
                        .build());
    }

    CompletableFuture<OptInPhoneNumberResponse> optIn(ApiCall call, OptInPhoneNumberRequest request) {
        return update(
                        call,
                        PhoneNumbers.OPTED_OUT + PhoneNumbers.checked(request.getPhoneNumber()),
                        entry -> AccountEntry.absent(entry.key()))
                .thenApply(done -> OptInPhoneNumberResponse.getDefaultInstance());
    }

    CompletableFuture<CreateSMSSandboxPhoneNumberResponse> addNumber(
            ApiCall call, CreateSMSSandboxPhoneNumberRequest request) {
        String number = PhoneNumbers.checked(request.getPhoneNumber());
        String code = Integer.toString(RANDOM.nextInt(100_000, 1_000_000));
        PayloadRecord text = PayloadRecord.newBuilder()
                .setBody(ByteString.copyFromUtf8("Your verification code is " + code))
                .build();
        return update(call, PhoneNumbers.VERIFIED + number, entry -> entry.with(Map.of(CODE, code, STATUS, "Pending")))
                .thenCompose(stored -> direct.text(call, "", number, text))
                .thenApply(sent -> CreateSMSSandboxPhoneNumberResponse.getDefaultInstance());
    }

    CompletableFuture<VerifySMSSandboxPhoneNumberResponse> verifyNumber(
            ApiCall call, VerifySMSSandboxPhoneNumberRequest request) {
        return updateKnown(call, request.getPhoneNumber(), entry -> {
                    if (!entry.attribute(CODE).equals(request.getOneTimePassword())) {
                        throw new ApiFailure(ErrorShape.VERIFICATION, "The one-time password is wrong");
                    }
                    return entry.with(Map.of(STATUS, "Verified"));
                })
                .thenApply(done -> VerifySMSSandboxPhoneNumberResponse.getDefaultInstance());
    }

    CompletableFuture<DeleteSMSSandboxPhoneNumberResponse> deleteNumber(
            ApiCall call, DeleteSMSSandboxPhoneNumberRequest request) {
        return updateKnown(call, request.getPhoneNumber(), entry -> AccountEntry.absent(entry.key()))
                .thenApply(done -> DeleteSMSSandboxPhoneNumberResponse.getDefaultInstance());
    }

    CompletableFuture<ListSMSSandboxPhoneNumbersResponse> listNumbers(
            ApiCall call, ListSMSSandboxPhoneNumbersRequest request) {
        return list(
                        call,
                        PhoneNumbers.VERIFIED,
                        request.getNextToken(),
                        pageSize(request.hasMaxResults(), request.getMaxResults(), TopicRouting.PAGE_MAX))
                .thenApply(page -> {
                    var response =
                            ListSMSSandboxPhoneNumbersResponse.newBuilder().setNextToken(Account.nextToken(page));
                    page.entries()
                            .forEach(entry -> response.addPhoneNumbersBuilder()
                                    .setPhoneNumber(number(entry))
                                    .setStatus(entry.attribute(STATUS)));
                    return response.build();
                });
    }

    CompletableFuture<GetSMSSandboxAccountStatusResponse> sandboxStatus(
            ApiCall call, GetSMSSandboxAccountStatusRequest request) {
        return routing.account(call, "*").thenApply(account -> GetSMSSandboxAccountStatusResponse.getDefaultInstance());
    }

    CompletableFuture<ListOriginationNumbersResponse> listSenders(ApiCall call, ListOriginationNumbersRequest request) {
        pageSize(request.hasMaxResults(), request.getMaxResults(), SENDERS_PAGE_MAX);
        TopicErrors.require(request.getNextToken().isEmpty(), "NextToken");
        var response = ListOriginationNumbersResponse.newBuilder();
        if (PhoneNumbers.isValid(sender)) {
            response.addPhoneNumbersBuilder()
                    .setPhoneNumber(sender)
                    .setStatus("Active")
                    .addNumberCapabilities("SMS");
        }
        return routing.account(call, "*").thenApply(account -> response.build());
    }

    private CompletableFuture<?> updateKnown(ApiCall call, String number, UnaryOperator<AccountEntry> edit) {
        return update(call, PhoneNumbers.VERIFIED + PhoneNumbers.checked(number), entry -> {
            if (!entry.exists()) {
                throw new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, "The phone number was not added");
            }
            return edit.apply(entry);
        });
    }

    private CompletableFuture<?> update(ApiCall call, String key, UnaryOperator<AccountEntry> edit) {
        return routing.account(call, "*").thenCompose(account -> account.update(key, edit));
    }

    private CompletableFuture<AccountEntry> read(ApiCall call, String key) {
        return routing.account(call, "*")
                .thenCompose(account -> account.read(key))
                .thenApply(read -> read.get(0));
    }

    private CompletableFuture<TopicReply.Entries> list(ApiCall call, String prefix, String token, int countMax) {
        return routing.account(call, "*")
                .thenCompose(account -> account.list(prefix, TopicRouting.position(token), countMax));
    }

    private static int pageSize(boolean given, int size, int max) {
        TopicErrors.require(!given || (size >= 1 && size <= max), "MaxResults Reason: must be between 1 and " + max);
        return given ? size : max;
    }

    private static String number(AccountEntry entry) {
        return entry.key().substring(entry.key().indexOf('+'));
    }

    private static void require(boolean condition, String text) {
        if (!condition) {
            throw new ApiFailure(ErrorShape.INVALID_PARAMETER, text);
        }
    }
}
