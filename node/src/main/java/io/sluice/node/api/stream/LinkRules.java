package io.sluice.node.api.stream;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.model.stream.PipeLink;
import java.util.concurrent.CompletableFuture;

/** What the workers know about remote queues. */
public interface LinkRules {
    /** Throws {@link ApiFailure} unless the operator has given the account such a remote. */
    void requireRemote(String account, String remote);

    /** Fails if the remote answers that the link cannot work. One that does not answer soon may just be away. */
    CompletableFuture<?> probe(PipeLink link, LocatedResource local);
}
