package io.sluice.node.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What FCM gets for the payloads that SNS's users write. */
final class PushPayloadsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"notification": {"android_channel_id": "orders"}}       | /android/notification/channel_id    | "orders"
            {"notification": {"body_loc_args": "[\\"a\\"]"}}         | /android/notification/body_loc_args | ["a"]
            {"notification": {"badge": "3"}}                         | /apns/payload/aps/badge             | 3
            {"content_available": true}                              | /apns/payload/aps/content-available | 1
            {"dry_run": true}                                        | /validate_only                      | true
            {"fcmV1Message": {"validate_only": true, "message": {}}} | /validate_only                      | true
            """)
    void membersKeepTheirMeaning(String given, String pointer, String expected) {
        assertThat(payload("GCM", given).at(pointer)).hasToString(expected);
    }

    @Test
    void appleTakes4096BytesAndForVoip5120() {
        String json = "{\"a\":\"%s\"}";

        assertThat(PushPayloads.fits("APNS", payload("APNS", json.formatted("x".repeat(4088)))))
                .isTrue();
        assertThat(PushPayloads.fits("APNS", payload("APNS", json.formatted("x".repeat(4089)))))
                .isFalse();
        assertThat(PushPayloads.fits("APNS_VOIP", payload("APNS", json.formatted("x".repeat(5112)))))
                .isTrue();
    }

    private static ObjectNode payload(String platform, String json) {
        return PushPayloads.of(
                        platform,
                        PayloadRecord.newBuilder()
                                .setBody(ByteString.copyFromUtf8(json))
                                .setNotification(NotificationRecord.newBuilder().setStructured(true))
                                .build())
                .orElseThrow();
    }
}
