package io.sluice.client.consumer;

import io.sluice.client.Output;
import java.util.List;

/** How a handler has ended. */
sealed interface HandlerResult {
    record Succeeded(List<Output> outputs) implements HandlerResult {}

    /** @param reason empty when unknown; made one line, and cut to what a node accepts */
    record Failed(String reason, boolean rejected) implements HandlerResult {
        /** In UTF-16 characters. */
        private static final int REASON_CHARS_MAX = 256;

        public Failed {
            reason = reason.replaceAll("\\p{Cntrl}+", " ");
            if (reason.length() > REASON_CHARS_MAX) {
                boolean splitsPair = Character.isHighSurrogate(reason.charAt(REASON_CHARS_MAX - 1));
                reason = reason.substring(0, REASON_CHARS_MAX - (splitsPair ? 1 : 0));
            }
        }

        static Failed because(String reason) {
            return new Failed(reason, false);
        }
    }
}
