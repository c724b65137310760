package io.sluice.client.cli.support;

import io.sluice.client.SluiceException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports an exception as one line on stderr that says what to do, and chooses the exit code. */
public final class ExecutionErrors implements IExecutionExceptionHandler {

    @Override
    public int handleExecutionException(Exception trouble, CommandLine commandLine, ParseResult parsed)
            throws Exception {
        PrintWriter err = commandLine.getErr();
        if (trouble instanceof CommandFailure failure) {
            err.println("sluice: " + failure.getMessage());
            return failure.exitCode();
        }
        if (trouble instanceof SluiceException ours) {
            Optional<String> missing = ours instanceof SluiceException.Rejected rejected
                    ? MissingResource.explain(rejected, commandLine)
                    : Optional.empty();
            err.println("sluice: " + missing.orElseGet(() -> ours.getMessage() + "\n  " + advice(ours)));
            if (ours instanceof SluiceException.Rejected rejected
                    && rejected.code().equals("QueueDoesNotExist")) {
                String command = commandLine.getCommandSpec().qualifiedName();
                if (command.equals("sluice topic subscribe")) {
                    err.println("  if it is a stream: add --protocol kinesis");
                } else if (command.startsWith("sluice group")) {
                    err.println("  for the consumer groups of a stream: sluice stream group");
                }
            }
            return code(ours);
        }
        if (trouble instanceof IllegalArgumentException) {
            err.println("sluice: " + trouble.getMessage());
            err.println("  see: " + commandLine.getCommandSpec().qualifiedName() + " --help");
            return ExitCode.USAGE;
        }
        if (trouble instanceof FileSystemException file && file.getReason() == null) {
            err.println("sluice: cannot use " + file.getFile() + ": "
                    + file.getClass().getSimpleName().replace("Exception", ""));
            return ExitCode.ERROR;
        }
        if (trouble instanceof IOException) {
            err.println("sluice: " + trouble.getMessage());
            return ExitCode.ERROR;
        }
        if (trouble instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return ExitCode.ERROR;
        }
        // A bug: show the stack trace.
        throw trouble;
    }

    static int code(SluiceException trouble) {
        return trouble instanceof SluiceException.Rejected rejected && notFound(rejected.code())
                ? ExitCode.NOT_FOUND
                : ExitCode.ERROR;
    }

    private static boolean notFound(String code) {
        return code.equals("NOT_FOUND") || code.contains("NotFound") || code.contains("DoesNotExist");
    }

    private static String advice(SluiceException trouble) {
        if (trouble instanceof SluiceException.Rejected rejected) {
            return switch (rejected.code()) {
                case "QueueDoesNotExist" -> "to list all queues: sluice queue list";
                case "NotFoundException" -> "to list them: sluice topic list, sluice topic subscriptions";
                case "ResourceNotFoundException" -> "check the name";
                case "QueueDeletedRecently" -> "wait 60 seconds, or use another name";
                case "QueueNameExists" -> "to show its attributes: sluice queue describe NAME";
                case "PurgeQueueInProgress" -> "wait 60 seconds";
                case "ReceiptHandleIsInvalid" -> "receive the message again and use its new receipt handle";
                case "MissingAuthenticationTokenException" ->
                    "the nodes require an access key: set SLUICE_CREDENTIALS=ID:SECRET or SLUICE_CREDENTIALS_FILE";
                case "UnrecognizedClientException" ->
                    "the access key is unknown or its secret is wrong: check SLUICE_CREDENTIALS";
                case "InvalidIdentityTokenException", "ExpiredTokenException" -> "check the file in SLUICE_TOKEN_FILE";
                case "AccessDeniedException" -> "to show what each key allows: sluice key list";
                case "OverLimit", "LimitExceededException" ->
                    "rejected with " + rejected.code() + ": make room, raise the limit, or try again later";
                case "UNIMPLEMENTED" ->
                    "use the gRPC port of the node, the first of its three; if you already do, upgrade the node";
                default -> "rejected with " + rejected.code() + ": change the request";
            };
        }
        return "is the cluster up? check it with 'sluice status', start it with 'deploy/sluice up', or set --endpoints";
    }
}
