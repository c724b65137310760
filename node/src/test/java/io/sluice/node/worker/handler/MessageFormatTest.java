package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.PipeHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler gets all attributes of a message, or not the message. */
final class MessageFormatTest {
    private static final String FURTHER = "x-sluice-attributes";
    private static final String ENVELOPE = "{\"TopicArn\": \"t\", \"Message\": \"m\"}";

    @Test
    void anOrdinaryAttributeHasItsOwnHeaderOnly() throws Exception {
        assertThat(encode("plain", Map.of("kind", text("order"))).headers())
                .containsEntry("x-aws-sqsd-attr-kind", "order")
                .doesNotContainKey(FURTHER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Müller", "12 €", "😀", " blank ", "a\r\nInjected: b", "\t", "\u007f", "\\ü\""})
    void aValueThatFitsNoHeaderArrivesAsJson(String value) throws Exception {
        assertThat(further(Map.of("a", text(value))).at("/a/stringValue").asText())
                .isEqualTo(value);
    }

    @Test
    void binaryValuesAndAccentedNamesArriveAsJson() throws Exception {
        var binary = MessageAttributeValue.newBuilder()
                .setDataType("Binary.gif")
                .setBinaryValue(ByteString.fromHex("00ff"))
                .build();

        assertThat(further(Map.of("größe", text("7"), "logo", binary))).isEqualTo(JsonObjects.parseValue("""
                        {"größe": {"stringValue": "7", "dataType": "String"},
                         "logo": {"binaryValue": "AP8=", "dataType": "Binary.gif"}}"""));
    }

    @ParameterizedTest
    @CsvSource({"id,ID", "order-id,order_id", "order.id,order-id"})
    void namesThatServersConfuseArriveAsJson(String one, String other) throws Exception {
        JsonNode json = further(Map.of(one, text("1"), other, text("2")));

        assertThat(json.path(one).path("stringValue").asText()).isEqualTo("1");
        assertThat(json.path(other).path("stringValue").asText()).isEqualTo("2");
    }

    @Test
    void aMessageWhoseAttributesExceedTheHeadersFails() throws Exception {
        String longest = "x".repeat((6 << 10) - "x-aws-sqsd-attr-a".length());
        assertThat(encode("plain", Map.of("a", text(longest))).headers()).containsValue(longest);

        for (String value : List.of(longest + "x", "ü".repeat(1_100))) {
            assertThatThrownBy(() -> encode("plain", Map.of("a", text(value))))
                    .isInstanceOf(RequestFormat.UnfitItem.class)
                    .hasMessageContaining("format lambda");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lambda", "lambda-sns"})
    void anEventHasTheAttributesOfTheQueuesMessage(String format) throws Exception {
        String value = "ü".repeat(10_000);
        byte[] event = encode(format, Map.of("größe", text(value))).body();

        assertThat(JsonObjects.parseValue(new String(event, StandardCharsets.UTF_8))
                        .at("/Records/0/messageAttributes/größe/stringValue")
                        .asText())
                .isEqualTo(value);
    }

    private static JsonNode further(Map<String, MessageAttributeValue> attributes) throws Exception {
        Map<String, String> headers = encode("plain", attributes).headers();
        headers.forEach((name, value) -> assertThat(name + value).matches("[ -~]+"));
        return JsonObjects.parseValue(headers.getOrDefault(FURTHER, ""));
    }

    private static RequestFormat.Request encode(String format, Map<String, MessageAttributeValue> attributes)
            throws RequestFormat.UnfitItem {
        var settings = new HandlerSettings(
                new PipeHandler(List.of(), format, "", 0, 0, 0, 0, 0, ""),
                new ResourceName(ResourceKind.QUEUE, "000000000000", "q"));
        Message message = Message.newBuilder()
                .setMessageId("id")
                .setBody(ENVELOPE)
                .putAttributes("ApproximateFirstReceiveTimestamp", "0")
                .putAttributes("ApproximateReceiveCount", "1")
                .putAttributes("SenderId", "sender")
                .putAllMessageAttributes(attributes)
                .build();
        return new MessageFormat("us-east-1", settings).encode(List.of(message));
    }

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }
}
