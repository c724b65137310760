package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClassCyclesTest {
    @ParameterizedTest
    @ValueSource(strings = {"node", "client"})
    void noClassesOfAPackageFormACycle(String module) {
        List<Source> sources =
                Source.under(Source.root().resolve(module + "/src/main/java")).toList();

        assertThat(sources).hasSizeGreaterThan(100);
        assertThat(ClassCycles.in(sources)).isEmpty();
    }

    @Test
    void aCycleThroughAFieldAConstantAndANestedTypeIsCaught() {
        assertThat(ClassCycles.in(List.of(
                        new Source("p/A.java", "class A { B b; record Inner() {} }"),
                        new Source("p/B.java", "class B { int i = C.MAX; }"),
                        new Source("p/C.java", "import p.A.Inner; class C { Inner inner; }"),
                        new Source("p/D.java", "class D { A a; }"))))
                .containsExactly("p/A", "p/B", "p/C");
    }

    @Test
    void commentsAndCasesOfSealedTypesAreNoCycle() {
        assertThat(ClassCycles.in(List.of(
                        new Source("p/A.java", "/** Used by C. */ sealed interface A permits B {}"),
                        new Source("p/B.java", "record B() implements A {}"),
                        new Source("p/C.java", "class C { B b; }"))))
                .isEmpty();
    }
}
