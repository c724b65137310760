package io.sluice.cluster.harness;

import io.sluice.client.AccessCredentials;
import io.sluice.cluster.clients.AccessKeys;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the test methods that {@link NetworkExtension} names, one a line, on a cluster whose links can fail. */
final class NetworkTestRunner {
    static final String PASSED = "test passed";
    static final String FAILED = "test failed";

    private static final String ACCOUNT = "111111111111";

    private NetworkTestRunner() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        TestNetwork network = TestNetwork.of(args[0], NetworkExtension.NODES);
        Class<?> tests = Class.forName(args[1]);
        ClusterPlan plan = ClusterPlan.ofThree().withKeys(AccessKeys.rootKey()).on(network);
        Constructor<?> constructor = tests.getDeclaredConstructor();
        constructor.setAccessible(true);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Cluster cluster = Cluster.start(plan, Path.of("target", "clusters", tests.getSimpleName()))) {
            AccessCredentials key = AccessKeys.create(
                    cluster, ACCOUNT, List.of("sqs:*", "sns:*", "kinesis:*", "dynamodb:*", "sluice:*"));
            cluster.callAs(key.keyId() + ":" + key.secret());
            Object instance = constructor.newInstance();
            for (String name = input.readLine(); name != null; name = input.readLine()) {
                network.heal();
                cluster.awaitLed();
                Method test = tests.getDeclaredMethod(name, Cluster.class, TestNetwork.class);
                test.setAccessible(true);
                System.out.println(run(() -> test.invoke(instance, cluster, network)) ? PASSED : FAILED);
            }
        }
    }

    /** A test that is called by reflection. */
    private interface Call {
        @Nullable
        Object call() throws ReflectiveOperationException;
    }

    private static boolean run(Call test) throws ReflectiveOperationException {
        try {
            test.call();
            return true;
        } catch (InvocationTargetException e) {
            e.getTargetException().printStackTrace(System.out);
            return false;
        }
    }
}
