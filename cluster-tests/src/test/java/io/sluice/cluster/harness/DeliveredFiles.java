package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The objects under a folder of a bucket that is a directory. */
public record DeliveredFiles(Path folder) {
    public List<Path> files() {
        try (Stream<Path> all = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            return all.filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files()) {
            lines.addAll(Files.readAllLines(file));
        }
        return lines;
    }

    /** Waits for the numbers from 0, each of which must be on exactly one line. */
    public void awaitNumbers(int count) throws IOException {
        Awaitility.await(count + " numbers in " + folder)
                .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                .until(() -> Set.copyOf(lines()).size() >= count);
        assertThat(faults(lines(), count)).isEmpty();
    }

    public static List<String> faults(List<String> lines, int count) {
        Map<String, Integer> surplus = new TreeMap<>();
        lines.forEach(line -> surplus.merge(line, 1, Integer::sum));
        IntStream.range(0, count).forEach(number -> surplus.merge(Integer.toString(number), -1, Integer::sum));
        return surplus.entrySet().stream()
                .filter(one -> one.getValue() != 0)
                .map(one -> one.getKey() + (one.getValue() < 0 ? " is missing" : " is there too often"))
                .limit(10)
                .toList();
    }
}
