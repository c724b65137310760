package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node as a process of its own, with its directory, its log and the signals it may get. */
public final class NodeProcess {
    /** How long an orderly stop may take before the process is killed. */
    private static final long STOP_SECONDS_MAX = 30;

    /**
     * Turns off the optimizing compiler, which costs a short life half its CPU. That alone would shrink the code cache
     * to 48 MB.
     */
    static final List<String> C1_ONLY = List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m");

    /** Zero unless a test sets it, because few tests need a warm node. */
    public static final String WARM_UP_MAX = "SLUICE_WARM_UP_MAX";

    /** Set for nodes with access keys, unless a test sets it. Empty for the node's own default. */
    public static final String SEALING_FILE = "SLUICE_ACCESS_SEALING_FILE";

    /** The same for all clusters, so that one can restore the backup of another. */
    public static final Path SEALING_KEY =
            Path.of("src/test/resources/sealing.txt").toAbsolutePath();

    /** As the launcher starts a node. */
    private static final List<String> JVM =
            List.of("@" + Path.of("../deploy/launcher/node.options").toAbsolutePath(), "-Xms48m");

    /** Nodes get this option if the test's JVM has it: not every system knows it. */
    private static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

    private final Member member;
    private final Path directory;
    private final Path configuration;
    private final Path dataDirectory;
    private final Path log;
    private final int number;
    private final ClusterPlan plan;

    private final Map<String, String> settings;
    /** Empty for that of this build. */
    private Optional<Path> program;

    private List<Member> members = List.of();
    private @Nullable Process process;
    private Optional<BiFunction<Path, Map<String, String>, Process>> embedded = Optional.empty();

    NodeProcess(Member member, int number, Path directory, Path dataDirectory, ClusterPlan plan) {
        this.member = member;
        this.directory = directory;
        this.configuration = directory.resolve(member.id() + ".yaml");
        this.dataDirectory = dataDirectory;
        this.log = directory.resolve(member.id() + ".log");
        Map<String, String> all = new TreeMap<>(plan.settings());
        all.putIfAbsent(WARM_UP_MAX, "0s");
        if (plan.needsKeys()) {
            all.putIfAbsent(SEALING_FILE, SEALING_KEY.toString());
        }
        if (plan.tls()) {
            all.putAll(Certificates.in(directory).settings(member.id()));
        }
        this.settings = all;
        this.number = number;
        this.plan = plan;

        this.program = plan.program();
    }

    private List<String> command(List<String> archiveOptions) {
        Path jar = program.orElseGet(
                () -> Path.of(Objects.requireNonNull(System.getProperty("sluice.node.jar"), "sluice.node.jar")));
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException(jar + " is missing: build it with ./mvnw package");
        }
        List<String> words = new ArrayList<>();
        plan.network().ifPresent(network -> words.addAll(network.enter(network.node(number))));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.add("-Xmx" + plan.heapMegabytes() + "m");
        words.addAll(JVM);
        words.addAll(C1_ONLY);
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(HUGE_PAGES)) {
            words.add(HUGE_PAGES);
        }
        if (program.isEmpty()) {
            words.addAll(archiveOptions); // they name an archive of this build's classes
        }
        words.addAll(List.of("-jar", jar.toAbsolutePath().normalize().toString()));
        words.addAll(List.of("--config", configuration.toString()));
        return List.copyOf(words);
    }

    synchronized void writeConfiguration(List<Member> listed) throws IOException {
        members = listed;
        Files.createDirectories(dataDirectory);
        Files.writeString(configuration, member.configuration(members, dataDirectory.toString(), program.isPresent()));
    }

    /** The node's id, such as {@code n1}. */
    public String id() {
        return member.id();
    }

    /** Where clients call over gRPC. */
    public int grpcPort() {
        return member.grpcPort();
    }

    /** Where clients call over HTTP. */
    public int httpPort() {
        return member.httpPort();
    }

    /** Where other nodes call. */
    public int peerPort() {
        return member.peerPort();
    }

    /** Sets a variable of the environment from the next start on. */
    public synchronized void set(String variable, String value) {
        settings.put(variable, value);
    }

    public synchronized long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /** Runs the node's program with further arguments, and waits for its end. */
    public Commands.Result run(String... arguments) {
        return Commands.attempt(Stream.concat(command(ClassArchive.options()).stream(), Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** The arguments by which {@code sluice node} names this node and its address. */
    public String place() {
        String ports = grpcPort() + "," + httpPort() + "," + peerPort();
        return "%s --host %s --ports %s"
                .formatted(id(), member.host(), plan.program().isPresent() ? ports + "," + member.raftPort() : ports);
    }

    int hostNumber() {
        return number;
    }

    Member member() {
        return member;
    }

    /** Where the node keeps what must survive it. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** Everything that the process printed, over all its starts. */
    public Path log() {
        return log;
    }

    /** The lines in which the process said why it ended by itself, over all its starts. */
    List<String> reasonsForEnding() throws IOException {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("sluice-node: ")).toList();
        }
    }

    /** True while the process runs, paused or not. */
    public synchronized boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** From its next start on the node runs this jar, with a file that fits it; empty for that of this build. */
    public synchronized void install(Optional<Path> jar) {
        program = jar;
        try {
            writeConfiguration(members);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on the node is started by this function, which gets its configuration file and its variables. */
    public synchronized void startBy(BiFunction<Path, Map<String, String>, Process> starter) {
        embedded = Optional.of(starter);
    }

    /** Starts the process unless it runs; does not wait until it is ready. */
    public void start() {
        start(ClassArchive.options());
    }

    synchronized void start(List<String> archiveOptions) {
        if (isAlive()) {
            return;
        }
        if (embedded.isPresent()) {
            process = embedded.get().apply(configuration, Map.copyOf(settings));
            return;
        }
        ProcessBuilder builder = new ProcessBuilder(command(archiveOptions))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("SLUICE_"));
        builder.environment().putAll(settings);
        try {
            process = builder.start();
            NodeStarts.add(log, 1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + id(), e);
        }
    }

    public Duration cpuTime() {
        return ProcessHandle.of(pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    /** What the process takes of memory now, once its heap was collected. */
    public synchronized Footprint footprint() {
        if (process == null) {
            throw new IllegalStateException(id() + " was never started");
        }
        long pid = process.pid();
        return Footprint.withoutGarbage(log, () -> Footprint.of(pid));
    }

    /** SIGKILL: nothing is flushed, nobody is told. Returns when the process is gone. */
    public synchronized void kill() {
        if (process != null) {
            process.destroyForcibly();
            await(process, STOP_SECONDS_MAX);
        }
    }

    /** SIGTERM, and SIGKILL when it takes too long. True when the process ended by itself. */
    public synchronized boolean stop() {
        if (process == null) {
            return true;
        }
        process.destroy();
        boolean orderly = await(process, STOP_SECONDS_MAX);
        if (!orderly) {
            kill();
        }
        return orderly;
    }

    /** SIGSTOP: the process stands still and its connections stay open. */
    public void pause() {
        signal("STOP");
    }

    /** Lets it stand still during this, and go on afterwards in any case. */
    public void whilePaused(Runnable during) {
        pause();
        try {
            during.run();
        } finally {
            resume();
        }
    }

    /** SIGCONT: it goes on as if no time had passed. */
    public void resume() {
        signal("CONT");
    }

    /** Kills the process and deletes what it kept, as if it had a new disk. */
    public synchronized void wipe() throws IOException {
        kill();
        Directories.delete(dataDirectory);
        Files.createDirectories(dataDirectory);
    }

    private synchronized void signal(String name) {
        if (process == null) {
            throw new IllegalStateException(id() + " was never started");
        }
        Commands.run("kill", "-" + name, Long.toString(process.pid()));
    }

    private static boolean await(Process process, long seconds) {
        try {
            return process.waitFor(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a node was to end", e);
        }
    }

    @Override
    public String toString() {
        return id();
    }

    /** From the next start on, libfaketime changes its wall clock as this variable says. */
    public void fakeWallClock(String variable, String value) {
        set("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1");
        set("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        set("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        set(variable, value);
    }
}
