package io.sluice.node.edge.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.ProtobufValues;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

final class ValueLimitTest {
    @Test
    void theLimitIsAllowedAndOneMoreIsNot() throws IOException {
        assertThat(isRefused(emptyValues(CallMemory.VALUES_MAX))).isFalse();
        assertThat(isRefused(emptyValues(CallMemory.VALUES_MAX + 1))).isTrue();
    }

    @Test
    void nestedValuesCount() throws IOException {
        Value half = Value.newBuilder()
                .setListValue(emptyValues(CallMemory.VALUES_MAX / 2))
                .build();

        assertThat(isRefused(ListValue.newBuilder().addValues(half).build())).isFalse();
        assertThat(isRefused(
                        ListValue.newBuilder().addValues(half).addValues(half).build()))
                .isTrue();
    }

    @Test
    void aLongTextIsOneValue() throws IOException {
        Value text = Value.newBuilder()
                .setStringValue("\n".repeat(4 * CallMemory.VALUES_MAX))
                .build();

        assertThat(isRefused(ListValue.newBuilder().addValues(text).build())).isFalse();
    }

    private static ListValue emptyValues(int count) {
        return ListValue.newBuilder()
                .addAllValues(Collections.nCopies(count, Value.getDefaultInstance()))
                .build();
    }

    private static boolean isRefused(ListValue request) throws IOException {
        return ProtobufValues.areTooMany(request.toByteArray(), ListValue.getDescriptor());
    }
}
