package io.sluice.node.edge.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.RequestHeadersBuilder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnavailableResponseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /                  |          | application/x-www-form-urlencoded | xml      | <Code>ServiceUnavailable<
            /                  | Queue.Op | application/x-amz-json-1.0        | json-1.0 | {"__type":"ServiceUnavailable
            /                  | Shard.Op | application/x-amz-cbor-1.1        | cbor-1.1 | ServiceUnavailableException
            /sluice.api.v1.A/B |          | application/json                  | json     | {"code":"ServiceUnavailable
            """)
    void eachProtocolGetsItsOwnError(
            String path, @Nullable String target, String type, String responseType, String text) {
        RequestHeadersBuilder request =
                RequestHeaders.builder(HttpMethod.POST, path).set("content-type", type);
        Optional.ofNullable(target).ifPresent(given -> request.set("x-amz-target", given));

        var response =
                UnavailableResponse.to(request.build(), "id", "now").aggregate().join();

        assertThat(response.status().code()).isEqualTo(503);
        assertThat(response.headers().get("content-type")).contains(responseType);
        assertThat(response.contentAscii()).contains(text);
    }
}
