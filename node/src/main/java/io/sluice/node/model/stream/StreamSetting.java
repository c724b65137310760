package io.sluice.node.model.stream;

/** The optional settings of a stream. Their names are stored; a flag is on if it has any value. */
public enum StreamSetting {
    ON_DEMAND,
    /** Records are spread evenly, whatever their keys. */
    AUTO_DISTRIBUTION,
    RECORD_KIB_MAX,
    KEY_ID,
    /** Set by the rules: the log time from which records count as encrypted with a KMS key. */
    KEY_SINCE,
    POLICY,
    /** Shards have the rate limits of Kinesis. */
    RATE_LIMITS,
    PERMANENT_ITERATORS,
    /** Seconds after which records move to the tier; 0 if tiering was switched off again. */
    LOCAL_RETENTION,
    /** Set by the rules: when the last of the archived shards was closed. */
    ARCHIVED_UNTIL
}
