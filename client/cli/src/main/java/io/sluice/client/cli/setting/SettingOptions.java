package io.sluice.client.cli.setting;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Picocli mixin that gives a command one option for each setting of a table. */
@Command // Picocli accepts only annotated classes as mixins.
public final class SettingOptions<T> {
    private final SettingTable<T> table;
    private CommandSpec command = CommandSpec.create();

    public SettingOptions(SettingTable<T> table) {
        this.table = table;
    }

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec mixee) {
        command = mixee;
        for (Setting<T, ?> setting : table.rows()) {
            OptionSpec.Builder option = OptionSpec.builder(setting.option()).description(setting.help());
            if (setting.type().label().isEmpty()) {
                option.type(Boolean.class).negatable(true);
            } else {
                option.paramLabel(setting.type().label())
                        .type(setting.type().repeatable() ? List.class : String.class)
                        .auxiliaryTypes(String.class);
            }
            mixee.addOption(option.build());
        }
    }

    public boolean has(String key) {
        return !texts(table.byKey(key)).isEmpty();
    }

    /** Settings whose option is not given keep their value. */
    public T appliedTo(T before) throws IOException {
        T changed = before;
        for (Setting<T, ?> setting : table.rows()) {
            if (has(setting.key())) {
                changed = parse(setting).apply(changed);
            }
        }
        return changed;
    }

    private UnaryOperator<T> parse(Setting<T, ?> setting) throws IOException {
        try {
            return setting.fromOption(texts(setting));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    command.commandLine(), "Invalid value for option '" + setting.option() + "': " + e.getMessage(), e);
        }
    }

    private List<String> texts(Setting<T, ?> setting) {
        Object value = command.findOption(setting.option()).getValue();
        return (value instanceof List<?> list ? list.stream() : Stream.ofNullable(value))
                .map(String::valueOf)
                .toList();
    }
}
