package io.sluice.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.node.app.config.LoggingSettings;
import io.sluice.node.app.config.LoggingSettings.AuditOverflow;
import io.sluice.node.app.config.LoggingSettings.Format;
import io.sluice.node.app.config.LoggingSettings.Level;
import io.sluice.node.app.log.LogBuffer;
import io.sluice.node.app.log.StalledOutput;
import io.sluice.node.edge.call.AuditLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogSetupTest {
    private static final String TEXT = "a \"quoted\" text\nof two lines";

    /** So many lines are more than the buffer holds. */
    private static final int FLOOD = 3_000;

    private final StalledOutput out = new StalledOutput();
    private final LogBuffer buffer = LogBuffer.writingTo(out);
    private final List<String> ends = new CopyOnWriteArrayList<>();

    @AfterEach
    void restore() throws JoranException {
        out.resume();
        buffer.close();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        SLF4JBridgeHandler.uninstall();
        context.reset();
        new ContextInitializer(context).autoConfig();
    }

    @Test
    void asJsonEveryEventIsAnObjectOnALineOfItsOwn() throws IOException {
        start(Format.JSON, Level.INFO, AuditOverflow.DROP);
        Logger log = LoggerFactory.getLogger("io.sluice.node.test");

        log.info("{}", TEXT);
        log.warn("went wrong", new IllegalStateException("because of \"this\""));
        log.debug("too fine");

        List<String> lines = readAll();
        assertThat(lines).hasSize(2);
        JsonNode first = new ObjectMapper().readTree(lines.get(0));
        assertThat(first.path("formattedMessage").asText()).isEqualTo(TEXT);
        assertThat(first.path("level").asText()).isEqualTo("INFO");
        assertThat(first.path("loggerName").asText()).isEqualTo("io.sluice.node.test");
        assertThat(first.path("threadName").asText()).isNotEmpty();
        assertThat(first.path("timestamp").asLong()).isPositive();
        JsonNode second = new ObjectMapper().readTree(lines.get(1));
        assertThat(second.path("level").asText()).isEqualTo("WARN");
        assertThat(second.path("throwable").path("className").asText())
                .isEqualTo(IllegalStateException.class.getName());
        assertThat(second.path("throwable").path("message").asText()).isEqualTo("because of \"this\"");
    }

    @Test
    void asTextAnEventIsALineForPeople() {
        start(Format.TEXT, Level.INFO, AuditOverflow.DROP);

        LoggerFactory.getLogger("io.sluice.node.test").info("said={}", 7);

        assertThat(readAll()).singleElement().asString().contains("INFO", "said=7");
    }

    @Test
    void aStalledReaderHoldsUpNoThreadAndLearnsHowManyLinesItMissed() {
        start(Format.TEXT, Level.ERROR, AuditOverflow.DROP);

        flood("io.sluice.node.test");
        flood("org.example.library");
        flood(AuditLog.LOGGER);

        List<String> lines = readAll();
        long audit = lines.stream().filter(line -> line.contains(" audit - ")).count();
        long ordinary = lines.size() - 1 - audit;
        assertThat(lines.get(lines.size() - 1))
                .contains("dropped log lines")
                .endsWith("ordinary=\"%d\" audit=\"%d\"".formatted(2 * FLOOD - ordinary, FLOOD - audit));
        assertThat(ends).isEmpty();
    }

    @Test
    void onlyALostAuditLineEndsANodeThatIsSetToExit() {
        start(Format.TEXT, Level.INFO, AuditOverflow.EXIT);

        flood("io.sluice.node.test");
        assertThat(ends).isEmpty();

        flood(AuditLog.LOGGER);
        assertThat(ends).singleElement().asString().contains("logging.auditOverflow", "exit 70");
    }

    @ParameterizedTest
    @EnumSource
    void aStalledReaderStopsAdministrativeCallsUnlessTheirLinesMayBeDropped(AuditOverflow overflow) {
        LoggingSettings settings = new LoggingSettings(Format.TEXT, Level.INFO, overflow);
        AuditLog.Gate gate = LogSetup.auditGate(settings, buffer);
        assertThat(gate.isOpen()).isTrue();

        buffer.add(LogBuffer.Kind.AUDIT, new byte[2 << 20]);

        assertThat(gate.isOpen()).isEqualTo(overflow == AuditOverflow.DROP);
    }

    private void start(Format format, Level level, AuditOverflow auditOverflow) {
        LogSetup.start(new LoggingSettings(format, level, auditOverflow), buffer, new Fatal(ends::add, code -> {}));
    }

    private static void flood(String logger) {
        for (int line = 0; line < FLOOD; line++) {
            LoggerFactory.getLogger(logger).error("{}", "x".repeat(1_000));
        }
    }

    private List<String> readAll() {
        out.resume();
        buffer.flush();
        return out.lines();
    }
}
