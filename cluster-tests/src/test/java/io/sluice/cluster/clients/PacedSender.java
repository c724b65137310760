package io.sluice.cluster.clients;

import software.amazon.awssdk.services.sqs.SqsClient;

/** Sends the numbers from 0 with AWS's SDK as its variables set it up: QUEUE_URL COUNT PAUSE_MILLIS. */
public final class PacedSender {
    private PacedSender() {}

    public static void main(String[] words) throws InterruptedException {
        try (SqsClient sqs = SqsClient.create()) {
            for (int number = 0; number < Integer.parseInt(words[1]); number++) {
                String body = Integer.toString(number);
                sqs.sendMessage(request -> request.queueUrl(words[0]).messageBody(body));
                Thread.sleep(Long.parseLong(words[2]));
            }
        }
    }
}
