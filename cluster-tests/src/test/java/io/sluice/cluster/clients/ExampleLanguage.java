package io.sluice.cluster.clients;

import java.nio.file.Path;
import java.util.List;

/** How the programs of {@code deploy/examples/programs} are started. */
enum ExampleLanguage {
    JAVA,
    PYTHON,
    GO,
    JAVASCRIPT,
    BOTO3;

    /** @param installed the folder, within that of the installed clients, of those that use these clients */
    record Programs(Path sources, String installed) {}

    List<String> command(Programs programs, String program) {
        return switch (this) {
            case JAVA ->
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        ForeignClient.root().resolveSibling("client/cli/target/sluice-cli.jar") + ":"
                                + programs.sources().resolve("java"),
                        programs.sources() + "/java/io/sluice/examples/" + Character.toUpperCase(program.charAt(0))
                                + program.substring(1) + ".java");
            case PYTHON ->
                ClientPackage.PYTHON.program(programs.installed() + program).command();
            case GO -> ClientPackage.GO.program(programs.installed() + program).command();
            case JAVASCRIPT ->
                ClientPackage.TYPESCRIPT.program(programs.installed() + program).command();
            case BOTO3 ->
                List.of(
                        "env",
                        "PYTHONPATH=" + ForeignClient.root().resolve("target/python"),
                        "python3",
                        programs.sources() + "/boto3/" + program + ".py");
        };
    }
}
