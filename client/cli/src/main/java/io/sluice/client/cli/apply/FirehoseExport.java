package io.sluice.client.cli.apply;

import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.client.FirehoseClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.client.cli.support.Fields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the sections {@code schemas} and {@code firehose}. */
record FirehoseExport(FirehoseClient firehose, Omissions omissions) {
    /** A key that could export before need not have these permissions, and an older cluster has no Firehose. */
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
        omissions.addIf(
                settings.hasOtherSettings(),
                owner,
                "any access key, request attributes, backup mode, delimiter, or options of JSON and Parquet");
        Map<String, Object> fields =
                Fields.of("stream", DestinationSettings.streamOf(found), "tags", new TreeMap<>(firehose.tags(name)));
        fields.values().removeAll(List.of("", Map.of()));
        fields.putAll(settings.withoutDefaults(name));
        return fields;
    }
}
