package io.sluice.client.cli.stream;

import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.NearNames;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice stream set}. */
@Command(name = "set", mixinStandardHelpOptions = true, description = "Changes one setting of a stream.")
final class StreamSetCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    private String stream;

    @Parameters(index = "1", paramLabel = "SETTING", description = "One of those below.")
    private String setting;

    @Parameters(
            index = "2",
            paramLabel = "VALUE",
            description = "Its value; true or false for a setting that says whether.")
    private String value;

    @Spec
    void listSettingsInHelp(CommandSpec command) {
        command.usageMessage()
                .footerHeading("%nSettings:%n")
                .footer(StreamSettings.TABLE.rows().stream()
                        .map(row -> "  " + row.option() + ": " + row.help())
                        .toArray(String[]::new));
    }

    @Override
    public Integer call() throws IOException {
        UnaryOperator<StreamSettings> change = parse();
        return cluster.run((client, out) -> {
            var unused = change.apply(StreamSettings.defaults(client.streams(), stream));
            out.print(() -> Fields.of("name", stream, "setting", setting, "value", value), () -> "set");
        });
    }

    private UnaryOperator<StreamSettings> parse() throws IOException {
        Setting<StreamSettings, ?> row = StreamSettings.TABLE.rows().stream()
                .filter(one -> one.option().equals(setting))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown setting " + setting
                        + NearNames.suggestion(
                                setting,
                                StreamSettings.TABLE.rows().stream()
                                        .map(Setting::option)
                                        .toList())));
        try {
            return row.fromOption(List.of(value));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).startsWith("must ")
                            ? setting + " " + e.getMessage() + ", not " + value
                            : e.getMessage(),
                    e);
        }
    }
}
