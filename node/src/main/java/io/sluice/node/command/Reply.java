package io.sluice.node.command;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Results of commands and queries. A rejection is also a reply. */
public sealed interface Reply
        permits Reply.Done,
                Reply.Rejected,
                Reply.Tags,
                CatalogReply,
                TabletReply,
                QueueReply,
                TopicReply,
                ConsumerReply,
                ItemReply,
                StreamReply {

    /** Whether a retry must get this reply again. False if the command changed nothing, so that it may run again. */
    default boolean isKept() {
        return true;
    }

    /** Whether the command is undone if this reply reaches nobody. */
    default boolean isUndoable() {
        return false;
    }

    /** The heap that a kept reply takes beyond that of a batch of ten, such as for the rows that it carries. */
    default int carriedBytes() {
        return 0;
    }

    /** {@link #carriedBytes} of a reply with one small result for each entry of a batch. */
    static int bytesBeyondTen(List<?> results) {
        int heapBytesPerResult = 28;
        return heapBytesPerResult * Math.max(0, results.size() - 10);
    }

    /** The command succeeded and has no result. */
    record Done() implements Reply {
        public static final Done DONE = new Done();
    }

    /**
     * The command or query was rejected and has changed nothing.
     *
     * @param detail value for the error message, such as a name or a limit
     */
    record Rejected(RejectionCode code, String detail) implements Reply {
        public Rejected(RejectionCode code) {
            this(code, "");
        }

        @Override
        public boolean isKept() {
            return false;
        }
    }

    /** The tags of a resource by key. */
    record Tags(SortedMap<String, String> tags) implements Reply {

        public Tags {
            tags = new TreeMap<>(tags);
        }
    }
}
