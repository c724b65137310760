package io.sluice.client.cli.template;

import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/**
 * What a template comes to.
 *
 * @param resources a resource file
 * @param notes one line for each thing that is skipped or changed
 * @param generatedNames by logical id
 */
public record Translation(
        Node resources, List<String> notes, Map<String, String> generatedNames, Map<String, String> outputs) {}
