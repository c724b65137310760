package io.sluice.node.app.warmup;

import io.sluice.node.app.config.NodeConfig;
import java.util.function.Consumer;

/** Creates the nodes of a scratch cluster. They are ordinary nodes, except that their failure ends no process. */
@FunctionalInterface
public interface ScratchNodes {
    /** @param failed receives the reason if the node cannot start or go on */
    Member create(NodeConfig config, Consumer<String> failed);

    /** A node of a scratch cluster. */
    interface Member {
        /** Blocks until the other node starts too, or until the thread is interrupted. */
        void start();

        boolean isReady();

        /** May be called at any time. */
        void stop();
    }
}
