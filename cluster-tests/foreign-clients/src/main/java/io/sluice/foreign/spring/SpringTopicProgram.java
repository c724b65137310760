package io.sluice.foreign.spring;

import io.awspring.cloud.sns.core.SnsNotification;
import io.awspring.cloud.sns.core.SnsTemplate;
import io.awspring.cloud.sns.sms.SmsMessageAttributes;
import io.awspring.cloud.sns.sms.SnsSmsTemplate;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;

/** Publishes to a topic by its name, and sends an SMS, through Spring Cloud AWS. Arguments: ENDPOINT TOPIC. */
public final class SpringTopicProgram {
    private SpringTopicProgram() {}

    public static void main(String[] args) {
        try (SnsClient sns = SnsClient.builder()
                .endpointOverride(URI.create(args[0]))
                .region(Region.US_EAST_1)
                .build()) {
            SnsTemplate template = new SnsTemplate(sns);
            for (String color : List.of("red", "blue")) {
                var order = SnsNotification.builder(color + " order");
                template.sendNotification(args[1], order.header("color", color).build());
            }
            var sender = SmsMessageAttributes.builder().senderID("Shop").build();
            new SnsSmsTemplate(sns).send("+15555550177", "shipped", sender);
        }
    }
}
