package io.sluice.cluster.harness;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** SeaweedFS on loopback, with a bucket named {@code backups} that only signed requests may use. */
public final class S3Server implements AutoCloseable {
    private static final String KEY = "backup-key";
    private static final String SECRET = "backup-secret";

    private final ProcessBuilder program;
    private final String url;
    private Process process;

    public S3Server(Path folder) throws IOException {
        Path directory = folder.toAbsolutePath();
        Prerequisites.requireProgram("weed", "install SeaweedFS");
        Prerequisites.requireProgram("aws", "apt-get install -y awscli");
        Files.createDirectories(directory);
        Path identities = Files.writeString(directory.resolve("s3.json"), """
        {"identities": [{"name": "backup", "actions": ["Admin", "Read", "Write", "List"],
          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
        """.formatted(KEY, SECRET));
        List<String> command = new ArrayList<>(List.of(
                "weed",
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=100",
                "-s3",
                "-s3.port.iceberg=0",
                "-s3.config=" + identities));
        int port = 0;
        for (String server : List.of("master", "volume", "filer", "s3")) {
            List<Integer> ports = Ports.free(2);
            port = ports.get(0);
            command.addAll(List.of("-" + server + ".port=" + port, "-" + server + ".port.grpc=" + ports.get(1)));
        }
        this.url = "http://127.0.0.1:" + port;
        this.program = new ProcessBuilder(command)
                .directory(directory.toFile()) // where it looks for notification.toml
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile());
        this.process = program.start();
    }

    /** Waits for the server, creates the bucket, and returns the environment of a client. */
    public Map<String, String> awaitBucket() {
        Map<String, String> environment = Map.of(
                "AWS_ACCESS_KEY_ID",
                KEY,
                "AWS_SECRET_ACCESS_KEY",
                SECRET,
                "AWS_ENDPOINT_URL_S3",
                url,
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true");
        ProcessBuilder create = new ProcessBuilder("aws", "--endpoint-url", url, "s3", "mb", "s3://backups");
        create.environment().putAll(environment);
        Awaitility.await("a bucket")
                .atMost(Duration.ofMinutes(2))
                .until(() -> Commands.attempt(create), result -> result.exitCode() == 0);
        return environment;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Lets the server stand still meanwhile, with its connections open. */
    public void whileFrozen(Runnable during) {
        Commands.run("kill", "-STOP", Long.toString(process.pid()));
        try {
            during.run();
        } finally {
            Commands.run("kill", "-CONT", Long.toString(process.pid()));
        }
    }

    /** The sizes of the objects in the bucket, by AWS's command line. */
    public List<Long> objectSizes(Map<String, String> environment) {
        ProcessBuilder list =
                new ProcessBuilder("aws", "--endpoint-url", url, "s3", "ls", "--recursive", "s3://backups");
        list.environment().putAll(environment);
        return Commands.attempt(list)
                .output()
                .lines()
                .map(line -> Long.valueOf(line.split(" +", 4)[2]))
                .toList();
    }

    /** For each status in turn, lets another server on the same port answer all requests with it meanwhile. */
    public void whileAnswering(List<Integer> statuses, Runnable during) throws IOException {
        close();
        for (int status : statuses) {
            HttpServer refusing = HttpServer.create(
                    new InetSocketAddress(
                            InetAddress.getLoopbackAddress(), URI.create(url).getPort()),
                    0);
            refusing.createContext("/", exchange -> {
                try (exchange) {
                    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                    exchange.sendResponseHeaders(status, -1);
                }
            });
            refusing.start();
            try {
                during.run();
            } finally {
                refusing.stop(0);
            }
        }
        process = program.start();
    }
}
