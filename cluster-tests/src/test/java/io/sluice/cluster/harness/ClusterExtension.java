package io.sluice.cluster.harness;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.opentest4j.TestAbortedException;

/**
 * Gives a test class a cluster of its own or one that it shares, whole again before each test. After a failure the
 * next test gets a new cluster, and the path of the old one's files is printed.
 */
public final class ClusterExtension
        implements BeforeAllCallback,
                TestInstancePreConstructCallback,
                AfterAllCallback,
                TestExecutionExceptionHandler,
                InvocationInterceptor {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ClusterExtension.class);

    private final Supplier<ClusterPlan> plan;
    private final Optional<SharedCluster> shared;
    private @Nullable CurrentCluster current;

    private ClusterExtension(Supplier<ClusterPlan> plan, Optional<SharedCluster> shared) {
        this.plan = plan;
        this.shared = shared;
    }

    /** A cluster of the class's own. The plan is asked for when the first test begins. */
    public static ClusterExtension of(Supplier<ClusterPlan> plan) {
        return new ClusterExtension(plan, Optional.empty());
    }

    /** Three nodes of the class's own, as a user starts them. */
    public static ClusterExtension ofThree() {
        return of(ClusterPlan::ofThree);
    }

    /** {@link SharedCluster#DEFAULT}. */
    public static ClusterExtension shared() {
        return shared(SharedCluster.DEFAULT);
    }

    /** Resources stay after a test, so each test needs names of its own. {@link ClustersInTurn} orders the classes. */
    public static ClusterExtension shared(SharedCluster cluster) {
        return new ClusterExtension(cluster::plan, Optional.of(cluster));
    }

    Optional<SharedCluster> sharedCluster() {
        return shared;
    }

    /** The running cluster. */
    public Cluster get() {
        return current().get();
    }

    private CurrentCluster current() {
        return Objects.requireNonNull(current, "the cluster runs only while tests do");
    }

    /** The store closes what it holds at the end of the whole run. */
    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        current = context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent("current", key -> new CurrentCluster(), CurrentCluster.class);
        prepare(context);
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    /** Before the instance, whose fields may hold the cluster. Concurrent tests harm no node, and keep theirs. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext test, ExtensionContext context) throws IOException {
        if (context.getExecutionMode() == ExecutionMode.SAME_THREAD) {
            prepare(context);
        }
    }

    private void prepare(ExtensionContext context) throws IOException {
        String name = shared.map(cluster -> cluster.name().toLowerCase(Locale.ROOT))
                .orElse(context.getRequiredTestClass().getSimpleName());
        current().prepare(name, plan);
    }

    /** Idle nodes would take CPU from following classes that start clusters by themselves. */
    @Override
    public void afterAll(ExtensionContext context) {
        if (shared.isEmpty()) {
            current().close();
        }
    }

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable thrown) {
            handleTestExecutionException(context, thrown);
        }
    }

    /** Adds why nodes ended to a failure, because a build server may keep nothing but its message. */
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        if (thrown instanceof TestAbortedException) {
            throw thrown;
        }
        current().markDamaged();
        System.out.println(context.getDisplayName() + " failed; configuration, logs and data of the nodes are in "
                + get().directory());
        List<String> ends = get().reasonsForEnding();
        throw ends.isEmpty()
                ? thrown
                : new AssertionError(thrown.getMessage() + "\nNodes that ended by themselves: " + ends, thrown);
    }
}
