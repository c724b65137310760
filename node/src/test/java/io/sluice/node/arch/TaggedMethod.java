package io.sluice.node.arch;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A test method, read from its source so that one test sees those of all modules.
 *
 * @param file relative to the repository's root
 * @param classTags the tags of the classes around it
 * @param ownTags the tags of the method itself
 */
record TaggedMethod(String file, String name, Set<String> classTags, Set<String> ownTags) {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

    static List<TaggedMethod> in(List<Source> sources) throws IOException {
        List<TaggedMethod> found = new ArrayList<>();
        for (CompilationUnitTree unit : Shape.parser(sources).parse()) {
            String file = unit.getSourceFile().toUri().getPath().substring(1);
            unit.getTypeDecls().forEach(type -> collect(file, type, Set.of(), found));
        }
        return found;
    }

    String className() {
        return file.substring(file.lastIndexOf('/') + 1, file.lastIndexOf('.'));
    }

    List<String> tags() {
        return Stream.concat(classTags.stream(), ownTags.stream()).toList();
    }

    private static void collect(String file, Tree tree, Set<String> outerTags, List<TaggedMethod> found) {
        if (tree instanceof ClassTree type) {
            Set<String> tags = tagsOf(type.getModifiers());
            tags.addAll(outerTags);
            type.getMembers().forEach(member -> collect(file, member, tags, found));
        } else if (tree instanceof MethodTree method
                && method.getModifiers().getAnnotations().stream()
                        .anyMatch(annotation -> TEST_ANNOTATIONS.contains(simpleName(annotation)))) {
            found.add(new TaggedMethod(file, method.getName().toString(), outerTags, tagsOf(method.getModifiers())));
        }
    }

    private static Set<String> tagsOf(ModifiersTree modifiers) {
        Set<String> tags = new TreeSet<>();
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (simpleName(annotation).equals("Tag")) {
                tags.add(annotation.getArguments().get(0).toString().replace("\"", ""));
            }
        }
        return tags;
    }

    private static String simpleName(AnnotationTree annotation) {
        return annotation.getAnnotationType().toString().replaceFirst(".*\\.", "");
    }
}
