package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/**
 * What a template comes to.
 *
 * @param resources a resource file
 * @param declared those of its resources that the template creates, and does not only name
 * @param grants the statements that SAM generates for the policies of queues and topics
 * @param switchedOff the names of the pipes that must not run, by their source
 * @param notes one line for each thing that is skipped or changed without harm
 * @param omissions one line for each thing that is skipped although messages depend on it
 * @param droppedProtections one line for each skipped encryption or masking, which only development may do without
 * @param encryptedStreams one line for each stream or delivery stream that needs the cluster's encryption at rest
 * @param generatedNames by logical id
 */
public record Translation(
        String stack,
        String description,
        Node resources,
        List<Resource> declared,
        ListMultimap<Resource, JsonNode> grants,
        SetMultimap<Resource, String> switchedOff,
        List<String> notes,
        List<String> omissions,
        List<String> droppedProtections,
        List<String> encryptedStreams,
        Map<String, String> generatedNames,
        Map<String, String> outputs) {

    /** @param kind queue, topic, stream or firehose */
    public record Resource(String kind, String name) {
        /** Of a resource file. */
        public String section() {
            return kind.equals("firehose") ? kind : kind + "s";
        }

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }
}
