package io.sluice.node.arch;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.ref.SoftReference;

/** The compiled classes that the house rules look at. */
final class HouseClasses {
    static final String NODE = "io.sluice.node";
    static final String FIXTURE = "io.sluice.node.arch.fixture";

    /** Importing takes many seconds, and the result much heap. */
    private static SoftReference<JavaClasses> imported = new SoftReference<>(null);

    private HouseClasses() {}

    /** What ships in the node: nothing from the tests. */
    static synchronized JavaClasses node() {
        JavaClasses classes = imported.get();
        if (classes == null) {
            classes = new ClassFileImporter()
                    .withImportOption(location -> !location.contains("test-classes"))
                    .importPackages(NODE);
            imported = new SoftReference<>(classes);
        }
        return classes;
    }

    /** The deliberate violations that show each rule to bite. */
    static JavaClasses fixture() {
        return new ClassFileImporter().importPackages(FIXTURE);
    }
}
