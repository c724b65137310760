package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.Checksum;
import org.junit.jupiter.api.Test;

/** Holds the replacement to the class in the jar of the Ratis release in use. */
final class PureJavaCrc32CTest {
    @Test
    void hasTheMethodsAndTheResultsOfTheOriginal() throws Exception {
        URL ratis = IOUtils.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader alone = new URLClassLoader(new URL[] {ratis}, ClassLoader.getPlatformClassLoader())) {
            Class<? extends Checksum> original =
                    alone.loadClass(PureJavaCrc32C.class.getName()).asSubclass(Checksum.class);
            assertThat(original.getProtectionDomain().getCodeSource().getLocation())
                    .isNotEqualTo(PureJavaCrc32C.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation());
            assertThat(methods(PureJavaCrc32C.class)).isEqualTo(methods(original));

            Checksum expected = original.getConstructor().newInstance();
            Checksum actual = new PureJavaCrc32C();
            Random random = new Random(1);
            for (int round = 0; round < 500; round++) {
                byte[] bytes = new byte[1 + random.nextInt(1 << random.nextInt(16))];
                random.nextBytes(bytes);
                int offset = random.nextInt(bytes.length);

                assertThat(sum(actual, bytes, offset)).isEqualTo(sum(expected, bytes, offset));
            }
        }
    }

    private static List<Long> sum(Checksum checksum, byte[] bytes, int offset) {
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).position(offset);
        checksum.reset();
        checksum.update(bytes, offset, bytes.length - offset);
        checksum.update(direct);
        checksum.update(offset);
        return List.of(checksum.getValue(), (long) direct.position());
    }

    private static List<String> methods(Class<?> type) {
        return Stream.of(type.getMethods())
                .map(PureJavaCrc32CTest::signature)
                .sorted()
                .toList();
    }

    private static String signature(Method method) {
        return method.getReturnType() + " " + method.getName() + List.of(method.getParameterTypes());
    }
}
