package io.sluice.node.model.stream;

import java.util.List;
import java.util.Optional;

/**
 * A consumer group of a stream.
 *
 * @param id never used again within the stream
 * @param version rises with each change of members or owners
 */
public record ConsumerGroup(String name, long id, long version, List<GroupMember> members) {
    public ConsumerGroup {
        members = List.copyOf(members);
    }

    public Optional<GroupMember> member(long wanted) {
        return members.stream().filter(member -> member.id() == wanted).findFirst();
    }
}
