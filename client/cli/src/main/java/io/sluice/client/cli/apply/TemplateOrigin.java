package io.sluice.client.cli.apply;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What identifies a template. Nothing in it does, so it is known by its place, which outlasts an edit, or by its text,
 * which outlasts a move. A place in a repository is the same in all its checkouts.
 *
 * @param file an absolute path
 * @param piped whether it is no file, so that every other piped template has the same path
 * @param text a hash of the template and its parameters
 */
record TemplateOrigin(Path file, boolean piped, Optional<Checkout> checkout, String text) {
    private static final int HASH_CHARS = 8;
    private static final int SHOWN_NAMES = 3;

    /** How a template relates to the one that a resource remembers. */
    enum Match {
        SAME,
        /** Also true of a second application that began as a copy, or that is built in the same folder. */
        LIKELY,
        OTHER
    }

    static TemplateOrigin of(Path given, String text) throws IOException {
        Optional<Path> real = realFile(given);
        Path whole = real.orElseGet(given::toAbsolutePath);
        // What sam build writes stands for its source.
        Path file = Path.of(whole.toString().replace("/.aws-sam/build/", "/"));
        return new TemplateOrigin(file, real.isEmpty(), Checkout.of(file), hash(text.replace("\r", "")));
    }

    /** Empty for a pipe, and for a here-document, which a shell keeps in a file that it has deleted. */
    private static Optional<Path> realFile(Path given) throws IOException {
        try {
            return Optional.of(given.toRealPath()).filter(Files::isRegularFile);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    Match match(TemplateMark earlier, String description) {
        boolean knownPlace = earlier.places().contains(place())
                || (earlier.repository().isEmpty() && earlier.places().contains(hash(file.toString())));
        if (knownPlace && !piped) {
            return earlier.description().equals(hash(description)) ? Match.SAME : Match.LIKELY;
        }
        return earlier.text().equals(text) && !isShownToBeAnother(earlier) ? Match.LIKELY : Match.OTHER;
    }

    /** It is in another repository, or the earlier file still stands beside it. */
    private boolean isShownToBeAnother(TemplateMark earlier) {
        return checkout.isPresent()
                && !earlier.repository().isEmpty()
                && (!earlier.repository().equals(repository())
                        || earlier.file().startsWith(TemplateMark.CUT)
                        || Files.exists(checkout.get().root().resolve(earlier.file())));
    }

    /** Keeps the first place and the latest ones, so that jobs in changing folders do not displace the author's. */
    TemplateMark mark(String stack, boolean named, String description, Optional<TemplateMark> earlier) {
        List<String> places = new ArrayList<>(earlier.map(TemplateMark::places).orElse(List.of()));
        if (!places.contains(place())) {
            places.add(place());
        }
        while (places.size() > TemplateMark.PLACES_MAX) {
            places.remove(1);
        }
        Path shown = checkout.map(found -> found.root().relativize(file))
                .orElseGet(() -> file.subpath(Math.max(0, file.getNameCount() - SHOWN_NAMES), file.getNameCount()));
        return new TemplateMark(
                stack,
                earlier.map(TemplateMark::named).orElse(named),
                text,
                hash(description),
                repository(),
                places,
                shown.toString());
    }

    /** In the clone of a folder that has no remote itself, it is the place in that folder. */
    private String place() {
        return hash(checkout.map(
                        found -> "/" + found.repository() + "/" + found.root().relativize(file))
                .orElse(file.toString()));
    }

    private String repository() {
        return checkout.map(found -> hash(found.repository())).orElse("");
    }

    private static String hash(String text) {
        return Hashing.sha256()
                .hashString(text, StandardCharsets.UTF_8)
                .toString()
                .substring(0, HASH_CHARS);
    }
}
