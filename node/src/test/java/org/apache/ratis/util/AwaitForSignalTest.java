package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class AwaitForSignalTest {
    @Test
    void signalsBeforeAWaitEndThatOneWait() throws InterruptedException {
        AwaitForSignal signal = new AwaitForSignal("test");
        signal.signal();
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    /** Delete the replacement when a release of Ratis fails the last assertion. */
    @Test
    void theOriginalHasTheSameMethodsAndLosesSuchASignal() throws Exception {
        URL[] jars = Stream.of(IOUtils.class, LoggerFactory.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader alone = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Class<?> original = alone.loadClass(AwaitForSignal.class.getName());
            assertThat(methods(AwaitForSignal.class)).isEqualTo(methods(original));

            Object signal = original.getConstructor(Object.class).newInstance("test");
            original.getMethod("signal").invoke(signal);
            assertThat(original.getMethod("await", long.class, TimeUnit.class).invoke(signal, 1, TimeUnit.MILLISECONDS))
                    .isEqualTo(false);
        }
    }

    private static List<String> methods(Class<?> type) {
        return Stream.of(type.getMethods()).map(Method::toString).sorted().toList();
    }
}
