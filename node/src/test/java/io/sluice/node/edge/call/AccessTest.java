package io.sluice.node.edge.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccessTest {
    @ParameterizedTest
    @CsvSource({
        "operator, *, true",
        "operator, sqs:*, false",
        "tenant, *, false",
        "tenant, s*, false",
        "tenant, sluice:*, true",
        "tenant, sluice:GetCluster, false"
    })
    void aTenantAdministersOnlyIfItsKeySaysSo(String account, String pattern, boolean allowed) {
        Identity identity = new Identity(account, "key", "id", new Scope(List.of(pattern), List.of("*")), false);
        Caller caller = new Caller(identity, Optional.empty(), false);

        boolean decided = Access.ofCluster(caller, Action.ofAdministration("OpenSnapshot"), "operator")
                .match(action -> true, denial -> false);

        assertThat(decided).isEqualTo(allowed);
    }
}
