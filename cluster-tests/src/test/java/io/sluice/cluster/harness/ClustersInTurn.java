package io.sluice.cluster.harness;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Orders the test classes: those of each shared cluster, those with their own, and those that start nodes by themselves
 * or need none. So a shared cluster starts once. Among its classes {@link Order} decides.
 */
public final class ClustersInTurn implements ClassOrderer {
    /** The {@link Order} of classes that kill nodes: after those that harm none, which find the nodes warm. */
    public static final int KILLS_NODES = Order.DEFAULT + 1;

    /** The {@link Order} of classes that damage files or change the cluster for good. */
    public static final int DAMAGES_CLUSTER = Order.DEFAULT + 2;

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.<ClassDescriptor>comparingInt(ClustersInTurn::turn)
                        .thenComparingInt(test -> test.findAnnotation(Order.class)
                                .map(Order::value)
                                .orElse(Order.DEFAULT))
                        .thenComparing(test -> test.getTestClass().getName()));
    }

    private static int turn(ClassDescriptor test) {
        int own = SharedCluster.values().length;
        return AnnotationSupport.findAnnotatedFieldValues(
                        test.getTestClass(), RegisterExtension.class, ClusterExtension.class)
                .stream()
                .map(extension ->
                        extension.sharedCluster().map(ClustersInTurn::turn).orElse(own))
                .findFirst()
                .orElse(own + 1);
    }

    private static int turn(SharedCluster cluster) {
        return List.of(SharedCluster.values()).indexOf(cluster);
    }
}
