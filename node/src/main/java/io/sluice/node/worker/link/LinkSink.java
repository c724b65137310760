package io.sluice.node.worker.link;

import com.google.common.base.Ascii;
import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.Sink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Sends the messages of a link to its target. A message is delivered only if the target lists it as successful. It
 * fails, and so uses up an attempt, only if the target rejects that message itself; an outage of any length costs none.
 * Confined to the pipe's executor.
 */
final class LinkSink implements Sink<Message> {
    /** What every server takes in one batch. A larger message goes alone. */
    private static final int CALL_BYTES_MAX = 240 << 10;

    private static final String MISMATCH = ErrorShape.IDEMPOTENT_PARAMETER_MISMATCH.queryCode();

    /** Errors that blame a message. Any other may be an outage, which must not make dead letters of a backlog. */
    private static final Predicate<String> BLAMES_MESSAGE = Pattern.compile(
                    "Invalid(Parameter|Message|Attribute).*|.*BatchRequestTooLong|RequestEntityTooLarge|" + MISMATCH)
            .asMatchPredicate();

    /** A target that stores the other entries of a call gives these for its own state. */
    private static final Predicate<String> BLAMES_TARGET =
            Pattern.compile("(?i)limit|throttl|kms|storage").asPredicate();

    /** How release 0.4.0 refuses the terms of a copy. */
    private static final String UNKNOWN_TERMS = "system attribute name '" + ReservedAttributes.PREFIX;

    private final MessageCopies copies;
    private final LinkTarget target;
    private final boolean fifo;
    private final Executor serial;
    private final CallWindow window;

    LinkSink(PipeContext context, String source, LinkTarget target) {
        this.target = target;
        this.fifo = context.source().isFifo();
        this.copies = new MessageCopies(source, fifo);
        this.serial = context.serial();
        this.window = new CallWindow(context.clockNanos());
    }

    @Override
    public int room() {
        return window.room();
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<Message> messages, Runnable sent) {
        Delivery delivery = new Delivery(messages);
        window.begin();
        return delivery.sendRest().thenApplyAsync(done -> delivery.end(), serial);
    }

    /** Invariant: in a FIFO queue no message is sent after an earlier one of its group that is not stored. */
    private final class Delivery {
        private final List<SendMessageBatchRequestEntry> unsent = new ArrayList<>();

        /** For each message, the forms of its copy that are left to try after the one in {@code unsent}. */
        private final List<List<SendMessageBatchRequestEntry>> laterForms = new ArrayList<>();

        private final List<Outcome.Result> results;
        private final Set<String> stoppedGroups = new HashSet<>();
        private boolean singly;
        private boolean targetFailed;
        private String error = "";

        Delivery(List<Message> messages) {
            for (Message message : messages) {
                List<SendMessageBatchRequestEntry> forms = new ArrayList<>(copies.of(message, unsent.size()));
                unsent.add(forms.remove(0));
                laterForms.add(forms);
            }
            results = new ArrayList<>(Collections.nCopies(messages.size(), Outcome.Result.RETURNED));
        }

        /** Never fails. */
        CompletableFuture<Void> sendRest() {
            unsent.removeIf(entry -> targetFailed || stoppedGroups.contains(entry.getMessageGroupId()));
            if (unsent.isEmpty()) {
                return CompletableFuture.allOf();
            }
            List<SendMessageBatchRequestEntry> entries = nextCall();
            return CompletableFuture.completedFuture(entries)
                    .thenCompose(target::send)
                    .handleAsync(
                            (response, thrown) -> {
                                if (thrown == null) {
                                    entries.forEach(entry -> answered(entry, response));
                                } else {
                                    callFailed(entries, LinkFailure.of(thrown));
                                }
                                return true;
                            },
                            serial)
                    .thenComposeAsync(noted -> sendRest(), serial);
        }

        private List<SendMessageBatchRequestEntry> nextCall() {
            List<SendMessageBatchRequestEntry> entries = new ArrayList<>();
            Set<String> groups = new HashSet<>();
            int bytes = 0;
            for (SendMessageBatchRequestEntry entry : unsent) {
                if (fifo && !target.stopsGroups() && !groups.add(entry.getMessageGroupId())) {
                    continue;
                }
                bytes += entry.getSerializedSize();
                if (!entries.isEmpty() && (singly || bytes > CALL_BYTES_MAX)) {
                    break;
                }
                entries.add(entry);
            }
            return entries;
        }

        private void answered(SendMessageBatchRequestEntry entry, SendMessageBatchResponse response) {
            if (response.getSuccessfulList().stream()
                    .anyMatch(one -> one.getId().equals(entry.getId()))) {
                settle(entry, Outcome.Result.DELIVERED);
                return;
            }
            BatchResultErrorEntry failed = response.getFailedList().stream()
                    .filter(one -> one.getId().equals(entry.getId()))
                    .findFirst()
                    .orElse(BatchResultErrorEntry.newBuilder()
                            .setMessage("its response has no such entry")
                            .build());
            List<SendMessageBatchRequestEntry> forms = laterForms.get(Integer.parseInt(entry.getId()));
            boolean unknownTerms = failed.getMessage().contains(UNKNOWN_TERMS);
            if (unknownTerms) {
                forms.replaceAll(MessageCopies::withoutTerms);
            }
            if (!forms.isEmpty() && (unknownTerms || failed.getCode().equals(MISMATCH))) {
                unsent.set(unsent.indexOf(entry), forms.remove(0));
            } else if (!target.stopsGroups() || !failed.getMessage().equals(BatchRules.EARLIER_ENTRY_FAILED)) {
                boolean singledOut = failed.getSenderFault()
                        && response.getSuccessfulCount() > 0
                        && !BLAMES_TARGET.test(failed.getCode());
                refused(
                        entry,
                        singledOut || BLAMES_MESSAGE.test(failed.getCode()),
                        "the target refused a message: " + failed.getCode() + " " + failed.getMessage());
            }
        }

        /** Some servers fail the whole call for one message. */
        private void callFailed(List<SendMessageBatchRequestEntry> entries, LinkFailure failure) {
            if (entries.size() > 1 && BLAMES_MESSAGE.test(failure.code())) {
                singly = true;
            } else {
                refused(entries.get(0), BLAMES_MESSAGE.test(failure.code()), failure.text());
            }
        }

        private void refused(SendMessageBatchRequestEntry entry, boolean byItsOwnFault, String text) {
            error = Ascii.truncate(text, 400, "...");
            if (byItsOwnFault) {
                settle(entry, Outcome.Result.FAILED);
            } else {
                targetFailed = true;
            }
            if (fifo) {
                stoppedGroups.add(entry.getMessageGroupId());
            }
        }

        private void settle(SendMessageBatchRequestEntry entry, Outcome.Result result) {
            unsent.remove(entry);
            results.set(Integer.parseInt(entry.getId()), result);
        }

        Outcome end() {
            if (targetFailed) {
                window.failed();
            } else {
                window.succeeded(Integer.MAX_VALUE);
            }
            return new Outcome(results, error, "", 0);
        }
    }
}
