package io.sluice.client.backup;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.TieredObject;
import io.sluice.objects.ObjectStore;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** What the restore of a backup needs besides its files. Each need is checked if the operator shows where it is. */
public final class BackupNeeds {
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=?");

    private final Repository repository;
    private final String id;
    private final RestorePoint point;
    private final List<String> unchecked = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    public BackupNeeds(Repository repository, String id, Instant time) throws IOException {
        this.repository = repository;
        this.id = id;
        this.point = repository.point(id, time);
    }

    public List<String> keys() {
        return point.getNeeds().getKeyIdsList();
    }

    /** After {@link #check}: the needs that it could not check. */
    public List<String> unchecked() {
        return unchecked;
    }

    /** After {@link #check}: the needs that are not met. */
    public List<String> missing() {
        return missing;
    }

    /** Reads all objects that the snapshot refers to, if the tier is given. */
    public BackupNeeds check(Optional<Path> keyFile, Optional<ObjectStore> tier, Consumer<String> out)
            throws IOException {
        // A backup of an earlier release can have later points that record only the needs of their own time.
        if (!point.hasNeeds()
                || !repository.point(id, repository.times(id).get(0)).hasNeeds()) {
            unchecked.add("any encryption keys and tier of the cluster, which the backup's release did not record");
        }
        List<String> lacking = new ArrayList<>(keys());
        if (keyFile.isPresent()) {
            lacking.removeAll(keysIn(keyFile.get()));
        }
        if (!lacking.isEmpty()) {
            (keyFile.isPresent() ? missing : unchecked).add("the encryption keys " + lacking);
        }
        checkTier(tier, out);
        if (sealingFile().isPresent()) {
            unchecked.add(sealingFile().orElseThrow());
        }
        return this;
    }

    /** Names the file without which the backup's secrets cannot be opened, if there is one. */
    public Optional<String> sealingFile() {
        String path = point.getNeeds().getSealingPath();
        return Optional.of(path.isEmpty() ? "the file of access.sealingFile" : "the sealing file " + path)
                .filter(any -> point.getNeeds().getSealingFile());
    }

    private void checkTier(Optional<ObjectStore> tier, Consumer<String> out) throws IOException {
        ByteProgress progress = new ByteProgress(out, "of the tier read");
        long count = 0;
        long bad = 0;
        for (String digest : repository.manifest(id).getTierChunksList()) {
            for (TieredObject object :
                    ListTierObjectsResponse.parseFrom(repository.chunk(digest)).getObjectsList()) {
                count++;
                if (tier.isPresent()) {
                    Optional<byte[]> content = TierObjects.read(tier.get(), object);
                    content.ifPresentOrElse(
                            bytes -> progress.add(bytes.length),
                            () -> out.accept(object.getKey() + " is missing or damaged"));
                    bad += content.isEmpty() ? 1 : 0;
                }
            }
        }
        String location = point.getNeeds().getTierLocation();
        if (bad > 0) {
            missing.add(bad + " of its " + count + " objects in the tier");
        } else if (count > 0 && tier.isEmpty()) {
            unchecked.add(count + " objects in the tier " + location);
        }
        if (!location.isEmpty() && !point.getNeeds().getTierListed()) {
            unchecked.add("the tier " + location);
        } else if (!location.isEmpty() && !Repository.idOf(point).equals(id)) {
            unchecked.add("any objects that were uploaded after its snapshot to the tier " + location);
        }
    }

    /** The id of a key is the fingerprint that nodes show. */
    private static List<String> keysIn(Path file) throws IOException {
        List<String> ids = new ArrayList<>();
        List<String> lines = SavedText.read(file)
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            if (KEY.matcher(lines.get(i)).matches()) {
                ids.add(HexFormat.of()
                        .toHexDigits(Hashing.hmacSha256(Base64.getDecoder().decode(lines.get(i)))
                                .hashString("sluice key id", StandardCharsets.UTF_8)
                                .asInt()));
            } else if (!lines.get(i).isEmpty()) {
                throw new IOException(file + ": line " + (i + 1) + " is not 32 bytes in base64");
            }
        }
        return ids;
    }
}
