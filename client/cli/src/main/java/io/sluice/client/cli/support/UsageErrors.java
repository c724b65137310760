package io.sluice.client.cli.support;

import java.io.PrintWriter;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports an invalid command line in one line with a hint to the help; prints the full usage only when the subcommand
 * is missing.
 */
public final class UsageErrors implements IParameterExceptionHandler {

    /** A command group was called without a subcommand. */
    public static final class NoVerb extends ParameterException {
        private static final long serialVersionUID = 1L;

        public NoVerb(CommandLine group, String message) {
            super(group, message);
        }
    }

    @Override
    public int handleParseException(ParameterException trouble, String[] words) {
        CommandLine command = trouble.getCommandLine();
        PrintWriter err = command.getErr();
        if (trouble instanceof NoVerb) {
            err.println("sluice: " + trouble.getMessage());
            command.usage(err, command.getColorScheme());
        } else {
            err.println("sluice: " + text(trouble) + " (see: "
                    + command.getCommandSpec().qualifiedName() + " --help)");
        }
        return ExitCode.USAGE;
    }

    private static String text(ParameterException trouble) {
        if (!(trouble instanceof UnmatchedArgumentException unmatched)) {
            return String.valueOf(trouble.getMessage());
        }
        String word = unmatched.getUnmatched().get(0);
        boolean verb = !unmatched.isUnknownOption()
                && !trouble.getCommandLine().getSubcommands().isEmpty();
        String what = unmatched.isUnknownOption()
                ? "unknown option " + word
                : verb ? "unknown command '" + word + "'" : "unexpected argument '" + word + "'";
        CommandSpec command = trouble.getCommandLine().getCommandSpec();
        Set<String> known = unmatched.isUnknownOption()
                ? command.optionsMap().keySet()
                : command.subcommands().keySet();
        return what + NearNames.suggestion(word.replaceFirst("=.*", ""), known);
    }
}
