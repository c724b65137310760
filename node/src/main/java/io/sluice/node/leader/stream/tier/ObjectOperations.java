package io.sluice.node.leader.stream.tier;

import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.leader.stream.tier.ClusterBlocks.StoredObject;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.objects.ObjectStore;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Checks and copies single objects, on any node. Methods block, and throw if the store fails. */
public record ObjectOperations(Tier tier, LongSupplier clockMillis) {
    /** Reads an object, and returns what is wrong with it. Records the keys of blocks from earlier releases. */
    public Optional<String> check(StoredObject object) throws IOException {
        List<TierBlock> checked = new ArrayList<>();
        for (TierBlock block : object.blocks()) {
            try {
                Optional<byte[]> bytes = tier.store().find(block);
                if (bytes.isEmpty()) {
                    return problem(object, object.key() + " is missing");
                }
                checked.add(withKeys(block, bytes.get()));
            } catch (ObjectStore.Unavailable e) {
                throw e;
            } catch (IOException damaged) {
                return problem(object, String.valueOf(damaged.getMessage()));
            }
        }
        if (!checked.equals(object.blocks())) {
            update(object, checked, Optional.empty());
        }
        return Optional.empty();
    }

    public boolean isBorrowed(StoredObject object) {
        return !TierLayout.folderOf(object.key()).equals(tier.policy().clusterId());
    }

    /** Copies an object into this cluster's folder, or returns what is wrong with it. The original stays. */
    public Optional<String> detach(StoredObject object) throws IOException {
        byte[] content;
        try {
            content = tier.store().get(object.key());
        } catch (ObjectStore.Missing e) {
            return problem(object, object.key() + " is missing");
        }
        List<TierBlock> checked = new ArrayList<>();
        for (TierBlock block : object.blocks()) {
            int offset = Math.min(block.offset(), content.length);
            try {
                checked.add(withKeys(block, Arrays.copyOfRange(content, offset, offset + block.size())));
            } catch (IOException damaged) {
                return problem(object, String.valueOf(damaged.getMessage()));
            }
        }
        TierGarbage plan = new TierGarbage(
                clockMillis.getAsLong() + tier.policy().graceMillis(),
                TierObject.newKey(
                        tier.policy().clusterId(),
                        object.stream(),
                        object.shard(),
                        checked.get(0).first(),
                        clockMillis.getAsLong()));
        tier.blocks().execute(object.tablet(), new StreamCommand.PlanObject(object.stream(), plan));
        tier.store().put(plan.object(), content);
        if (!Arrays.equals(tier.store().get(plan.object()), content)) {
            throw new IOException("the store has damaged the copy of " + object.key());
        }
        tier.identity().checkUpload();
        tier.identity().recordUploads();
        if (update(object, checked, Optional.of(plan)) instanceof Reply.Rejected) {
            throw new IOException("copying " + object.key() + " took too long");
        }
        return Optional.empty();
    }

    private Reply update(StoredObject object, List<TierBlock> blocks, Optional<TierGarbage> copy) {
        return tier.blocks()
                .execute(
                        object.tablet(), new StreamCommand.UpdateBlocks(object.stream(), object.shard(), blocks, copy));
    }

    /** Empty if the object has expired since it was listed. */
    private Optional<String> problem(StoredObject object, String text) {
        long records = object.blocks().stream()
                .mapToLong(block -> block.next() - block.first())
                .sum();
        return tier.blocks().isInUse(object)
                ? Optional.of("stream " + tier.blocks().nameOf(object.stream()) + ", shard " + object.shard() + ", "
                        + records + " records: " + text)
                : Optional.empty();
    }

    private static TierBlock withKeys(TierBlock block, byte[] bytes) throws IOException {
        return block.with(block.object(), TierObject.keysOf(TierObject.decode(block, bytes)));
    }
}
