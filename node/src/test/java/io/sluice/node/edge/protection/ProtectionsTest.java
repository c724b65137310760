package io.sluice.node.edge.protection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.encryption.NodeKeys;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProtectionsTest {
    private static final String ACCOUNT = "111111111111";
    private static final Caller WITH_KEY =
            new Caller(new Identity(ACCOUNT, "shop", "KEY", Scope.EVERYTHING, false), Optional.empty(), true);
    private static final Caller DEVELOPER = Caller.development(ACCOUNT);
    private static final Message NOTHING = SendMessageRequest.getDefaultInstance();

    private final PayloadCipher plain = new PayloadCipher();
    private final Path folder;

    ProtectionsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private PayloadCipher encrypting() throws IOException {
        Path file =
                Files.writeString(folder.resolve("keys"), Base64.getEncoder().encodeToString(new byte[32]));
        NodeKeys keys = new NodeKeys(Optional.of(file), List.of(), folder);
        StatusResponse.Builder status = StatusResponse.newBuilder();
        keys.addTo(status);
        keys.confirm(new EncryptionKeys(1, status.getHeldKeysList()));
        return keys.cipher();
    }

    private static Message message(String type, String text) throws IOException, ReflectiveOperationException {
        return TextFormat.parse(text, Class.forName("io.sluice.api.v1." + type).asSubclass(Message.class));
    }

    private static Message run(PayloadCipher cipher, Caller caller, Message request, Message answer) {
        ApiCall call = new ApiCall(
                0,
                caller,
                Action.GET_CALLER_IDENTITY,
                Optional.empty(),
                true,
                MemoryBudget.ofHeap().open(ACCOUNT));
        return new Protections(cipher)
                .<Message, Message>guard((any, given) -> CompletableFuture.completedFuture(answer))
                .run(call, request)
                .join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            CreateQueueRequest; attributes {key: "KmsMasterKeyId" value: "k"}
            SetQueueAttributesRequest; attributes {key: "SqsManagedSseEnabled" value: "TRUE"}
            CreateTopicRequest; attributes {key: "KmsMasterKeyId" value: "k"}
            SetTopicAttributesRequest; attribute_name: "KmsMasterKeyId" attribute_value: "k"
            CheckDefinitionRequest; queue {attributes {key: "KmsMasterKeyId" value: "k"}}
            StartStreamEncryptionRequest; key_id: "k"
            StartDeliveryStreamEncryptionRequest; delivery_stream_name: "s"
            CreateDeliveryStreamRequest; delivery_stream_encryption_configuration_input {}
            """)
    void encryptionIsRefusedUntilTheClusterEncrypts(String type, String text) throws Exception {
        Message request = message(type, text);

        assertThatThrownBy(() -> run(plain, WITH_KEY, request, NOTHING))
                .hasMessageContaining("sluice encryption activate");
        assertThat(run(encrypting(), WITH_KEY, request, NOTHING)).isSameAs(NOTHING);
        assertThat(run(plain, DEVELOPER, request, NOTHING)).isSameAs(NOTHING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            CreateTopicRequest; data_protection_policy: "{}"
            PutDataProtectionPolicyRequest; data_protection_policy: "{}"
            SetSMSAttributesRequest; attributes {key: "MonthlySpendLimit" value: "5"}
            CreateDeliveryStreamRequest; s3_destination_configuration \
            {encryption_configuration {kms_encryption_config {}}}
            UpdateDestinationRequest; extended_s3_destination_update \
            {encryption_configuration {kms_encryption_config {}}}
            CreateChannelRequest; encryption_configuration {}
            CreateChannelRequest; s3_destination_configuration {storage_configuration {expected_bucket_owner: "2"}}
            CreateTableRequest; sse_specification {enabled: true}
            UpdateTableRequest; sse_specification {enabled: true}
            UpdateContinuousBackupsRequest; point_in_time_recovery_specification {point_in_time_recovery_enabled: true}
            """)
    void whatNoClusterDoesIsRefusedWithKeys(String type, String text) throws Exception {
        Message request = message(type, text);

        assertThatThrownBy(() -> run(encrypting(), WITH_KEY, request, NOTHING))
                .hasMessageContaining("would have no effect");
        assertThat(run(plain, DEVELOPER, request, NOTHING)).isSameAs(NOTHING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            CreateQueueRequest; attributes {key: "SqsManagedSseEnabled" value: "false"}
            SetQueueAttributesRequest; attributes {key: "KmsMasterKeyId" value: ""}
            PutDataProtectionPolicyRequest; data_protection_policy: ""
            ConfirmSubscriptionRequest; authenticate_on_unsubscribe: "true"
            CreateTableRequest; sse_specification {enabled: false}
            UpdateDestinationRequest; s3_destination_update {encryption_configuration {no_encryption_config: "No"}}
            """)
    void whatIsTrueIsTaken(String type, String text) throws Exception {
        assertThat(run(plain, WITH_KEY, message(type, text), NOTHING)).isSameAs(NOTHING);
    }

    @Test
    void aLinkCannotDemandAuthentication() throws Exception {
        Caller anonymous = new Caller(Identity.anonymous(false), Optional.empty(), true);
        Message request = message("ConfirmSubscriptionRequest", "authenticate_on_unsubscribe: 'true'");

        assertThatThrownBy(() -> run(plain, anonymous, request, NOTHING)).hasMessageContaining("not signed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            GetQueueAttributesResponse; attributes {key: "KmsMasterKeyId" value: "k"}; Kms; true
            GetQueueAttributesResponse; attributes {key: "SqsManagedSseEnabled" value: "true"}; true; true
            GetTopicAttributesResponse; attributes {key: "KmsMasterKeyId" value: "k"}; Kms; true
            DescribeStreamResponse; stream_description {encryption_type: "KMS" key_id: "KMS"}; KMS; true
            DescribeStreamSummaryResponse; stream_description_summary {encryption_type: "KMS" key_id: "KMS"}; KMS; true
            PutRecordResponse; encryption_type: "KMS"; KMS; true
            PutRecordsResponse; encryption_type: "KMS"; KMS; true
            PutDeliveryRecordResponse; encrypted: true; true; true
            PutRecordBatchResponse; encrypted: true; true; true
            DescribeDeliveryStreamResponse; delivery_stream_description \
            {delivery_stream_encryption_configuration {status: "ENABLED"}}; ENABLED; true
            DescribeDeliveryStreamResponse; delivery_stream_description {destinations \
            {s3_destination_description {encryption_configuration {kms_encryption_config {}}}}}; kms; false
            ChannelResponse; channel_description {encryption_configuration {key_id: "KMS"}}; KMS; false
            GetDataProtectionPolicyResponse; data_protection_policy: "mask"; mask; false
            GetSMSAttributesResponse; attributes {key: "MonthlySpendLimit" value: "1"}; Limit; false
            DescribeTableResponse; table {sse_description {sse_type: "KMS"}}; KMS; false
            UpdateContinuousBackupsResponse; continuous_backups_description \
            {point_in_time_recovery_description {point_in_time_recovery_status: "ENABLED"}}; ENABLED; false
            """)
    void aStoredClaimIsShownWithKeysOnlyIfItIsTrue(String type, String text, String claim, boolean byEncryption)
            throws Exception {
        Message stored = message(type, text);

        assertThat(run(plain, DEVELOPER, NOTHING, stored).toString()).contains(claim);
        assertThat(run(plain, WITH_KEY, NOTHING, stored).toString()).doesNotContain(claim);
        assertThat(run(encrypting(), WITH_KEY, NOTHING, stored).toString().contains(claim))
                .isEqualTo(byEncryption);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs", "sns", "kinesis", "firehose", "dynamodb", "sts"})
    void allThatACallerCanSetIsClassified(String service) throws IOException {
        JsonNode model = new ObjectMapper()
                .readTree(Resources.toString(
                        Resources.getResource("io/sluice/node/edge/wire/shape/" + service + ".json"),
                        StandardCharsets.UTF_8));
        Set<String> settable = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        model.path("operations").forEach(one -> collect(model.path("shapes"), one.path("input"), seen, settable));
        model.at("/shapes/QueueAttributeName/enum").forEach(name -> settable.add(name.asText()));

        List<String> classified = new ArrayList<>();
        for (String line :
                Resources.readLines(Resources.getResource("contract/settable.txt"), StandardCharsets.UTF_8)) {
            if (line.matches(service + " (works|unsupported|guarded|harmless|required): .*")) {
                classified.addAll(Splitter.on(' ').splitToList(line.substring(line.indexOf(':') + 2)));
            }
        }

        assertThat(classified).as("contract/settable.txt").containsExactlyInAnyOrderElementsOf(settable);
    }

    /** A member refers to its shape by a name, or by a list that begins with the name. */
    private static void collect(JsonNode shapes, JsonNode reference, Set<String> seen, Set<String> members) {
        String name = (reference.isArray() ? reference.path(0) : reference).asText();
        if (seen.add(name)) {
            JsonNode shape = shapes.path(name);
            shape.path("members").forEachEntry((member, inner) -> {
                members.add(member);
                collect(shapes, inner, seen, members);
            });
            collect(shapes, shape.path("element"), seen, members);
            collect(shapes, shape.path("value"), seen, members);
        }
    }
}
