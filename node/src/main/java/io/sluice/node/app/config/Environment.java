package io.sluice.node.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Environment variables that override configuration keys, such as {@code SLUICE_RAFT_ELECTION_TIMEOUT_MIN} for
 * {@code raft.electionTimeoutMin}. Lists are written in YAML flow style. A variable that begins with the name of a
 * section must name one of its keys; other variables that begin with {@code SLUICE_} are ignored.
 */
final class Environment {
    private static final String PREFIX = "SLUICE_";
    /** Variables of the command-line client, which may be exported in the shell that starts the node. */
    private static final List<String> OF_CLIENTS = List.of("SLUICE_TLS_CA", "SLUICE_TLS_CERT", "SLUICE_TLS_KEY");

    /** What Kubernetes sets for a service, and Docker for a link, with a name such as {@code sluice-http}. */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            ".*_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_\\d+_(TCP|UDP|SCTP)(_.*)?)=.*|.*_PORT=(tcp|udp|sctp)://.*");

    private final YamlTexts yaml;
    private final Map<String, String> variables;
    private final SortedMap<String, String> variableOfPath = new TreeMap<>();

    Environment(YamlTexts yaml, Map<String, String> variables) {
        this.yaml = yaml;
        this.variables = Map.copyOf(variables);
    }

    /** Writes the values of the variables into the tree of the YAML file. */
    void overlay(ObjectNode tree, Class<? extends Section> type) {
        overlay(tree, type, PREFIX, "");
        for (RecordComponent section : type.getRecordComponents()) {
            if (Section.class.isAssignableFrom(section.getType())) {
                refuseUnknown(PREFIX + name(section.getName()) + "_");
            }
        }
    }

    /** Adds the variable's name to the error if the value came from a variable. */
    ConfigException explain(ConfigException complaint) {
        for (Map.Entry<String, String> entry : variableOfPath.entrySet()) {
            String path = entry.getKey();
            if (complaint.path().equals(path) || complaint.path().startsWith(path + ".")) {
                return new ConfigException(
                        complaint.path(), complaint.complaint() + " (from " + entry.getValue() + ")");
            }
        }
        return complaint;
    }

    private void overlay(ObjectNode tree, Class<?> type, String prefix, String path) {
        for (RecordComponent component : type.getRecordComponents()) {
            String key = component.getName();
            String variable = prefix + name(key);
            if (Section.class.isAssignableFrom(component.getType())) {
                JsonNode inner = tree.path(key);
                ObjectNode section = inner.isObject() ? (ObjectNode) inner : JsonNodeFactory.instance.objectNode();
                overlay(section, component.getType(), variable + "_", path + key + ".");
                if (!section.isEmpty() && (inner.isObject() || inner.isMissingNode())) {
                    tree.set(key, section);
                }
            } else if (variables.containsKey(variable)) {
                String text = String.valueOf(variables.get(variable));
                variableOfPath.put(path + key, variable);
                tree.set(
                        key,
                        component.getType() == List.class
                                ? list(path + key, text)
                                : JsonNodeFactory.instance.textNode(text));
            }
        }
    }

    private JsonNode list(String path, String text) {
        try {
            return yaml.parse(text);
        } catch (ConfigException notYaml) {
            throw new ConfigException(path, notYaml.complaint());
        }
    }

    private void refuseUnknown(String prefix) {
        List<String> known = List.copyOf(variableOfPath.values());
        for (String variable : variables.keySet()) {
            RangeCheck.holds(
                    !variable.startsWith(prefix)
                            || known.contains(variable)
                            || OF_CLIENTS.contains(variable)
                            || SERVICE_LINK
                                    .matcher(variable + "=" + variables.get(variable))
                                    .matches(),
                    "",
                    variable + " is set in the environment, but there is no such key");
        }
    }

    /** Converts {@code electionTimeoutMin} to {@code ELECTION_TIMEOUT_MIN}. */
    private static String name(String key) {
        return key.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
    }
}
