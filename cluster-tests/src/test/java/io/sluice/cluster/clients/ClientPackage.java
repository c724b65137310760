package io.sluice.cluster.clients;

import io.sluice.cluster.harness.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Sluice's clients in other languages, as they are installed from their packages. */
enum ClientPackage {
    PYTHON,
    GO,
    TYPESCRIPT;

    ForeignClient program(String name) {
        return program(name, Map.of());
    }

    ForeignClient program(String name, Map<String, String> environment) {
        Path installed = ForeignClient.root().resolve("target/clients");
        Prerequisites.require(
                Files.exists(installed.resolve("example")),
                "The installed clients",
                "cluster-tests/src/test/clients/build.sh");
        String path = installed.resolve(name).toString();
        List<String> command = switch (this) {
            case PYTHON -> List.of("python3", path + ".py");
            case GO -> List.of(path);
            case TYPESCRIPT -> List.of("node", path + ".mjs");
        };
        return new ForeignClient(name(), command, environment);
    }
}
