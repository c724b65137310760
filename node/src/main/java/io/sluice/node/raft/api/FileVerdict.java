package io.sluice.node.raft.api;

/** What a check of a running replica's files has found. */
public enum FileVerdict {
    /** Nothing is damaged that another replica could supply. */
    WHOLE,
    /** Not known to be whole yet: the files are being read or repaired. */
    PENDING,
    /** The last file of the log is damaged. It can be purged once a new term has begun another file. */
    NEEDS_NEW_TERM
}
