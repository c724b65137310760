package io.sluice.node.app.config;

import io.sluice.node.model.NodeId;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The whole configuration of a node; {@code deploy/config/node.yaml} explains every key.
 *
 * @param nodeId which member of the cluster this node is
 * @param bindAddress local address of all ports
 * @param dataDir directory of all persistent data; never shared by two processes
 * @param stopTimeout how long an orderly shutdown may take before the process is ended
 * @param warmUpMax how long a node that has started may warm up before it is ready; zero for no warm-up
 * @param healthFile where the node writes its health; empty for nowhere
 */
public record NodeConfig(
        NodeId nodeId,
        String bindAddress,
        Path dataDir,
        Duration stopTimeout,
        Duration warmUpMax,
        String healthFile,
        ClusterSettings cluster,
        StorageSettings storage,
        RaftSettings raft,
        EdgeSettings edge,
        ProviderSettings topics,
        AccessSettings access,
        HttpSettings http,
        TlsSettings tls,
        EncryptionSettings encryption,
        TierSettings tier,
        FirehoseSettings firehose,
        List<RemoteSettings> remotes,
        LoggingSettings logging)
        implements Section {
    private static final String LOOPBACK = "localhost|::1|127\\..*";

    public NodeConfig {
        RangeCheck.text("bindAddress", bindAddress, "[A-Za-z0-9._:-]{1,253}", "a local address or host name");
        RangeCheck.holds(!dataDir.toString().isBlank(), "dataDir", "must not be empty");
        firehose.requireApartFrom("dataDir", dataDir.toString());
        firehose.requireApartFrom("tier.location", tier.location());
        remotes = List.copyOf(remotes);
        RangeCheck.holds(
                remotes.stream().map(RemoteSettings::name).distinct().count() == remotes.size(),
                "remotes",
                "a name appears twice");
        RangeCheck.range("stopTimeout", stopTimeout, "1s", "90m");
        RangeCheck.range("warmUpMax", warmUpMax, "0s", "10m");
        RangeCheck.holds(
                cluster.member(nodeId).isPresent(),
                "nodeId",
                nodeId + " is not among cluster.members "
                        + cluster.members().stream().map(MemberSettings::id).toList());
    }

    /** A server whose queues links may use; {@code deploy/config/node.yaml} explains each key. */
    public record RemoteSettings(
            String name,
            String region,
            @Default("") String endpoint,
            @Default("") String caFile,
            @Default("") String profile,
            @Default("") List<String> accounts)
            implements Section {
        public RemoteSettings {
            accounts = List.copyOf(accounts);
            RangeCheck.text("name", name, "[\\w.-]{1,64}", "up to 64 letters, digits, dots, hyphens and underscores");
            RangeCheck.text("region", region, "[a-z0-9-]{1,32}", "a region such as eu-west-1");
            RangeCheck.text(
                    "endpoint",
                    endpoint,
                    "|https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?/?",
                    "a URL without a path, such as https://core.example.com:4566");
            accounts.forEach(account -> RangeCheck.text("accounts", account, "[0-9]{12}", "12 digits"));
        }

        /** Without a scheme's own port, which a signature leaves out. */
        public URI url() {
            return URI.create((endpoint.isEmpty()
                            ? "https://sqs." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "")
                            : endpoint.replaceFirst("/$", "")
                                    .replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2"))
                    + "/");
        }
    }

    /** The defaults: the first of three nodes on the local machine. */
    public static NodeConfig defaults() {
        return new NodeConfig(
                new NodeId("n1"),
                "127.0.0.1",
                Path.of("data"),
                Duration.ofSeconds(15),
                Duration.ofSeconds(12),
                "",
                ClusterSettings.defaults(),
                StorageSettings.defaults(),
                RaftSettings.defaults(),
                EdgeSettings.defaults(),
                ProviderSettings.defaults(),
                AccessSettings.defaults(),
                HttpSettings.defaults(),
                TlsSettings.defaults(),
                EncryptionSettings.defaults(),
                TierSettings.defaults(),
                FirehoseSettings.defaults(),
                List.of(),
                LoggingSettings.defaults());
    }

    /** This node's own entry in the member list. */
    public MemberSettings self() {
        return cluster.member(nodeId).orElseThrow();
    }

    /** Tells of a node that listens on loopback, though the members are on several machines. */
    public Optional<String> warning() {
        boolean severalMachines =
                cluster.members().stream().map(MemberSettings::host).distinct().count() > 1;
        return severalMachines
                        && bindAddress.matches(LOOPBACK)
                        && !self().host().matches(LOOPBACK)
                ? Optional.of("bindAddress is " + bindAddress + ", so the other nodes cannot reach this one at "
                        + self().host() + "; set it to that address, or to 0.0.0.0")
                : Optional.empty();
    }
}
