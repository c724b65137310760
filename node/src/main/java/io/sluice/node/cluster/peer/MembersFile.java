package io.sluice.node.cluster.peer;

import com.google.protobuf.TextFormat;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.record.v1.MembershipRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** This node's copy of the members. A starting node needs them before it can open the catalog. */
public final class MembersFile {
    private static final String FILE = "members.txt";

    private MembersFile() {}

    public static Optional<Membership> read(Path directory) {
        return readFile(directory.resolve(FILE));
    }

    static Optional<Membership> readFile(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            Membership membership =
                    MembershipCodec.fromRecord(TextFormat.parse(Files.readString(file), MembershipRecord.class));
            if (membership.voters().isEmpty()) {
                throw new IOException("it names no voter");
            }
            return Optional.of(membership);
        } catch (IOException | RuntimeException e) {
            throw new IllegalStateException(file + " is damaged: copy this one file from another node", e);
        }
    }

    public static void write(Path directory, Membership membership) {
        writeFile(directory.resolve(FILE), membership);
    }

    static void writeFile(Path file, Membership membership) {
        try {
            SmallFile.write(file, TextFormat.printer().printToString(MembershipCodec.toRecord(membership)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
