package io.sluice.node.api.filter;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;

/** The tokens of a policy's well-formed JSON, and errors that point to the current one as AWS's do. */
record PolicyTokens(JsonParser parser, String source) {
    private static final int SOURCE_CHARS_MAX = 500;

    JsonToken next() throws IOException {
        return parser.nextToken();
    }

    JsonToken current() {
        return parser.currentToken();
    }

    String text() throws IOException {
        return parser.getText();
    }

    BigDecimal number() throws IOException {
        return parser.getDecimalValue();
    }

    void require(boolean condition, String reason) {
        if (!condition) {
            throw error(reason);
        }
    }

    InvalidFilterException error(String reason) {
        String shown = source.substring(0, Math.min(source.length(), SOURCE_CHARS_MAX));
        return InvalidFilterException.of(reason + "\n at [Source: (String)\"" + shown + "\"; line: 1, column: "
                + parser.currentLocation().getColumnNr() + "]");
    }
}
