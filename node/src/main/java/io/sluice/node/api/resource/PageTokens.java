package io.sluice.node.api.resource;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.command.CatalogReply;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Encodes page tokens, which contain the last name or position of the previous page. */
public final class PageTokens {
    private static final String VERSION = "1";

    private PageTokens() {}

    /** The token of the page that follows this name. */
    public static String of(String last) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((VERSION + last).getBytes(StandardCharsets.UTF_8));
    }

    /** The name of at most {@code charsMax} characters that a token contains; empty without a token. */
    public static Validated<String> after(String token, int charsMax, ApiError invalid) {
        if (token.isEmpty()) {
            return Validated.good("");
        }
        try {
            String content = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            return content.startsWith(VERSION) && content.length() <= VERSION.length() + charsMax
                    ? Validated.good(content.substring(VERSION.length()))
                    : Validated.bad(invalid);
        } catch (IllegalArgumentException notBase64) {
            return Validated.bad(invalid);
        }
    }

    /** The token of the page after this one; empty if there is none. */
    public static String next(CatalogReply.Names page) {
        return page.more() ? of(page.names().get(page.names().size() - 1).name()) : "";
    }
}
