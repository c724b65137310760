package io.sluice.node.edge.queue;

import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.resource.TagRules;
import io.sluice.node.model.ResourceName;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Validates tags with the errors of SQS. The queue checks the total after adding tags. */
final class QueueTags {

    private QueueTags() {}

    /** Validates the tags of TagQueue: at least one. */
    static Validated<SortedMap<String, String>> given(Map<String, String> given, ResourceName queue) {
        return given.isEmpty() ? Validated.bad(QueueErrors.missing("Tags")) : check(given, queue);
    }

    /** Validates the keys of UntagQueue: at least one, each of a valid length. */
    static Validated<List<String>> keys(List<String> given) {
        boolean legal = !given.isEmpty() && given.stream().allMatch(TagRules::isKey);
        return legal ? Validated.good(given) : Validated.bad(QueueErrors.tagKey());
    }

    /** Validates the tags of CreateQueue. */
    static Validated<SortedMap<String, String>> check(Map<String, String> given, ResourceName queue) {
        return TagRules.check(given, problem -> switch (problem) {
            case COUNT -> QueueErrors.tooManyTags(queue);
            case KEY_LENGTH -> QueueErrors.tagKey();
            case VALUE_LENGTH -> QueueErrors.invalid("Tag values must be between 0 and 256 characters in length.");
            case CHARACTERS -> QueueErrors.invalid(QueueErrors.characters().text());
        });
    }
}
