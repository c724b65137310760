package io.sluice.node.model.topic;

/**
 * A running replay of a topic's archive to one subscription.
 *
 * @param id the topic's revision when it began
 * @param next number of the next message
 * @param end number after the last message; the largest long until that is decided
 * @param resumes whether live messages follow
 */
public record Replay(long id, long subscription, long next, long end, boolean resumes) {

    public Replay withNext(long changed) {
        return new Replay(id, subscription, changed, end, resumes);
    }

    public Replay withEnd(long changed) {
        return new Replay(id, subscription, next, changed, resumes);
    }
}
