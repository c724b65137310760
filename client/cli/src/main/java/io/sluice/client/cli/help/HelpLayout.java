package io.sluice.client.cli.help;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out the help: the verbs in sections, a verb's own options as they are declared, and then its examples. */
public final class HelpLayout {
    private static final String EXAMPLES = "examples";

    /** Commands that serve one purpose. */
    public record Section(String heading, List<Class<?>> commands) {}

    private HelpLayout() {}

    /** Gives the layout to the root and to all commands below it. */
    public static void addTo(CommandLine root, List<Section> sections) {
        Map<String, IHelpSectionRenderer> renderers = new HashMap<>(root.getHelpSectionMap());
        renderers.put(SECTION_KEY_SYNOPSIS, HelpLayout::synopsis);
        renderers.put(SECTION_KEY_COMMAND_LIST, help -> commands(help, sections));
        renderers.put(SECTION_KEY_PARAMETER_LIST, HelpLayout::arguments);
        renderers.put(SECTION_KEY_OPTION_LIST, HelpLayout::globalOptions);
        renderers.put(EXAMPLES, HelpLayout::examples);
        root.setHelpSectionMap(renderers);
        root.setHelpSectionKeys(List.of(
                SECTION_KEY_SYNOPSIS_HEADING,
                SECTION_KEY_SYNOPSIS,
                SECTION_KEY_DESCRIPTION,
                SECTION_KEY_COMMAND_LIST,
                SECTION_KEY_PARAMETER_LIST,
                EXAMPLES,
                SECTION_KEY_OPTION_LIST,
                SECTION_KEY_EXIT_CODE_LIST_HEADING,
                SECTION_KEY_EXIT_CODE_LIST,
                SECTION_KEY_FOOTER_HEADING,
                SECTION_KEY_FOOTER));
    }

    /** Has the operands and the required options. */
    private static String synopsis(Help help) {
        CommandSpec command = help.commandSpec();
        StringBuilder line = new StringBuilder(command.qualifiedName());
        if (!command.subcommands().isEmpty()) {
            line.append(" COMMAND");
        }
        for (PositionalParamSpec operand : command.positionalParameters()) {
            String label = operand.paramLabel() + (operand.isMultiValue() ? "..." : "");
            line.append(operand.arity().min() > 0 ? " " + label : " [" + label + "]");
        }
        ownOptions(command).stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> line.append(
                        " " + option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "")));
        return line + " [OPTIONS]\n";
    }

    private static String commands(Help help, List<Section> sections) {
        if (help.commandSpec().parent() != null) {
            return titled("Commands", help.commandList());
        }
        Map<String, Help> all = help.subcommands();
        int width = all.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (Section section : sections) {
            Map<String, Help> members = new LinkedHashMap<>();
            all.forEach((name, verb) -> {
                if (section.commands().contains(verb.commandSpec().userObject().getClass())) {
                    members.put(name, verb);
                }
            });
            text.append(titled(section.heading(), table(help, members, width)));
        }
        return text.toString();
    }

    private static String table(Help help, Map<String, Help> commands, int nameWidth) {
        Help.TextTable table = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(nameWidth + 2, 2, Help.Column.Overflow.SPAN),
                new Help.Column(
                        help.commandSpec().usageMessage().width() - nameWidth - 2, 2, Help.Column.Overflow.WRAP));
        commands.forEach((name, verb) ->
                table.addRowValues(name, summary(verb.commandSpec().usageMessage())));
        return table.toString();
    }

    /** Picocli's own command {@code help} has its summary as a header. */
    private static String summary(UsageMessageSpec usage) {
        return usage.header().length > 0 ? usage.header()[0] : usage.description()[0];
    }

    private static String arguments(Help help) {
        return titled("Arguments", help.parameterList())
                + titled("Options", optionList(help, ownOptions(help.commandSpec())));
    }

    private static String globalOptions(Help help) {
        CommandSpec command = help.commandSpec();
        return command.parent() == null
                ? titled("Options of all commands", optionList(help, command.options()))
                : "\n'sluice help' has the options of all commands, such as --endpoints and -o json.\n";
    }

    private static String examples(Help help) {
        List<String> lines = Examples.of(help.commandSpec());
        return titled(
                lines.size() == 1 ? "Example" : "Examples",
                lines.stream().map(line -> "  " + line + "\n").collect(Collectors.joining()));
    }

    private static List<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream()
                .filter(option ->
                        command.parent() != null && !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .toList();
    }

    private static String optionList(Help help, List<OptionSpec> options) {
        return help.optionListExcludingGroups(options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
    }

    private static String titled(String title, String text) {
        return text.isEmpty() ? "" : "\n" + title + ":\n" + text;
    }
}
