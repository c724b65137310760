package io.sluice.node.edge.queue.routing;

import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Optional;

/** ARN of a queue: {@code arn:aws:sqs:region:account:name}. */
public record QueueArn(String region, String account, String name) {

    /** Parses an ARN; empty if it is not the ARN of a queue. */
    public static Optional<QueueArn> parse(String text) {
        return Arn.parse(text)
                .filter(arn -> arn.service().equals("sqs") && !arn.resource().contains(":"))
                .map(arn -> new QueueArn(arn.region(), arn.account(), arn.resource()));
    }

    /** Parses the ARN in a request parameter. */
    public static Validated<QueueArn> parameter(String name, String text) {
        if (text.isEmpty()) {
            return Validated.bad(QueueErrors.missing(name));
        }
        return parse(text).map(Validated::good).orElseGet(() -> Validated.bad(QueueErrors.arnFormat(name)));
    }

    /** The queue's name in this cluster; empty if the region differs or the name is invalid. */
    public Optional<ResourceName> resource(QueueAddresses addresses) {
        boolean here = region.equals(addresses.region())
                && addresses.existing(account, name) instanceof Validated.Good<ResourceName>;
        return here ? Optional.of(new ResourceName(ResourceKind.QUEUE, account, name)) : Optional.empty();
    }

    public boolean isFifo() {
        return name.endsWith(Names.FIFO_SUFFIX);
    }
}
