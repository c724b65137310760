package io.sluice.cluster.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Known secrets by their place, and the search for them. A text stands for its bytes in ISO 8859-1. */
final class PlantedSecrets {
    private final Map<String, List<String>> forms = new LinkedHashMap<>();

    /** A new one of 32 letters and digits. */
    String plant(String place) {
        return note(place, UUID.randomUUID().toString().replace("-", ""));
    }

    /** It is searched as it is, in hex, and in base64 at each of the three offsets within a longer text. */
    String note(String place, String secret) {
        List<String> all = new ArrayList<>(List.of(secret, HexFormat.of().formatHex(secret.getBytes(ISO_8859_1))));
        for (int skipped = 0; skipped < 3; skipped++) {
            String whole = secret.substring(skipped, skipped + (secret.length() - skipped) / 3 * 3);
            all.add(Base64.getEncoder().encodeToString(whole.getBytes(ISO_8859_1)));
        }
        forms.put(place, all);
        return secret;
    }

    /** For a key that is written in base64, perhaps after {@code whsec_}. */
    String noteKey(String place, String written) {
        note(place, new String(Base64.getDecoder().decode(written.strip().replace("whsec_", "")), ISO_8859_1));
        note(place + " as written", written.strip());
        return written.strip();
    }

    /** The places of those that the text has. */
    List<String> in(String text) {
        return forms.entrySet().stream()
                .filter(secret -> secret.getValue().stream().anyMatch(text::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** One line for each file that has one. */
    List<String> inFiles(Path root, List<Path> except) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(
                            path -> Files.isRegularFile(path) && !Files.isSymbolicLink(path) && !except.contains(path))
                    .toList()) {
                try {
                    in(Files.readString(file, ISO_8859_1)).forEach(place -> found.add(file + ": " + place));
                } catch (NoSuchFileException expected) {
                    // The running node has replaced it.
                }
            }
        }
        return found;
    }
}
