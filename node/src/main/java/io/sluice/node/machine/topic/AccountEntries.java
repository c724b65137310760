package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;

/** Stores an account's entries. What they mean is decided at the edge, which changes them by compare and set. */
final class AccountEntries {
    private static final String AFTER_ALL = "\u007f";

    private AccountEntries() {}

    static AccountEntry get(StoredTopic topic, String key, View view) {
        return view.get(TopicTables.ENTRIES, topic.key(key)).orElse(AccountEntry.absent(key));
    }

    static Reply list(StoredTopic topic, TopicQuery.ListEntries query, View view) {
        List<AccountEntry> found = new ArrayList<>();
        view.scan(
                TopicTables.ENTRIES,
                topic.key(query.after().startsWith(query.prefix()) ? query.after() : query.prefix()),
                topic.key(query.prefix() + AFTER_ALL),
                (key, entry) ->
                        entry.key().equals(query.after()) || (found.add(entry) && found.size() <= query.countMax()));
        return new TopicReply.Entries(found.stream().limit(query.countMax()).toList(), found.size() > query.countMax());
    }

    static Reply change(StoredTopic topic, TopicCommand.ChangeEntries command, Tx tx) {
        if (!command.expected().stream().allMatch(entry -> entry.equals(get(topic, entry.key(), tx)))) {
            return new Reply.Rejected(RejectionCode.ENTRY_CHANGED);
        }
        command.deletedPrefixes()
                .forEach(prefix ->
                        tx.deleteRange(TopicTables.ENTRIES, topic.key(prefix), topic.key(prefix + AFTER_ALL)));
        for (AccountEntry entry : command.written()) {
            if (entry.exists()) {
                tx.put(TopicTables.ENTRIES, topic.key(entry.key()), entry);
            } else {
                tx.delete(TopicTables.ENTRIES, topic.key(entry.key()));
            }
        }
        return Reply.Done.DONE;
    }
}
