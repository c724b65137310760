package io.sluice.client.cli.support;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds what a user may have meant by a word that names nothing. */
public final class NearNames {
    private static final int SHOWN_MAX = 3;
    private static final int SHORTEST_PREFIX = 3;

    private NearNames() {}

    /** Returns {@code ; did you mean NAME?} with the nearest names, or an empty text if none is near. */
    public static String suggestion(String typed, Collection<String> names) {
        String word = plain(typed);
        int editsMax = Math.max(1, Math.min(3, (word.length() + 2) / 3));
        LevenshteinDistance edits = new LevenshteinDistance(editsMax);
        TreeMap<Integer, List<String>> byDistance = new TreeMap<>();
        for (String name : names) {
            int distance = edits.apply(word, plain(name));
            if (distance < 0 && word.length() >= SHORTEST_PREFIX && plain(name).startsWith(word)) {
                distance = editsMax + 1;
            }
            if (distance >= 0 && distance < word.length()) {
                byDistance.computeIfAbsent(distance, any -> new ArrayList<>()).add(name);
            }
        }
        return byDistance.isEmpty()
                ? ""
                : byDistance.firstEntry().getValue().stream()
                        .sorted()
                        .limit(SHOWN_MAX)
                        .collect(Collectors.joining(" or ", "; did you mean ", "?"));
    }

    private static String plain(String name) {
        return CharMatcher.is('-').trimLeadingFrom(name).toLowerCase(Locale.ROOT);
    }
}
