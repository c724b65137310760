package io.sluice.client.cli.local;

import io.sluice.client.cli.admin.DurableFiles;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The process of one node on this machine. Its folder has its configuration, data, log and process id. */
record LocalNode(Installation installation, int number, Path folder, int grpcPort) {
    /** The node's own stopTimeout is 15 s, and it may write its archive of classes. */
    private static final Duration STOP = Duration.ofSeconds(30);

    private static final Duration KILL = Duration.ofSeconds(10);
    private static final String SHARED_WARM_UP_MAX = "18s";

    private static final Pattern SETS_WARM_UP_MAX = Pattern.compile("^[^#\\n]*warmUpMax", Pattern.MULTILINE);
    /** In a member's braces, as {@code sluice up} wrote it before 0.5.0, or on a line of its own. */
    private static final Pattern RAFT_PORT = Pattern.compile(", *raftPort: *\\d+|(?m)^ +raftPort:.*\\R");

    private static final int POLL_MILLIS = 100;

    enum State {
        RUNNING,
        PAUSED,
        DOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Path configuration() {
        return folder.resolve("node.yaml");
    }

    Path log() {
        return folder.resolve("node.log");
    }

    String address() {
        return "127.0.0.1:" + grpcPort;
    }

    /** Of its last process; empty if it never had one. */
    String pid() throws IOException {
        return Files.exists(folder.resolve("pid"))
                ? Files.readString(folder.resolve("pid")).strip()
                : "";
    }

    /** An id that the system has given to another process since is not taken for this node's. */
    State state() throws IOException {
        String process = ps("stat=", "args=");
        if (!process.contains("--config " + configuration())) {
            return State.DOWN;
        }
        return process.startsWith("T") ? State.PAUSED : State.RUNNING;
    }

    /** In whole seconds, as {@code ps} prints it; empty if its process has ended. */
    Optional<String> cpuTime() throws IOException {
        return Optional.of(ps("time=")).filter(time -> !time.isEmpty());
    }

    boolean listens() {
        return isTaken(grpcPort);
    }

    /** Others at our ports would answer for nodes that could not start. */
    static void requireFree(int port) {
        if (isTaken(port)) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "port " + port
                            + " is taken, perhaps by a cluster of another --data: take that one down, or add --port");
        }
    }

    private static boolean isTaken(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * Starts it unless it has a process. It outlives the terminal and its Ctrl-C.
     *
     * @param withOthers nodes that warm up at the same time share the cores, and get longer for it
     */
    void start(NodeJvmOptions options, boolean withOthers) throws IOException {
        if (state() != State.DOWN) {
            return;
        }
        requireFree(grpcPort);
        removeRaftPorts();
        ProcessBuilder node = new ProcessBuilder(
                "bash",
                "-c",
                "trap '' HUP INT; exec \"$0\" \"$@\" </dev/null",
                installation.launcher().resolveSibling("sluice-node").toString(),
                "--config",
                configuration().toString());
        node.environment().put(NodeJvmOptions.VARIABLE, options.text());
        node.environment().putAll(NodeJvmOptions.HEAP);
        if (withOthers
                && !SETS_WARM_UP_MAX
                        .matcher(Files.readString(configuration(), StandardCharsets.ISO_8859_1))
                        .find()) {
            node.environment().putIfAbsent("SLUICE_WARM_UP_MAX", SHARED_WARM_UP_MAX);
        }
        if (number == 1) {
            node.environment().put("NEW_CLASS_ARCHIVE", newArchive().toString());
        }
        Process started = node.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
        Files.writeString(folder.resolve("pid"), started.pid() + "\n");
    }

    /** A node refuses that setting, but 0.4.0 needs it, so the former file is kept for a rollback. */
    private void removeRaftPorts() throws IOException {
        String before = Files.readString(configuration(), StandardCharsets.ISO_8859_1);
        String after = RAFT_PORT.matcher(before).replaceAll("");
        if (!after.equals(before)) {
            Files.copy(configuration(), folder.resolve("node.yaml.old"), StandardCopyOption.REPLACE_EXISTING);
            DurableFiles.write(configuration(), after.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Asks it to stop; returns false if it had no process. */
    boolean beginStop() throws IOException {
        return signal("CONT") && signal("TERM");
    }

    void finishStop() throws IOException, InterruptedException {
        if (!endsWithin(STOP)) {
            kill();
        } else if (number == 1 && Files.exists(newArchive())) {
            Files.move(newArchive(), installation.nodeArchive(), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    void kill() throws IOException, InterruptedException {
        if (signal("KILL") && !endsWithin(KILL)) {
            throw new CommandFailure(ExitCode.ERROR, "process " + pid() + " does not die");
        }
    }

    /** Returns false if it has no process. */
    boolean signal(String name) throws IOException {
        boolean runs = state() != State.DOWN;
        if (runs) {
            output(List.of("bash", "-c", "kill -$0 \"$1\"", name, pid()));
        }
        return runs;
    }

    /** A zombie has ended too: a container may have no process that collects it. */
    private boolean endsWithin(Duration time) throws IOException, InterruptedException {
        for (long endNanos = System.nanoTime() + time.toNanos(); !ps("stat=").matches("(Z[^l]*)?"); ) {
            if (System.nanoTime() - endNanos > 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return true;
    }

    /** Node 1 writes it while it stops, if there is no current archive. */
    private Path newArchive() {
        return Path.of(installation.nodeArchive() + ".new");
    }

    private String ps(String... columns) throws IOException {
        List<String> command = new ArrayList<>(List.of("ps", "-ww", "-p", pid()));
        Stream.of(columns).forEach(column -> command.addAll(List.of("-o", column)));
        return pid().isEmpty() ? "" : output(command);
    }

    /** Runs a program to its end. */
    static String output(List<String> command) throws IOException {
        try (InputStream out = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
