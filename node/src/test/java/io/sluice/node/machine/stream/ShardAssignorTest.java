package io.sluice.node.machine.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardLease;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShardAssignorTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void oneOwnerHasAllShardsAndKeepsThemUntilItLeaves(long seed) {
        Random random = new Random(seed);
        List<GroupMember> members = new ArrayList<>();
        List<ShardLease> leases = new ArrayList<>(List.of(ShardLease.unread(0)));
        long owner = 0;
        for (long version = 1; version < 300; version++) {
            switch (random.nextInt(3)) {
                case 0 -> members.add(new GroupMember(version, "n" + version, 3_000));
                case 1 -> members.removeIf(member -> random.nextInt(3) == 0);
                default -> leases.add(ShardLease.unread(leases.size()).withWeight(1 + random.nextInt(9)));
            }
            leases = new ArrayList<>(ShardAssignor.assign(new ConsumerGroup("g", 1, version, members), leases, true));

            List<Long> ids = members.stream().map(GroupMember::id).toList();
            owner = ids.contains(owner) ? owner : leases.get(0).owner();
            assertThat(leases).extracting(ShardLease::owner).containsOnly(owner);
            assertThat(leases)
                    .extracting(ShardLease::state)
                    .containsOnly(ids.isEmpty() ? LeaseState.FREE : LeaseState.OWNED);
        }
    }
}
