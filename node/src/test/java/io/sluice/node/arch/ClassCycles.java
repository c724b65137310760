package io.sluice.node.arch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds classes that depend on each other within a package. It reads the sources, because compilers inline constants.
 * Nested classes count as their file, and the cases of a sealed type as that type.
 */
final class ClassCycles {
    private static final Pattern NOT_CODE = Pattern.compile(
            "\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|/\\*.*?\\*/|//[^\n]*", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.])([A-Z]\\w*)");
    private static final Pattern SHADOWING =
            Pattern.compile("\\b(?:class |record |interface |enum |import [\\w.]*\\.)(\\w+)");
    private static final Pattern IMPORTED_OUTER = Pattern.compile("import (?:static )?([a-z0-9.]+)\\.([A-Z]\\w*)\\.");
    private static final Pattern PERMITS = Pattern.compile("\\bpermits ([^{]*)");

    private ClassCycles() {}

    /** The classes that are part of a cycle, each with its folder. */
    static List<String> in(List<Source> sources) {
        List<String> found = new ArrayList<>();
        sources.stream().collect(Collectors.groupingBy(Source::folder)).forEach((folder, files) -> {
            Map<String, Set<String>> uses = uses(folder, files);
            uses.keySet().stream()
                    .filter(type -> reaches(type, type, uses, new HashSet<>()))
                    .forEach(type -> found.add(folder + "/" + type));
        });
        return found;
    }

    private static Map<String, Set<String>> uses(String folder, List<Source> files) {
        Map<String, String> code = new TreeMap<>();
        files.forEach(file -> code.put(
                file.path().replaceAll(".*/|\\.java$", ""),
                NOT_CODE.matcher(file.text()).replaceAll(" ")));
        Map<String, String> sealedBy = new HashMap<>();
        code.forEach((type, text) ->
                all(PERMITS, text).forEach(cases -> all(TYPE, cases).forEach(one -> sealedBy.put(one, type))));
        Map<String, Set<String>> uses = new TreeMap<>();
        code.forEach((type, text) -> {
            Set<String> named = all(TYPE, text);
            named.removeAll(all(SHADOWING, text));
            IMPORTED_OUTER
                    .matcher(text)
                    .results()
                    .filter(match -> folder.endsWith(match.group(1).replace('.', '/')))
                    .forEach(match -> named.add(match.group(2)));
            String user = sealedBy.getOrDefault(type, type);
            named.stream()
                    .map(name -> sealedBy.getOrDefault(name, name))
                    .filter(name -> code.containsKey(name) && !name.equals(user))
                    .forEach(uses.computeIfAbsent(user, any -> new HashSet<>())::add);
        });
        return uses;
    }

    private static boolean reaches(String from, String to, Map<String, Set<String>> uses, Set<String> seen) {
        return uses.getOrDefault(from, Set.of()).stream()
                .anyMatch(next -> next.equals(to) || (seen.add(next) && reaches(next, to, uses, seen)));
    }

    private static Set<String> all(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
