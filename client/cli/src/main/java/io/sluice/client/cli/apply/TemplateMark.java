package io.sluice.client.cli.apply;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a resource remembers of the template that made it, as the value of one tag.
 *
 * @param named whether {@code --stack} gave the stack its name
 * @param text a hash of the template and its parameters
 * @param description a hash of its {@code Description}
 * @param repository a hash of its repository, or empty if it has none
 * @param places hashes of where it has been applied from
 * @param file its path in the repository, or else the end of its path
 */
record TemplateMark(
        String stack,
        boolean named,
        String text,
        String description,
        String repository,
        List<String> places,
        String file) {
    static final String TAG = "sluice:template";

    /** With these limits, the file's path begins within the 256 characters of a tag. */
    static final int STACK_CHARS_MAX = 128;

    static final int PLACES_MAX = 5;

    /** Stands for the beginning of a path that has no room. */
    static final String CUT = "...";

    private static final int CHARS_MAX = 256;
    private static final Pattern FORM = Pattern.compile(
            "stack=([\\w-]+) by=(option|file) text=(\\w+) about=(\\w+) git=(\\w*) places=([\\w+]+) file=(.*)");

    static Optional<TemplateMark> parse(String value) {
        Matcher form = FORM.matcher(value);
        return form.matches()
                ? Optional.of(new TemplateMark(
                        form.group(1),
                        form.group(2).equals("option"),
                        form.group(3),
                        form.group(4),
                        form.group(5),
                        List.of(form.group(6).split("\\+", -1)),
                        form.group(7)))
                : Optional.empty();
    }

    String value() {
        String head = "stack=%s by=%s text=%s about=%s git=%s places=%s file="
                .formatted(stack, named ? "option" : "file", text, description, repository, String.join("+", places));
        String path = file.replaceAll("[^ -~]", "?");
        int excess = head.length() + path.length() - CHARS_MAX;
        return head + (excess <= 0 ? path : CUT + path.substring(excess + CUT.length()));
    }
}
