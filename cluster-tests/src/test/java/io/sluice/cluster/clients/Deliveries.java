package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What an application got from each source. The first letter of a text is its key. Thread-safe. */
final class Deliveries {
    private static final List<String> SOURCES = List.of("queue", "topic", "stream");

    /** A repeated delivery has the same id; a send that was stored twice has two. */
    private final Map<String, Map<String, String>> textsById = new HashMap<>();

    synchronized void add(String source, String id, String text) {
        textsById.computeIfAbsent(source, any -> new LinkedHashMap<>()).putIfAbsent(id, text);
    }

    synchronized List<String> from(String source) {
        return List.copyOf(textsById.getOrDefault(source, Map.of()).values());
    }

    List<String> incompleteSources(List<String> written) {
        return SOURCES.stream()
                .filter(source -> !Set.copyOf(from(source)).containsAll(written))
                .toList();
    }

    void check(String name, List<String> written) {
        assertThat(from("queue")).as("%s: queue", name).containsExactlyInAnyOrderElementsOf(written);
        for (String source : List.of("topic", "stream")) {
            assertThat(byKey(from(source))).as("%s: %s", name, source).isEqualTo(byKey(written));
        }
    }

    private static Map<Character, List<String>> byKey(List<String> texts) {
        return texts.stream().collect(Collectors.groupingBy(text -> text.charAt(0)));
    }
}
