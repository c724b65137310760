package io.sluice.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What fails the compilation. The node's golden bytes show what the generated code does. */
final class CodecProcessorTest {
    private static final String SOURCE = """
            package example;
            import io.sluice.codegen.*;
            import java.util.function.Function;
            record Time(%s) {}
            record Pair<V, M>(Function<V, M> encode, Function<M, V> decode, Object parser) {}
            @GenerateCodec interface TimeCodec { Pair<Time, com.google.protobuf.Duration> time(); }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long seconds, int nanos                | ''
            long seconds, @Proto("nanos") int rest | ''
            long seconds                           | Time has nothing for [nanos] of Duration
            long seconds, int nanos, int zoneId    | Duration has no field zone_id
            int seconds, int nanos                 | nothing converts int to long and back
            """)
    void everyComponentNeedsItsFieldAndEveryFieldItsComponent(String components, String error, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("TimeCodec.java"), SOURCE.formatted(components));
        ByteArrayOutputStream said = new ByteArrayOutputStream();

        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        said,
                        said,
                        "-d",
                        folder.toString(),
                        "-processor",
                        CodecProcessor.class.getName(),
                        file.toString());

        assertThat(said.toString(StandardCharsets.UTF_8)).contains(error);
        assertThat(exitCode).as(said.toString(StandardCharsets.UTF_8)).isEqualTo(error.isEmpty() ? 0 : 1);
    }
}
