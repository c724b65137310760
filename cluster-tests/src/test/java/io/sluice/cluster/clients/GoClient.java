package io.sluice.cluster.clients;

import io.sluice.cluster.harness.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The Go client with grpc-go, which uses a topic and a stream. */
final class GoClient {
    private GoClient() {}

    static ForeignClient ready() {
        Path program = ForeignClient.root().resolve("target/go-client");
        Prerequisites.require(Files.exists(program), "The Go client", "cluster-tests/src/test/go/build.sh");
        return new ForeignClient("Go", List.of(program.toString()), Map.of());
    }
}
