package io.sluice.examples;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SentMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.preset.Recommended;

/** Queues one payment for an invoice, however often it runs: Pay INVOICE CENTS */
public final class Pay {
    public static void main(String[] args) {
        String invoice = args[0];
        OutgoingMessage payment = OutgoingMessage.of(invoice + " " + args[1]).withKey(invoice);
        try (SluiceClient client = Recommended.client()) {
            SentMessage sent = client.queues().send("payments", payment);
            System.out.println("queued as " + sent.messageId());
        } catch (SluiceException.Rejected rejected) {
            // After any other exception it is safe to run the program again.
            if (!rejected.code().equals("IdempotentParameterMismatch")) {
                throw rejected;
            }
            System.err.println(invoice + " was already queued with another amount");
            System.exit(1);
        }
    }
}
