package io.sluice.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads all pages of a listing. */
final class Pages {
    private Pages() {}

    static <P> Stream<P> all(Function<String, P> read, Function<P, String> nextToken) {
        List<P> pages = new ArrayList<>();
        String token = "";
        do {
            P page = read.apply(token);
            pages.add(page);
            token = nextToken.apply(page);
        } while (!token.isEmpty());
        return pages.stream();
    }
}
