package io.sluice.cluster.clients;

import io.sluice.cluster.harness.ClusterExtension;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The console over 10,000 queues. */
@Tag("release")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class ManyQueuesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofThree();

    @Test
    void theirListTakesOneCall() throws IOException {
        Browser.run(
                "many-queues.js",
                URI.create(CLUSTER.get().httpAddress(CLUSTER.get().node(1))));
    }
}
