package io.sluice.node.worker.firehose.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DirectoryBucketTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../x",
                "a/../../x",
                "a\\..\\x",
                "/x",
                "a//x",
                "./x",
                "a\nb",
                "\ud800",
                ".sluice-staging/x",
                "d-1-2027-01-02-03-04-05-00000000-0000-0000-0000-000000000000/x"
            })
    void anUnsafeKeyWritesNothing(String key) {
        assertThatThrownBy(() -> new DirectoryBucket(root.resolve("bucket"), true).put(key, new byte[1]))
                .hasMessageStartingWith("a key has");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void namesAreTakenLiterallyUpToTheirLimit() throws IOException {
        Bucket bucket = new DirectoryBucket(root, false);
        String key = "%2e%2e/a b?#/" + "\u00fc".repeat(127) + "x";
        assertThat(bucket.has(key)).isFalse();
        bucket.put(key, new byte[1]);
        assertThat(bucket.has(key)).isTrue();
        assertThat(root.resolve("%2e%2e/a b?#")).isNotEmptyDirectory();
        assertThat(KeyRules.problem(key + "x")).contains("has a name of more than 255 bytes");
    }

    @Test
    void aLostMountIsNotReplacedByALocalDirectory() {
        assertThatThrownBy(() -> new DirectoryBucket(root.resolve("lake"), false).put("a/b", new byte[1]))
                .hasMessageContaining("does not exist");
        assertThat(root).isEmptyDirectory();
    }
}
