package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Hosts on one machine: network namespaces, joined by a bridge in a namespace of its own, whose links can fail. No
 * address and no packet leaves the namespaces. Their names hold the process id of who made them, so what a test that
 * crashed left behind is found and removed by the next one.
 */
public final class TestNetwork implements AutoCloseable {
    private static final String NAME = "sluice-test-";
    private static final String SUBNET = "10.77.0.";
    private static final String SWITCH = "switch";

    private final String prefix;
    private final List<Host> hosts;

    /** A namespace with its address; the number is the end of the address. */
    public record Host(int number, String name) {}

    private TestNetwork(String prefix, int nodes) {
        this.prefix = prefix;
        this.hosts = IntStream.rangeClosed(1, nodes + 1)
                .mapToObj(number -> new Host(number, prefix + (number > nodes ? "client" : "n" + number)))
                .toList();
    }

    /** Makes hosts for so many nodes and one for clients; empty when this user may not, or {@code ip} is missing. */
    public static Optional<TestNetwork> make(int nodes) {
        removeLeftovers();
        TestNetwork network = new TestNetwork(NAME + ProcessHandle.current().pid() + "-", nodes);
        if (Commands.attempt("ip", "netns", "add", network.prefix + SWITCH).exitCode() != 0
                || Commands.attempt("nft", "--version").exitCode() != 0) {
            network.close();
            return Optional.empty();
        }
        try {
            network.connect();
            return Optional.of(network);
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
    }

    /** The network that another process made. */
    static TestNetwork of(String prefix, int nodes) {
        return new TestNetwork(prefix, nodes);
    }

    private void connect() {
        String hub = prefix + SWITCH;
        Commands.run("ip", "-n", hub, "link", "add", "bridge0", "type", "bridge");
        Commands.run("ip", "-n", hub, "link", "set", "bridge0", "up");
        for (Host host : hosts) {
            String port = "port" + host.number();
            Commands.run("ip", "netns", "add", host.name());
            Commands.run(
                    "ip", "-n", hub, "link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", host.name());
            Commands.run("ip", "-n", hub, "link", "set", port, "master", "bridge0", "up");
            Commands.run("ip", "-n", host.name(), "address", "add", address(host) + "/24", "dev", "eth0");
            Commands.run("ip", "-n", host.name(), "link", "set", "lo", "up");
            Commands.run("ip", "-n", host.name(), "link", "set", "eth0", "up");
        }
    }

    String prefix() {
        return prefix;
    }

    /** Where a node runs, by number from 1. */
    public Host node(int number) {
        return hosts.get(number - 1);
    }

    public Host of(NodeProcess node) {
        return node(node.hostNumber());
    }

    /** Where clients run. */
    public Host client() {
        return hosts.get(hosts.size() - 1);
    }

    String address(Host host) {
        return SUBNET + host.number();
    }

    /** The words before a command that runs it on a host. */
    public List<String> enter(Host host) {
        return List.of("ip", "netns", "exec", host.name());
    }

    /** Cuts a host off from all others, both ways. */
    public void isolate(Host host) {
        hosts.stream().filter(other -> !other.equals(host)).forEach(other -> cut(host, other));
    }

    /** Cuts the links between a node and the other nodes, both ways; clients reach it. */
    public void isolateFromNodes(Host node) {
        hosts.stream()
                .filter(other -> !other.equals(node) && !other.equals(client()))
                .forEach(other -> cut(node, other));
    }

    public void cut(Host one, Host other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Drops all packets from one host to another; those in the other direction arrive. */
    public void cutOneWay(Host from, Host to) {
        addRule(to, "ip saddr " + address(from) + " drop");
    }

    /** Drops the packets above 1,400 bytes from one node to another, as a wrong MTU does. */
    public void loseLargePackets(NodeProcess from, NodeProcess to) {
        addRule(of(to), "ip saddr " + address(of(from)) + " meta length > 1400 drop");
    }

    /** Drops what arrives at a node's peer port. The connections that the node opens itself work. */
    public void closePeerPort(NodeProcess node) {
        addRule(of(node), "tcp dport " + node.peerPort() + " drop");
    }

    /** Drops packets at random on every link, in each direction. */
    public void lose(int percent) {
        hosts.forEach(host -> addRule(host, "iifname eth0 numgen random mod 100 < " + percent + " drop"));
    }

    /** Answers some of the packets between all hosts with a TCP reset. */
    public void reset(int perMille) {
        hosts.forEach(host -> addRule(
                host, "iifname eth0 meta l4proto tcp numgen random mod 1000 < " + perMille + " reject with tcp reset"));
    }

    /** Sends this share of all packets twice, and as many through a slow queue, where later ones overtake them. */
    public void duplicateAndReorder(int percent) {
        String chosen = "oifname eth0 numgen random mod 100 < " + percent;
        for (Host host : hosts) {
            String tc = "tc -n " + host.name();
            Commands.run((tc + " qdisc replace dev eth0 root handle 1: htb").split(" "));
            Commands.run(
                    (tc + " class replace dev eth0 parent 1: classid 1:2 htb rate 64kbit quantum 1500").split(" "));
            inform(
                    host,
                    "add table ip faults\n"
                            + "add chain ip faults leaving { type filter hook output priority 0 ; }\n"
                            + "add rule ip faults leaving " + chosen + " dup to ip daddr\n"
                            + "add rule ip faults leaving " + chosen + " meta priority set 1:2\n");
        }
    }

    /** Returns one of the kernel's network counters, summed over all hosts. */
    public long counter(String name) {
        return hosts.stream()
                .map(host -> Commands.attempt("ip", "netns", "exec", host.name(), "nstat", "-asz", name)
                        .output())
                .mapToLong(output -> Long.parseLong(output.replaceFirst("(?s).*" + name + " +(\\d+).*", "$1")))
                .sum();
    }

    private void addRule(Host host, String rule) {
        inform(
                host,
                "add table inet faults\n"
                        + "add chain inet faults arriving { type filter hook input priority 0 ; }\n"
                        + "add rule inet faults arriving " + rule + "\n");
    }

    /** Makes all links whole. */
    public void heal() {
        hosts.forEach(host -> inform(
                host,
                "add table inet faults\ndelete table inet faults\nadd table ip faults\ndelete table ip faults\n"));
    }

    private void inform(Host host, String rules) {
        List<String> command = new ArrayList<>(enter(host));
        command.addAll(List.of("nft", "-f", "-"));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().write(rules.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException("nft refused on " + host + ": " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run nft on " + host, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while nft ran on " + host, e);
        }
    }

    private static void removeLeftovers() {
        Function<String, Optional<ProcessHandle>> maker = name ->
                ProcessHandle.of(Long.parseLong(name.substring(NAME.length()).replaceFirst("-.*", "")));
        names().stream().filter(name -> maker.apply(name).isEmpty()).forEach(TestNetwork::remove);
    }

    private static List<String> names() {
        return Commands.attempt("ip", "netns", "list")
                .output()
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .filter(name -> name.matches(NAME + "\\d+-.*"))
                .collect(Collectors.toList());
    }

    /** Ends what still runs in a namespace, and removes it with its links. */
    private static void remove(String name) {
        Commands.attempt("ip", "netns", "pids", name)
                .output()
                .lines()
                .filter(line -> line.matches("\\d+"))
                .forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly));
        Commands.attempt("ip", "netns", "delete", name);
    }

    /** Removes the namespaces, and ends what still runs in them. */
    @Override
    public void close() {
        names().stream().filter(name -> name.startsWith(prefix)).forEach(TestNetwork::remove);
    }
}
