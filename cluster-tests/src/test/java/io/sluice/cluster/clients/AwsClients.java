package io.sluice.cluster.clients;

import io.sluice.client.AccessCredentials;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Debian's boto3 and command line, which speak the query protocol, and AWS's SDK for JavaScript, which does not. */
final class AwsClients {
    private static final String REMEDY = "apt-get install -y python3-boto3 awscli";
    private static final Map<String, String> CREDENTIALS = Map.of(
            "AWS_ACCESS_KEY_ID", "any",
            "AWS_SECRET_ACCESS_KEY", "any",
            "AWS_DEFAULT_REGION", "us-east-1",
            "AWS_PAGER", "",
            "AWS_EC2_METADATA_DISABLED", "true");

    private AwsClients() {}

    /** Debian's boto3. */
    static ForeignClient boto() {
        String python = "/usr/bin/python3";
        if (Commands.attempt(python, "-c", "import boto3").exitCode() != 0) {
            throw Prerequisites.missing("Python with boto3", REMEDY);
        }
        Path program = ForeignClient.root().resolve("src/test/python/aws_client.py");
        return new ForeignClient("boto3", List.of(python, program.toString()), CREDENTIALS);
    }

    /** AWS's SDK for JavaScript. */
    static ForeignClient javaScript() {
        return javaScript("aws_client.js");
    }

    static ForeignClient javaScript(String file) {
        Path directory = ForeignClient.root().resolve("src/test/node");
        if (!Files.isDirectory(directory.resolve("node_modules/@aws-sdk/client-sqs"))) {
            throw Prerequisites.missing("@aws-sdk/client-sqs", "npm ci --prefix cluster-tests/src/test/node");
        }
        Path program = directory.resolve(file);
        return new ForeignClient("AWS SDK for JavaScript", List.of("node", program.toString()), CREDENTIALS);
    }

    /** The consumer of npm's library of that name, upon AWS's SDK for JavaScript. */
    static ForeignClient sqsConsumer() {
        Path directory = ForeignClient.root().resolve("src/test/node");
        if (!Files.isDirectory(directory.resolve("node_modules/sqs-consumer"))) {
            throw Prerequisites.missing("sqs-consumer", "npm ci --prefix cluster-tests/src/test/node");
        }
        Path program = directory.resolve("sqs_consumer_client.js");
        return new ForeignClient("sqs-consumer", List.of("node", program.toString()), CREDENTIALS);
    }

    /** AWS's own JMS over SQS. */
    static ForeignClient jms() {
        return program("JMS", "io.sluice.foreign.jms.JmsProgram");
    }

    /** Spring's listeners. */
    static ForeignClient spring() {
        return program("Spring", "io.sluice.foreign.spring.SpringProgram");
    }

    static ForeignClient springTopics() {
        return program("Spring", "io.sluice.foreign.spring.SpringTopicProgram");
    }

    /** A program of the module that is built for this before. */
    private static ForeignClient program(String language, String main) {
        Path target = ForeignClient.root().resolve("foreign-clients").resolve("target");
        String classPath = target.resolve("sluice-foreign-clients.jar") + ":" + target.resolve("lib") + "/*";
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ForeignClient(
                language, List.of(java, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", classPath, main), CREDENTIALS);
    }

    /** Runs the command line on a node; its output, which must be that of a success. */
    static String cli(String endpoint, String... words) {
        return cli(new AccessCredentials("any", "any"), endpoint, words);
    }

    /** The same with this key. */
    static String cli(AccessCredentials key, String endpoint, String... words) {
        return aws(
                key, endpoint, Stream.concat(Stream.of("sqs"), Stream.of(words)).toList());
    }

    /** The words begin with the service. */
    static String aws(AccessCredentials key, String endpoint, List<String> words) {
        String program = "/usr/bin/aws";
        if (!Files.isExecutable(Path.of(program))) {
            throw Prerequisites.missing("the AWS command line", REMEDY);
        }
        List<String> command = new ArrayList<>(List.of("env"));
        CREDENTIALS.forEach((name, value) -> command.add(name + "=" + value));
        // The later one of two counts.
        command.add("AWS_ACCESS_KEY_ID=" + key.keyId());
        command.add("AWS_SECRET_ACCESS_KEY=" + key.secret());
        command.addAll(List.of(program, "--endpoint-url", endpoint, "--output", "json"));
        command.addAll(words);
        Commands.Result result = Commands.attempt(command.toArray(String[]::new));
        if (result.exitCode() != 0) {
            throw new AssertionError(String.join(" ", words) + " failed: " + result.output());
        }
        return result.output();
    }

    /** A program with the packages of requirements.txt, which are newer than those of the system. */
    static ForeignClient python(String file) {
        Path packages = ForeignClient.root().resolve("target/python");
        if (!Files.isDirectory(packages)) {
            throw Prerequisites.missing(
                    "Celery with boto3",
                    "pip install --target cluster-tests/target/python"
                            + " -r cluster-tests/src/test/python/requirements.txt");
        }
        Map<String, String> environment = new TreeMap<>(CREDENTIALS);
        environment.put("PYTHONPATH", packages.toString());
        Path program = ForeignClient.root().resolve("src/test/python").resolve(file);
        return new ForeignClient(file, List.of("python3", program.toString()), environment);
    }

    /** A worker upon a major version of the Kinesis Client Library. */
    static ForeignClient kcl(int version) {
        Path built = ForeignClient.root().resolve("target/kcl/" + version);
        if (!Files.isDirectory(built)) {
            throw Prerequisites.missing("the KCL", "cluster-tests/src/test/kcl/build.sh");
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ForeignClient(
                "KCL " + version,
                List.of(
                        java,
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Daws.region=us-east-1",
                        "-cp",
                        built + ":" + built + "/*",
                        List.of("LegacyWorker", "SchedulerWorker", "MeasuredWorker")
                                .get(version - 1)),
                CREDENTIALS);
    }
}
