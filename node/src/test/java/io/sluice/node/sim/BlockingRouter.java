package io.sluice.node.sim;

import com.google.common.reflect.Reflection;
import io.sluice.node.cluster.routing.Router;
import java.util.concurrent.CompletableFuture;

/** For code that joins its futures: runs the simulation until each call is answered. */
final class BlockingRouter {
    private BlockingRouter() {}

    static Router of(SimulatedRouter router) {
        return Reflection.newProxy(Router.class, (proxy, method, arguments) -> {
            Object result = method.invoke(router, arguments);
            return result instanceof CompletableFuture<?> pending
                    ? CompletableFuture.completedFuture(router.await(pending))
                    : result;
        });
    }
}
