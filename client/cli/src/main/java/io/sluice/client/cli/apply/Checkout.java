package io.sluice.client.cli.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A checkout of git that has a remote. It is read from its files, because a container may lack the program.
 *
 * @param repository the path in the remote's URL, which is the same for every protocol, user and mirror
 */
record Checkout(Path root, String repository) {
    private static final String URL = "\"][^\\[]*?\\n\\s*url\\s*=\\s*([^\\r\\n]+)";
    private static final Pattern ORIGIN = Pattern.compile("\\[remote \"origin" + URL);
    private static final Pattern ANY_REMOTE = Pattern.compile("\\[remote \"[^\"]+" + URL);

    /** @param file an absolute path */
    static Optional<Checkout> of(Path file) throws IOException {
        Path root = file.getParent();
        while (root != null && !Files.exists(root.resolve(".git"))) {
            root = root.getParent();
        }
        if (root == null) {
            return Optional.empty();
        }
        // In a worktree or a submodule, .git is a file that leads to the folder.
        Path git = root.resolve(Files.isDirectory(root.resolve(".git")) ? ".git" : text(root.resolve(".git")));
        String config = text(git.resolve(text(git.resolve("commondir"))).resolve("config"));
        Matcher remote = (ORIGIN.matcher(config).find() ? ORIGIN : ANY_REMOTE).matcher(config);
        if (!remote.find()) {
            return Optional.empty();
        }
        String path = remote.group(1).strip().replaceFirst("^(\\w+://[^/]*|[^/]*:)?/*", "");
        return Optional.of(new Checkout(root, path.replaceFirst("/?(\\.git)?/*$", "")));
    }

    private static String text(Path file) throws IOException {
        return Files.isReadable(file) ? Files.readString(file).strip().replaceFirst("^gitdir: ", "") : "";
    }
}
