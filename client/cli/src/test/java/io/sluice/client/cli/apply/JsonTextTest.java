package io.sluice.client.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

final class JsonTextTest {
    @Test
    void whatOnlyJsonAllowsKeepsItsMeaningInYaml() {
        String rare = Character.toString(0x7f) + Character.toString(0x2028);
        String json = "{\t\"url\": \"a\\/b\", \"path\": \"c\\\\/d\", \"rare\": \"" + rare + "\"}";

        Map<String, String> read = new Yaml().load(JsonText.asYaml(json));

        assertThat(read).isEqualTo(Map.of("url", "a/b", "path", "c\\/d", "rare", rare));
    }

    @Test
    void yamlStaysAsItIs() {
        assertThat(JsonText.asYaml("url: 'a\\/b'")).isEqualTo("url: 'a\\/b'");
    }
}
