package io.sluice.node.machine.topic;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.KeptKeys;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.sendkey.SendKeyRow;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The idempotency keys of one topic during one command: a repeated publish gets the number of the first. */
final class PublishKeys implements KeptKeys.Owner {
    private final StoredTopic topic;
    private final ApplyContext context;
    private final KeptKeys kept;
    private KeysCount keys;

    PublishKeys(StoredTopic topic, ApplyContext context) {
        this.topic = topic;
        this.context = context;
        this.keys = topic.state().keys();
        this.kept = new KeptKeys(this, topic.id(), context.tx(), context.runningMillis(), context.cleanup());
    }

    /** A key of these messages that is remembered with other content, or that two different ones of them have. */
    Optional<String> reused(List<Publication> messages) {
        SortedMap<String, Bytes> contents = new TreeMap<>();
        return messages.stream()
                .flatMap(message -> message.key().stream())
                .filter(key -> !key.content()
                        .equals(contents.computeIfAbsent(
                                key.name(),
                                name -> kept.find(name).map(SendKeyRow::content).orElse(key.content()))))
                .map(Publication.Key::name)
                .findFirst();
    }

    /** The number of the message that was published under the same key. */
    Optional<Long> original(Publication message) {
        return message.key().flatMap(key -> kept.find(key.name())).map(SendKeyRow::sequence);
    }

    void remember(Publication message, long number) {
        message.key().ifPresent(key -> {
            long untilMillis = kept.endMillis(key.windowMillis().orElseGet(topic.settings()::keyWindowMillis));
            kept.put(key.name(), new SendKeyRow(untilMillis, key.content(), number, "", 0));
        });
    }

    /** Ends a publish. */
    void save() {
        kept.save();
        store();
        if (keys.floorMillis() < topic.state().keys().floorMillis()) {
            topic.scheduleSweep(context);
        }
    }

    void forgetExpired() {
        kept.forget(Limits.SETTLED_PER_ENTRY_MAX);
        store();
    }

    private void store() {
        if (!keys.equals(topic.state().keys())) {
            topic.update(context.tx(), state -> state.withKeys(keys));
        }
    }

    @Override
    public KeysCount keys() {
        return keys;
    }

    @Override
    public void setKeys(KeysCount changed) {
        keys = changed;
    }
}
