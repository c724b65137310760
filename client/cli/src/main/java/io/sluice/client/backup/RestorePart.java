package io.sluice.client.backup;

import com.google.common.primitives.Longs;
import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.RestoreParts;
import io.sluice.api.v1.TabletSnapshot;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The share of a backup that one of several nodes restores; {@code index} counts from 0. */
public record RestorePart(int index, int count) {
    public static final RestorePart WHOLE = new RestorePart(0, 1);

    /** Parses "2/5". */
    public static RestorePart parse(String text) {
        if (!text.matches("[1-9]/[1-9]") || text.charAt(0) > text.charAt(2)) {
            throw new IllegalArgumentException("--part is K/N for the Kth of N nodes, such as 2/5; N is at most 9");
        }
        return new RestorePart(text.charAt(0) - '1', text.charAt(2) - '0');
    }

    /** Gives the largest tablets first, each to the node that has least. Every node computes the same. */
    RestoreParts divide(String backup, BackupManifest manifest, int tablets) {
        Map<Integer, Long> sizes = manifest.getTabletsList().stream()
                .collect(Collectors.toMap(TabletSnapshot::getTabletId, BackupReader::bytes));
        RestoreParts.Builder parts = RestoreParts.newBuilder()
                .setBackup(backup)
                .setCount(count)
                .addAllPartOfTablet(Collections.nCopies(tablets, 0));
        long[] bytes = new long[count];
        IntStream.range(1, tablets)
                .boxed()
                .sorted(Comparator.comparingLong(tablet -> -sizes.getOrDefault(tablet, 0L)))
                .forEach(tablet -> {
                    int emptiest = Longs.indexOf(bytes, Longs.min(bytes));
                    bytes[emptiest] += sizes.getOrDefault(tablet, 1L);
                    parts.setPartOfTablet(tablet, emptiest);
                });
        return parts.build();
    }
}
