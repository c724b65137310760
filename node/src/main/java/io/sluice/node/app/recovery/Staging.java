package io.sluice.node.app.recovery;

import java.nio.file.Path;

/** The layout of what is staged for recovery. The plan is written last, and deleted first. */
record Staging(Path root) {
    static Staging in(Path dataDir) {
        return new Staging(dataDir.resolve("restore"));
    }

    Path plan() {
        return root.resolve("plan");
    }

    Path rows(int tablet) {
        return root.resolve(Integer.toString(tablet)).resolve("rows");
    }

    /** Length-delimited entries in order; ranges may overlap. */
    Path log(int tablet) {
        return rows(tablet).resolveSibling("log");
    }
}
