package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Collections2;
import io.sluice.cluster.random.RaftRequest.Kind;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each rule catches its planted fault, in whatever order the steps are seen. */
@Tag("verify")
final class RaftInvariantsTest {
    private static final long NO_COMMIT = -1;

    @Test
    void aLawfulChangeOfLeaderBreaksNoRule() {
        List<Step> steps = List.of(
                sent(append("n1", 1, 4, at(1, 4), at(1, 5))),
                accepted(append("n1", 1, 4, at(1, 4), at(1, 5))),
                sent(append("n1", 1, 5, at(1, 5), at(1, 6))),
                accepted(vote("n3", 2, at(1, 5))),
                sent(append("n3", 2, 6, at(1, 5), at(2, 6))));

        Collections2.permutations(steps)
                .forEach(order -> assertThat(violations(order)).isEmpty());
    }

    @Test
    void twoLeadersInATermAreCaught() {
        assertCaught(
                "two leaders in term 2",
                List.of(sent(append("n1", 2, NO_COMMIT, at(2, 5))), sent(append("n3", 2, NO_COMMIT, at(2, 5)))));
    }

    @Test
    void twoVotesInATermAreCaught() {
        assertCaught("n2 voted twice", List.of(accepted(vote("n1", 2, at(1, 4))), accepted(vote("n3", 2, at(1, 4)))));
    }

    @Test
    void anAcknowledgementThatAVoteOvertookIsCaught() {
        assertCaught(
                "n2 acknowledged 1:5",
                List.of(accepted(append("n1", 1, 4, at(1, 4), at(1, 5))), accepted(vote("n3", 2, at(1, 4)))));
    }

    @Test
    void aLaterLeaderWithoutACommittedEntryIsCaught() {
        Step commit = sent(append("n1", 1, 6, at(1, 6)));

        assertCaught("1:6 of t1 was committed", List.of(commit, sent(append("n3", 2, NO_COMMIT, at(2, 6)))));
        assertCaught("1:6 of t1 was committed", List.of(commit, sent(append("n3", 2, NO_COMMIT, at(2, 5)))));
    }

    @Test
    void twoEntriesAtAnIndexAreCaught() {
        assertCaught(
                "applied",
                List.of(
                        rules -> rules.applying("n1", "group", 5, "one"),
                        rules -> rules.applying("n2", "group", 5, "another")));
    }

    private interface Step extends Consumer<RaftInvariants> {}

    private static void assertCaught(String violation, List<Step> steps) {
        Collections2.permutations(steps)
                .forEach(order ->
                        assertThat(violations(order)).singleElement().asString().contains(violation));
    }

    private static List<String> violations(List<Step> steps) {
        RaftInvariants rules = new RaftInvariants();
        steps.forEach(step -> step.accept(rules));
        return rules.violations();
    }

    private static Step sent(RaftRequest request) {
        return rules -> rules.sent(request);
    }

    private static Step accepted(RaftRequest request) {
        return rules -> rules.accepted(request);
    }

    private static RaftRequest append(String leader, long term, long commitIndex, LogPosition... entries) {
        return new RaftRequest(Kind.APPEND, 1, leader, "n2", term, List.of(entries), commitIndex);
    }

    private static RaftRequest vote(String candidate, long term, LogPosition last) {
        return new RaftRequest(Kind.VOTE, 1, candidate, "n2", term, List.of(last), NO_COMMIT);
    }

    private static LogPosition at(long term, long index) {
        return new LogPosition(term, index);
    }
}
