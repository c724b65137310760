package io.sluice.node.cluster.routing;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * Chooses the tablet to query in place of a missing resource's tablet, so that a caller who must not learn that the
 * resource does not exist notices no difference. The choice is the same on every node and for every attempt, otherwise
 * repeated requests would reveal it. It depends on the cluster's secret, otherwise a caller who knows that a tablet is
 * slow could recognize it. Pure function.
 */
final class DecoyTablets {
    private DecoyTablets() {}

    /** A data tablet; the catalog if there are no data tablets yet. */
    static TabletId of(CatalogReply.Cluster cluster, ResourceName name) {
        List<TabletId> data = cluster.tablets().stream()
                .filter(KnownTablet::ready)
                .map(KnownTablet::tablet)
                .filter(cluster.placement()::isShared)
                .toList();
        if (data.isEmpty()) {
            return TabletId.CATALOG;
        }
        String text = cluster.secret() + "/" + name.kind() + "/" + name.account() + "/" + name.name();
        return data.get(new BigInteger(1, digest(text))
                .mod(BigInteger.valueOf(data.size()))
                .intValue());
    }

    private static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
