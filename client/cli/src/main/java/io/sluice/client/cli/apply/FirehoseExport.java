package io.sluice.client.cli.apply;

import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.HttpDestination;
import io.sluice.client.FirehoseClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.client.cli.support.Fields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the sections {@code schemas} and {@code firehose}. */
record FirehoseExport(FirehoseClient firehose, Omissions omissions) {
    /** The key need not have these permissions. */
    Map<String, Object> sections() {
        try {
            Map<String, Object> all = new TreeMap<>();
            firehose.list().forEach(name -> all.put(name, deliveryStream(name)));
            return Fields.of("schemas", firehose.schemas(), "firehose", all);
        } catch (SluiceException.Rejected e) {
            omissions.add("the account", "whatever ListDeliveryStreams would show (" + e.code() + ")");
            return new TreeMap<>();
        }
    }

    private Map<String, Object> deliveryStream(String name) {
        DeliveryStreamDescription found = firehose.describe(name);
        DestinationSettings settings = new DestinationSettings(found.getDestinations(0));
        String owner = "delivery stream " + name;
        omissions.addIf(found.getPaused(), owner, "its pause");
        omissions.addIf(found.getSource().hasDirectPutSourceDescription(), owner, "its throughput hint");
        boolean http = found.getDestinations(0).hasHttpEndpointDestinationDescription();
        HttpDestination endpoint = found.getDestinations(0).getHttpEndpointDestinationDescription();
        omissions.addIf(
                endpoint.getRequestConfiguration().getCommonAttributesCount() > 0, owner, "its request attributes");
        omissions.addIf(endpoint.getS3BackupMode().equals("AllData"), owner, "its backup mode");
        omissions.addIf(settings.hasOtherSettings(), owner, "its delimiter, or its options of JSON and Parquet");
        Map<String, Object> fields =
                Fields.of("stream", DestinationSettings.streamOf(found), "tags", new TreeMap<>(firehose.tags(name)));
        fields.values().removeAll(List.of("", Map.of()));
        fields.putAll(settings.withoutDefaults(name));
        if (http) {
            fields.put(
                    "url",
                    omissions.withVariables(endpoint.getEndpointConfiguration().getUrl(), name + "_url"));
            // The cluster does not even show whether there is one.
            fields.put(FirehosePlanner.ACCESS_KEY, omissions.variableFor(name));
        }
        return fields;
    }
}
