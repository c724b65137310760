package io.sluice.client.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells other commands where {@code sluice dev} listens. Without it they need {@code --endpoints}. */
record DevAddress(Path data) {
    /** Returns whether it could be written. */
    boolean publish(String address) {
        try {
            Files.createDirectories(data);
            Files.writeString(file(), ProcessHandle.current().pid() + " " + address);
            file().toFile().deleteOnExit();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Empty unless the process that wrote it still runs. */
    Optional<String> find() throws IOException {
        Matcher parts =
                Pattern.compile("(\\d{1,18}) (\\S+)").matcher(Files.isReadable(file()) ? Files.readString(file()) : "");
        return parts.matches()
                ? ProcessHandle.of(Long.parseLong(parts.group(1))).map(alive -> parts.group(2))
                : Optional.empty();
    }

    private Path file() {
        return data.resolve("dev.address");
    }
}
