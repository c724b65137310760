package io.sluice.client.cli.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.sluice.api.v1.AccountQuota;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class QuotaSettingTest {
    @Test
    void everyFieldOfAQuotaHasASetting() {
        assertThat(List.of(QuotaSetting.values()))
                .map(QuotaSetting::fieldName)
                .isEqualTo(AccountQuota.getDescriptor().getFields().stream()
                        .map(field -> field.getName())
                        .toList());
    }

    @Test
    void aChangeSetsLiftsRemovesOrKeepsEachValue() {
        AccountQuota before = AccountQuota.newBuilder()
                .setBytes(1)
                .setResources(2)
                .setLongPolls(3)
                .setQueueBytes(4)
                .build();

        AccountQuota after = QuotaSetting.changed(
                before,
                Map.of(
                        QuotaSetting.BYTES, QuotaSetting.BYTES.parse("2K"),
                        QuotaSetting.RESOURCES, QuotaSetting.RESOURCES.parse("none"),
                        QuotaSetting.LONG_POLLS, QuotaSetting.LONG_POLLS.parse("default")));

        assertThat(AccountsView.object(after)).isEqualTo(Map.of("bytes", 2048L, "resources", 0L, "queue_bytes", 4L));
    }

    @Test
    void anAccountCanBeAllowedNoDedicatedTablet() {
        assertThat(QuotaSetting.DEDICATED_TABLETS.parse("0")).hasValue(0);
        assertThat(QuotaSetting.DEDICATED_TABLETS.parse("none")).hasValue(1_000_000_000_000_000L);
    }

    @ParameterizedTest
    @EnumSource
    void whatIsWrittenReadsBack(QuotaSetting setting) {
        LongStream.of(0, 1, 1024, 1025, 3L << 29, 1_000_000_000_000_000L)
                .forEach(
                        value -> assertThat(setting.parse(setting.written(value).toString()))
                                .hasValue(value));
    }

    @ParameterizedTest
    @CsvSource({
        "BYTES, 0G, the lowest limit is 1", "RESOURCES, 0, the lowest limit is 1", "RESOURCES, 10K, not a whole number",
        "LONG_POLLS, -1, not a whole number", "QUEUE_MESSAGES, 1000000000000001, more than 10^15",
                "BYTES, 1P, more than 10^15",
        "RESOURCES, 99999999999999999999, more than 10^15"
    })
    void aRefusalGivesItsCause(QuotaSetting setting, String text, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> setting.parse(text))
                .withMessageContaining(cause);
    }
}
