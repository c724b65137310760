package io.sluice.cluster.listeners;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Asks Linux on which TCP ports a process and its children listen. */
final class ListeningSockets {
    private static final String LISTEN = "0A";

    /** 127.0.0.1 and ::1, as the kernel's tables write them. */
    private static final String LOOPBACK = "(0{16}FFFF0000)?0100007F|0{24}01000000";

    record Listener(int port, boolean onLoopback) {}

    private ListeningSockets() {}

    static List<Listener> of(ProcessHandle process) throws IOException {
        Set<String> open = new HashSet<>();
        for (ProcessHandle each :
                Stream.concat(Stream.of(process), process.descendants()).toList()) {
            addOpenFiles(each, open);
        }
        List<Listener> listeners = new ArrayList<>();
        for (String table : List.of("tcp", "tcp6")) {
            Path file = Path.of("/proc/net", table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] columns = line.strip().split("[ :]+", -1);
                if (columns[5].equals(LISTEN) && open.contains("socket:[" + columns[13] + "]")) {
                    listeners.add(new Listener(Integer.parseInt(columns[2], 16), columns[1].matches(LOOPBACK)));
                }
            }
        }
        return listeners;
    }

    private static void addOpenFiles(ProcessHandle process, Set<String> open) throws IOException {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    open.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException expected) {
                    // It was closed meanwhile.
                }
            }
        } catch (NoSuchFileException expected) {
            // The process has ended.
        }
    }
}
