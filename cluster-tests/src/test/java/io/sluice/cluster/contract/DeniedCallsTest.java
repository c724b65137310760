package io.sluice.cluster.contract;

import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.SharedCluster;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Every operation is refused, by each protocol, to one who has proved who he is and may do nothing with queues. */
@Tag("ci")
final class DeniedCallsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    /** The root key makes other keys, and has no queues. */
    @TestFactory
    Stream<DynamicTest> isDenied() {
        AwsCredentialsIdentity root = AwsCredentialsIdentity.create(AccessKeys.ROOT.keyId(), AccessKeys.ROOT.secret());
        ApiProtocols faces = new ApiProtocols(CLUSTER.get(), new HttpCalls(SqsModel.read(), Optional.of(root)));
        return Samples.operations().stream()
                .map(operation -> DynamicTest.dynamicTest(operation, () -> {
                    String request = Samples.of(operation, "refused-jobs");
                    faces.provoke(ErrorCase.of(operation, AwsError.ACCESS_DENIED, request), Stage.parsed(request), "");
                }));
    }
}
