package io.sluice.node.api.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.catalog.EncryptionKeys;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EncryptionTest {
    private static final Bytes PLAIN = new Bytes("\na secret".getBytes(StandardCharsets.UTF_8));

    @TempDir
    private Path folder;

    private List<String> lost = List.of();
    private PayloadCipher cipher = new PayloadCipher();

    @Test
    void piecesOfAnySizeAndAnyKeyJoinWithAPlainSuffix() throws IOException {
        NodeKeys keys = start(key(1) + key(2));
        Random random = new Random(1);
        for (int round = 1; round < 60; round++) {
            List<Bytes> plain = new ArrayList<>();
            List<Bytes> stored = new ArrayList<>();
            for (int piece = 0; piece < 2; piece++) {
                keys.follow(new EncryptionKeys(2L * round + piece, List.of(ids().get(piece))));
                byte[] bytes = new byte[random.nextBoolean() ? 16_383 + random.nextInt(3) : 1 + random.nextInt(50_000)];
                random.nextBytes(bytes);
                plain.add(new Bytes(bytes));
                stored.add(cipher.encrypt(new Bytes(bytes)));
            }
            assertThat(stored).doesNotContainAnyElementsOf(plain);
            assertThat(cipher.decrypt(Bytes.join(stored).concat(PLAIN)))
                    .isEqualTo(Bytes.join(plain).concat(PLAIN));
        }
        assertThat(cipher.decrypt(PLAIN)).isSameAs(PLAIN);
    }

    @Test
    void anyChangedByteOfAFrameIsANamedError() throws IOException {
        start(key(1)).follow(new EncryptionKeys(1, ids()));
        for (int at = 1; at < cipher.encrypt(PLAIN).size(); at++) {
            byte[] stored = cipher.encrypt(PLAIN).array();
            stored[at] ^= 1;
            assertThatThrownBy(() -> cipher.decrypt(new Bytes(stored))).hasMessageContaining("cannot be decrypted");
        }
    }

    @Test
    void aRestartedNodeEncryptsBeforeItsCatalogHasCaughtUp() throws IOException {
        start(key(1)).follow(new EncryptionKeys(1, ids()));
        start(key(1)).follow(EncryptionKeys.NONE);
        assertThat(cipher.isActive()).isTrue();
    }

    @Test
    void aLostKeyIsReportedAndPreventsTheNextStart() throws IOException {
        NodeKeys keys = start(key(1));
        List<String> used = ids();
        keys.follow(new EncryptionKeys(1, used));
        Bytes stored = cipher.encrypt(PLAIN);
        Files.writeString(file(), key(2));
        keys.reload();
        assertThat(cipher.decrypt(stored)).isEqualTo(PLAIN);
        assertThat(keys.notice()).get().asString().contains("would not start again");
        assertThatThrownBy(() -> start(key(2))).hasMessageContaining("needs the encryption keys " + used);
    }

    @Test
    void filesAreReadAsEditorsSaveThemAndNeverQuoted() throws IOException {
        start(key(1) + key(2));
        List<String> expected = ids();
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(
                    file(), "\uFEFF# keys\r\n " + key(1).strip() + " # old\r\n\r\n" + key(2).strip(), charset);
            assertThat(ids()).isEqualTo(expected);
        }
        assertThatThrownBy(() -> start(key(1) + "hunter2"))
                .hasMessageContaining("line 2")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> start("")).hasMessageContaining("has no key");
    }

    @Test
    void aNewNodeWritesNothingUntilTheLeaderHasToldItTheKeys() throws IOException {
        NodeKeys keys = start(key(1));
        keys.follow(EncryptionKeys.NONE);
        assertThatThrownBy(() -> cipher.encrypt(PLAIN)).hasMessageContaining("does not know yet");
        keys.confirm(EncryptionKeys.NONE);
        assertThat(cipher.encrypt(PLAIN)).isSameAs(PLAIN);
    }

    @Test
    void aRetiredKeyLeavesMemoryWithItsLine() throws IOException {
        NodeKeys keys = start(key(1) + key(2));
        keys.follow(new EncryptionKeys(1, ids().subList(0, 1)));
        Bytes stored = cipher.encrypt(PLAIN);
        keys.follow(new EncryptionKeys(3, ids().subList(1, 2)));
        Files.writeString(file(), key(2));
        keys.reload();
        assertThatThrownBy(() -> cipher.decrypt(stored)).hasMessageContaining("lacks the key");
    }

    @Test
    void aNodeStartsWithoutALostKeyButWritesNothingInTheClear() throws IOException {
        start(key(1)).follow(new EncryptionKeys(1, ids()));
        lost = ids();
        NodeKeys keys = start(key(2));
        assertThatThrownBy(() -> cipher.encrypt(PLAIN)).hasMessageContaining("is lost");
        keys.follow(new EncryptionKeys(1, lost).activating(ids().get(0)));
        assertThat(cipher.hasActiveKey(cipher.encrypt(PLAIN))).isTrue();
    }

    private NodeKeys start(String content) throws IOException {
        NodeKeys keys = new NodeKeys(Optional.of(Files.writeString(file(), content)), lost, folder);
        cipher = keys.cipher();
        return keys;
    }

    private List<String> ids() throws IOException {
        return List.copyOf(KeyFile.read(file(), Map.of()).keySet());
    }

    private Path file() {
        return folder.resolve("keys");
    }

    private static String key(int seed) {
        byte[] key = new byte[32];
        new Random(seed).nextBytes(key);
        return Base64.getEncoder().encodeToString(key) + "\n";
    }
}
