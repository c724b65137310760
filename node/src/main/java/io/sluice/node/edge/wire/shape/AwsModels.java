package io.sluice.node.edge.wire.shape;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The models of AWS's services. They are read in the background while the node starts. */
public final class AwsModels {
    private final CompletableFuture<Map<String, ServiceModel>> models =
            CompletableFuture.supplyAsync(() -> Maps.uniqueIndex(
                    List.of(
                            Models.sqs(),
                            Models.sns(),
                            Models.kinesis(),
                            Models.firehose(),
                            Models.dynamodb(),
                            Models.sts()),
                    ServiceModel::signingName));

    public ServiceModel kinesis() {
        return named("kinesis");
    }

    public ServiceModel firehose() {
        return named("firehose");
    }

    /** By its name in signatures. */
    public ServiceModel named(String name) {
        return Objects.requireNonNull(models.join().get(name));
    }
}
