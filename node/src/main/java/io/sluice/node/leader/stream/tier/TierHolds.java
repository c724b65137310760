package io.sluice.node.leader.stream.tier;

import com.google.protobuf.TextFormat;
import io.sluice.api.v1.TierHold;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the objects that backups refer to. Holds are files in the tier, so they also bind a cluster that owns or has
 * adopted the objects of one that is gone. Methods block.
 */
public record TierHolds(MeteredStore store, String clusterId) {
    public static boolean isName(String name) {
        return name.matches("[A-Za-z0-9-]{1,64}");
    }

    public void put(TierHold hold) throws IOException {
        store.putText(key(hold.getName()), TextFormat.printer().printToString(hold));
    }

    public void delete(String name) throws IOException {
        store.delete(key(name));
    }

    /** Those on the objects in any of these folders. */
    public List<TierHold> on(List<String> folders) throws IOException {
        return all().stream()
                .filter(hold -> folders.stream().anyMatch(folder -> covers(hold, folder)))
                .toList();
    }

    /** Tells which garbage a backup may need, by the holds that the store has now. */
    Predicate<TierGarbage> read() throws IOException {
        List<TierHold> holds = all();
        return garbage -> holds.stream().anyMatch(hold -> keeps(hold, garbage));
    }

    /**
     * A restore point needs only objects that were uploaded before it, and were still in use. Garbage was out of use at
     * its due time at the latest, but that tells nothing about its use in another cluster.
     */
    private boolean keeps(TierHold hold, TierGarbage garbage) {
        boolean wasInUse = hold.getClusterId().equals(clusterId)
                ? garbage.dueMillis() >= hold.getFromMillis()
                : covers(hold, TierLayout.folderOf(garbage.object()));
        return wasInUse && TierObject.createdMillis(garbage.object()) <= hold.getUntilMillis();
    }

    private static boolean covers(TierHold hold, String folder) {
        return hold.getClusterId().equals(folder)
                || hold.getOriginalClusterIdsList().contains(folder);
    }

    /** Throws if one is damaged, so that nothing is deleted. */
    private List<TierHold> all() throws IOException {
        List<TierHold> holds = new ArrayList<>();
        for (String name : store.list(TierLayout.HOLDS)) {
            Optional<String> text = isName(name) ? store.findText(key(name)) : Optional.empty();
            if (text.isPresent()) {
                holds.add(parse(name, text.get()));
            }
        }
        return holds;
    }

    private static TierHold parse(String name, String text) throws IOException {
        String damaged = key(name) + " in the tier is damaged, so no object is deleted; back up again, or delete it";
        TierHold hold;
        try {
            hold = TextFormat.parse(text, TierHold.class);
        } catch (TextFormat.ParseException e) {
            throw new IOException(damaged, e);
        }
        if (!hold.getName().equals(name) || hold.getUntilMillis() == 0) {
            throw new IOException(damaged);
        }
        return hold;
    }

    private static String key(String name) {
        return TierLayout.HOLDS + "/" + name;
    }
}
