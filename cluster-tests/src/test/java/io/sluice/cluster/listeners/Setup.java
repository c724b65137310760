package io.sluice.cluster.listeners;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/**
 * The set-ups that we ship. Each reads its own files and takes its own steps, but a folder stands in for the file
 * system of each machine or container.
 */
enum Setup {
    DEBIAN_PACKAGE {
        @Override
        List<Machine> prepare(Path folder) throws IOException {
            return List.of(new Machine(folder, Files.readString(DEPLOY.resolve("debian/node.yaml")), Map.of()));
        }
    },

    /** As a single node. */
    IMAGE {
        @Override
        List<Machine> prepare(Path folder) throws IOException {
            Map<String, String> variables = variablesOfImage();
            variables.put(
                    "SLUICE_CLUSTER_MEMBERS", "[{id: n1, host: n1, grpcPort: 4565, httpPort: 4566, peerPort: 4567}]");
            return List.of(new Machine(folder, "", variables));
        }
    },

    COMPOSE {
        @Override
        List<Machine> prepare(Path folder) throws IOException {
            // Unlike Jackson, this reader merges keys.
            Object file = new Yaml().load(Files.readString(DEPLOY.resolve("compose.yaml")));
            JsonNode services = new ObjectMapper().valueToTree(file).path("services");
            List<Machine> nodes = new ArrayList<>();
            for (Map.Entry<String, JsonNode> service : services.properties()) {
                Map<String, String> variables = variablesOfImage();
                service.getValue()
                        .path("environment")
                        .forEachEntry((name, value) -> variables.put(name, value.asText()));
                Machine machine = new Machine(folder.resolve(service.getKey()), "", variables);
                for (JsonNode mount : service.getValue().path("volumes")) {
                    String[] parts = mount.asText().split(":", -1);
                    machine.mount(folder.resolve("volumes").resolve(parts[0]), parts[1]);
                }
                if (service.getValue().has("entrypoint")) {
                    Commands.run(service.getValue()
                            .path("entrypoint")
                            .valueStream()
                            .map(word -> machine.withOwnPaths(word.asText()))
                            .toArray(String[]::new));
                } else {
                    nodes.add(machine);
                }
            }
            return nodes;
        }
    },

    CHART {
        @Override
        List<Machine> prepare(Path folder) throws IOException {
            Prerequisites.requireProgram("helm", "run .ci/run operations");
            String rendered = Commands.run(
                    "helm", "template", "shop", DEPLOY + "/helm", "--kubeconfig=/dev/null", "--set=image.repository=x");
            Map<String, JsonNode> objects = new TreeMap<>();
            for (JsonNode object : new YAMLMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(rendered)
                    .readAll()) {
                objects.put(
                        object.path("kind").asText() + " "
                                + object.at("/metadata/name").asText(),
                        object);
            }
            JsonNode all = new ObjectMapper().valueToTree(objects);
            List<Machine> nodes = new ArrayList<>();
            for (int pod = 0; pod < all.at("/StatefulSet shop/spec/replicas").asInt(); pod++) {
                nodes.add(pod(all, folder, "shop-" + pod));
            }
            return nodes;
        }
    },

    THREE_MACHINES {
        @Override
        List<Machine> prepare(Path folder) throws IOException {
            List<String> blocks = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL)
                    .matcher(Files.readString(Path.of("../node/docs/cluster.md")))
                    .results()
                    .map(block -> block.group(1))
                    .toList();
            // Neither a release is unpacked nor a host called, and all hosts are this one.
            String steps = String.join("", blocks.subList(0, 3))
                    .replaceAll("(?m)^(release=|mkdir -p tools|for node in).*", "")
                    .replaceAll("10\\.77\\.0\\.[1-3]", "127.0.0.1");
            Commands.run(
                    "bash",
                    "-ec",
                    "cd '%s'; PATH='%s':$PATH\n%s for n in n1 n2 n3; do configuration $n > $n.yaml; done"
                            .formatted(folder, DEPLOY, steps));
            List<Machine> nodes = new ArrayList<>();
            for (String id : List.of("n1", "n2", "n3")) {
                // The hosts of the manual are not on loopback, where anybody may call.
                String configuration = Files.readString(folder.resolve(id + ".yaml"))
                        .replace("bindAddress: 127.0.0.1", "bindAddress: 0.0.0.0");
                nodes.add(new Machine(folder.resolve(id), configuration, Map.of()));
                nodes.getLast().mount(folder.resolve("secrets"), "/etc/sluice");
            }
            return nodes;
        }
    };

    private static final Path DEPLOY = Path.of("../deploy").toAbsolutePath().normalize();

    /** Returns the machines that run a node. */
    abstract List<Machine> prepare(Path folder) throws IOException;

    /** Those that both the Dockerfile and the built image set. */
    private static Map<String, String> variablesOfImage() throws IOException {
        Map<String, String> variables = variablesIn("image/config.json");
        if (!variables.equals(variablesIn("Dockerfile"))) {
            throw new AssertionError("the two images have different settings");
        }
        return variables;
    }

    private static Map<String, String> variablesIn(String file) throws IOException {
        Map<String, String> variables = new TreeMap<>();
        Matcher found = Pattern.compile("(SLUICE_\\w+)=([^\\s\"]+)").matcher(Files.readString(DEPLOY.resolve(file)));
        found.results().forEach(variable -> variables.put(variable.group(1), variable.group(2)));
        return variables;
    }

    private static Machine pod(JsonNode objects, Path folder, String name) throws IOException {
        JsonNode spec = objects.at("/StatefulSet shop/spec/template/spec");
        Map<String, String> variables = variablesOfImage();
        spec.at("/containers/0/env")
                .forEach(one -> variables.put(
                        one.path("name").asText(), one.path("value").asText()));
        variables.put("SLUICE_NODE_ID", name);
        Machine machine = new Machine(
                folder.resolve(name),
                objects.at("/ConfigMap shop-settings/data/node.yaml").asText(),
                variables);
        Path volumes = folder.resolve(name + "-volumes");
        for (JsonNode mount : spec.at("/containers/0/volumeMounts")) {
            machine.mount(
                    volumes.resolve(mount.path("name").asText()),
                    mount.path("mountPath").asText());
        }
        for (JsonNode volume : spec.path("volumes")) {
            JsonNode secret =
                    objects.path("Secret " + volume.at("/secret/secretName").asText());
            for (Map.Entry<String, JsonNode> file : secret.path("data").properties()) {
                Files.write(
                        volumes.resolve(volume.path("name").asText()).resolve(file.getKey()),
                        Base64.getDecoder().decode(file.getValue().asText()));
            }
        }
        return machine;
    }
}
