package io.sluice.node.command;

import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Commands of topics. Create and Subscribe pass on a nearly full disk, because consumers begin with them; a new name is
 * refused by the catalog.
 */
public sealed interface TopicCommand extends Command {
    ResourceId topic();

    <T, R> R accept(Rules<T, R> rules, T context);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.topic(this);
    }

    @Override
    default int formatMin() {
        return Format.THIRD;
    }

    /** Visitor with one method per command. */
    interface Rules<T, R> {
        R create(Create command, T context);

        R configure(Configure command, T context);

        R changeTags(ChangeTags command, T context);

        R subscribe(Subscribe command, T context);

        R configureSubscription(ConfigureSubscription command, T context);

        R unsubscribe(Unsubscribe command, T context);

        R publish(Publish command, T context);

        R advance(Advance command, T context);
    }

    /**
     * Creates a topic. If it exists, the given attributes and tags must equal the stored ones.
     *
     * @param settings an empty attribute stands for its default
     */
    record Create(ResourceId topic, TopicSettings settings, SortedMap<String, String> tags) implements TopicCommand {
        public Create {
            tags = new TreeMap<>(tags);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.create(this, context);
        }
    }

    /**
     * Sets one attribute of a topic.
     *
     * @param value empty for the default
     */
    record Configure(ResourceId topic, String name, String value) implements TopicCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.configure(this, context);
        }
    }

    /** Adds and removes tags. */
    record ChangeTags(ResourceId topic, SortedMap<String, String> added, List<String> removed) implements TopicCommand {
        public ChangeTags {
            added = new TreeMap<>(added);
            removed = List.copyOf(removed);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.changeTags(this, context);
        }
    }

    /**
     * Subscribes an endpoint from the next message on. If it is subscribed, the given attributes must equal the stored
     * ones.
     *
     * @param subscriber who subscribes what
     * @param attributes an empty value stands for the default
     */
    record Subscribe(ResourceId topic, Subscriber subscriber, SortedMap<String, String> attributes)
            implements TopicCommand {
        public Subscribe {
            attributes = new TreeMap<>(attributes);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.subscribe(this, context);
        }
    }

    /**
     * Sets one attribute of a subscription from the next message on.
     *
     * @param value empty for the default
     */
    record ConfigureSubscription(ResourceId topic, long subscription, String name, String value)
            implements TopicCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.configureSubscription(this, context);
        }
    }

    /** Ends a subscription. It still gets the messages that were published before. */
    record Unsubscribe(ResourceId topic, long subscription) implements TopicCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.unsubscribe(this, context);
        }
    }

    /** Appends all of the messages, or none. */
    record Publish(ResourceId topic, List<Publication> messages) implements TopicCommand {
        public Publish {
            messages = List.copyOf(messages);
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.publish(this, context);
        }
    }

    /**
     * Removes delivered messages from the journal. Idempotent.
     *
     * @param next number of the first message that may not be delivered yet
     */
    record Advance(ResourceId topic, long next) implements TopicCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.advance(this, context);
        }
    }
}
