package io.sluice.client.cli.account;

import io.sluice.api.v1.ListLargestResourcesResponse;
import io.sluice.api.v1.ResourceUsage;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Sizes;
import io.sluice.client.cli.support.Spans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows the largest resources as text and as JSON. */
record LargestView(ListLargestResourcesResponse listed) {
    private static final List<String> HEAD =
            List.of("KIND", "ACCOUNT", "NAME", "SIZE", "MESSAGES", "OLDEST", "GROWTH", "LIMIT");

    String text() {
        List<ResourceUsage> all = listed.getResourcesList();
        String notes = UsageText.withoutSize(
                all.stream().mapToLong(ResourceUsage::getMessagesWithoutSize).sum());
        if (listed.getIncomplete()) {
            notes += "\nincomplete: a tablet did not answer, or resources beyond the cluster's 10,000 largest"
                    + " are left out";
        }
        String table = all.isEmpty()
                ? "none"
                : Output.table(HEAD, all.stream().map(LargestView::row).toList());
        return table + (notes.isEmpty() ? "" : "\n" + notes);
    }

    private static List<String> row(ResourceUsage resource) {
        return List.of(
                resource.getKind(),
                resource.getAccount(),
                resource.getName().isEmpty() ? "-" : resource.getName(),
                UsageText.size(resource.getBytes(), resource.getMessagesWithoutSize()),
                Long.toString(resource.getMessages()),
                Spans.rounded(Duration.ofMillis(resource.getAgeMillis())),
                growth(Math.round(resource.getGrowthBytesPerSecond())),
                limits(resource));
    }

    private static String growth(long bytesPerSecond) {
        return bytesPerSecond == 0 ? "0" : (bytesPerSecond > 0 ? "+" : "") + Sizes.rounded(bytesPerSecond) + "/s";
    }

    private static String limits(ResourceUsage resource) {
        List<String> limits = new ArrayList<>();
        long bytesMax = resource.getMaximumBytes();
        long messagesMax = resource.getMaximumMessages();
        if (bytesMax > 0) {
            limits.add(Sizes.rounded(bytesMax) + UsageText.share(resource.getBytes(), bytesMax));
        }
        if (messagesMax > 0) {
            limits.add(messagesMax + " messages" + UsageText.share(resource.getMessages(), messagesMax));
        }
        return limits.isEmpty() ? QuotaSetting.NONE : String.join(", ", limits);
    }

    Map<String, Object> object() {
        return Fields.of(
                "resources",
                listed.getResourcesList().stream().map(LargestView::object).toList(),
                "incomplete",
                listed.getIncomplete());
    }

    private static Map<String, Object> object(ResourceUsage resource) {
        Map<String, Object> object =
                Fields.of("kind", resource.getKind(), "account", resource.getAccount(), "name", resource.getName());
        object.put("bytes", resource.getBytes());
        object.put("messages", resource.getMessages());
        object.put("messages_without_size", resource.getMessagesWithoutSize());
        object.put("age_ms", resource.getAgeMillis());
        object.put("growth_bytes_per_second", resource.getGrowthBytesPerSecond());
        object.put("maximum_bytes", resource.getMaximumBytes());
        object.put("maximum_messages", resource.getMaximumMessages());
        return object;
    }
}
