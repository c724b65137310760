package io.sluice.node.api.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredSecretsTest {
    private static final String TEXT = "a sealing secret of more than 32 bytes";
    private static final String URL = "https://user:hidden@example.com/hook?token=hidden";

    @TempDir
    private Path directory;

    private StoredSecrets under(String sealingFile) throws IOException {
        Path file = Files.writeString(directory.resolve("sealing.key"), sealingFile);
        return new StoredSecrets(SecretSeal.underFile(file, new SecureRandom()), "111111111111");
    }

    @Test
    void aUrlIsListedWithoutTheFileAndOpenedOnlyWithIt() throws IOException {
        String stored = under(TEXT).storeUrl(URL, Format.SEALED_SECRETS);

        assertThat(stored).doesNotContain("hidden");
        assertThat(StoredSecrets.shownUrl(stored)).isEqualTo("https://user:****@example.com/hook?token=****");
        assertThat(under(TEXT).openUrl(stored)).contains(URL);
        assertThat(under("another " + TEXT).openUrl(stored)).isEmpty();
        assertThat(new StoredSecrets(under(TEXT).seal(), "222222222222").openUrl(stored))
                .isEmpty();
    }

    @Test
    void allNodesStoreAUrlAlikeHoweverTheirFilesEnd() throws IOException {
        String stored = under(TEXT).storeUrl(URL, Format.SEALED_SECRETS);

        assertThat(under(TEXT + "\n").storeUrl(URL, Format.SEALED_SECRETS)).isEqualTo(stored);
        assertThat(under(TEXT + "\r\n").storeUrl(URL, Format.SEALED_SECRETS)).isEqualTo(stored);
        assertThat(under(TEXT).storeUrl(URL + "2", Format.SEALED_SECRETS)).isNotEqualTo(stored);
    }

    @Test
    void nothingIsSealedBeforeTheUpgradeAndWhatIsClearStillOpens() throws IOException {
        StoredSecrets secrets = under(TEXT);

        assertThat(secrets.storeUrl(URL, Format.SEALED_SECRETS - 1)).isEqualTo(URL);
        assertThat(secrets.store("a2V5", Format.SEALED_SECRETS - 1)).isEqualTo("a2V5");
        assertThat(secrets.openUrl(URL)).contains(URL);
        assertThat(secrets.open("a2V5")).contains("a2V5");
        assertThat(StoredSecrets.shownUrl(URL)).doesNotContain("hidden");
    }

    @Test
    void aMaskIsNeverStored() throws IOException {
        StoredSecrets secrets = under(TEXT);

        assertThatThrownBy(() -> secrets.storeUrl(UrlSecrets.masked(URL), Format.SEALED_SECRETS))
                .hasMessageContaining("in place of a secret");
    }
}
