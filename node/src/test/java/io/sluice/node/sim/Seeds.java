package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Chooses the seeds of simulations. */
public final class Seeds {
    /** The seed that catches each planted bug, unless that is the first. */
    private static final Properties PINNED = pinned();

    private static final int PERCENT = Integer.getInteger("sim.percent", 100);

    private Seeds() {}

    /** False where only a part of the seeds runs, which need not meet every rare event. */
    static boolean areAll() {
        return PERCENT == 100;
    }

    /**
     * The seeds from 1: as many as the property says, or else {@code sim.percent} of {@code all}. With
     * {@code -Dsim.start=N} a quarter as many follow that count from N, so that a run can try new histories.
     */
    public static long[] first(String property, int all) {
        int count = Integer.getInteger(property, (all * PERCENT + 99) / 100);
        Long start = Long.getLong("sim.start");
        LongStream further = start == null ? LongStream.empty() : LongStream.range(start, start + (count + 3) / 4);
        return LongStream.concat(LongStream.rangeClosed(1, count), further).toArray();
    }

    /** Fails unless a seed catches the planted bug. Tries its pinned seed, and searches only if that misses. */
    static void assertOneCatches(Mistake mistake, int seedsMax, LongPredicate catches) {
        String name = ((Enum<?>) mistake).getDeclaringClass().getSimpleName() + "." + mistake;
        long pinned = Long.parseLong(PINNED.getProperty(name, "1"));
        if (catches.test(pinned)) {
            return;
        }
        OptionalLong found = LongStream.rangeClosed(1, seedsMax)
                .filter(seed -> seed != pinned)
                .filter(catches)
                .findFirst();
        assertThat(found)
                .as(
                        "one of %d seeds notices that %s breaks %s",
                        seedsMax, name, mistake.broken().get(0))
                .isPresent();
        System.out.println("pin it in planted-bugs.properties: " + name + " = " + found.getAsLong());
    }

    private static Properties pinned() {
        try (InputStream in = Seeds.class.getResourceAsStream("/planted-bugs.properties")) {
            Properties seeds = new Properties();
            seeds.load(in);
            return seeds;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
