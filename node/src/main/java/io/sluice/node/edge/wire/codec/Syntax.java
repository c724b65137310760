package io.sluice.node.edge.wire.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.node.api.call.CallMemory;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Base64;

/** The differences between JSON and CBOR: blobs and timestamps. {@link DocumentCodec} handles everything else. */
enum Syntax {
    /** Blobs are base64; timestamps are seconds with a fraction. */
    JSON {
        @Override
        JsonFactory factory() {
            return JsonFactory.builder().streamReadConstraints(LIMITS).build();
        }

        @Override
        ByteString readBlob(JsonParser parser) throws IOException, MalformedInputException {
            if (parser.currentToken() != JsonToken.VALUE_STRING) {
                throw TypeMismatch.of(parser, "a Blob");
            }
            String text = parser.getText();
            if (text.length() % BASE64_GROUP != 0) {
                throw new MalformedInputException(
                        "'" + TypeMismatch.cut(text) + "' can not be converted to a Blob: Base64 encoded length is"
                                + " expected a multiple of 4 bytes but found: " + text.length());
            }
            try {
                byte[] bytes = Base64.getDecoder().decode(text);
                byte[] padded = Arrays.copyOfRange(bytes, bytes.length - bytes.length % 3, bytes.length);
                if (!text.endsWith(Base64.getEncoder().encodeToString(padded))) {
                    throw new MalformedInputException("Invalid last non-pad Base64 character detected");
                }
                return UnsafeByteOperations.unsafeWrap(bytes);
            } catch (IllegalArgumentException noBase64) {
                throw new MalformedInputException(
                        "'" + TypeMismatch.cut(text) + "' can not be converted to a Blob: Invalid Base64 character");
            }
        }

        @Override
        long readTime(JsonParser parser) throws IOException, MalformedInputException {
            if (!parser.currentToken().isNumeric()) {
                throw TypeMismatch.of(parser, "a Timestamp");
            }
            // A double is exact to the millisecond for all relevant years, and needs constant memory whatever the
            // exponent.
            return Math.round(parser.getDoubleValue() * MILLIS_PER_SECOND);
        }

        @Override
        void writeBlob(JsonGenerator generator, ByteString bytes) throws IOException {
            generator.writeBinary(bytes.toByteArray());
        }

        @Override
        void writeTime(JsonGenerator generator, long epochMillis) throws IOException {
            generator.writeNumber(BigDecimal.valueOf(epochMillis, MILLIS_DIGITS)
                    .stripTrailingZeros()
                    .toPlainString());
        }
    },

    /** Blobs are byte strings; timestamps are whole milliseconds with tag 1, where standard CBOR has seconds. */
    CBOR {
        @Override
        JsonFactory factory() {
            return CBORFactory.builder().streamReadConstraints(LIMITS).build();
        }

        @Override
        ByteString readBlob(JsonParser parser) throws IOException, MalformedInputException {
            if (parser.currentToken() != JsonToken.VALUE_EMBEDDED_OBJECT) {
                throw TypeMismatch.of(parser, "a Blob");
            }
            return UnsafeByteOperations.unsafeWrap(parser.getBinaryValue());
        }

        @Override
        long readTime(JsonParser parser) throws IOException, MalformedInputException {
            if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT) {
                throw TypeMismatch.of(parser, "a Timestamp");
            }
            return parser.getLongValue();
        }

        @Override
        void writeBlob(JsonGenerator generator, ByteString bytes) throws IOException {
            generator.writeBinary(bytes.toByteArray());
        }

        @Override
        void writeTime(JsonGenerator generator, long epochMillis) throws IOException {
            ((CBORGenerator) generator).writeTag(TAG_EPOCH);
            generator.writeNumber(epochMillis);
        }
    };

    /** Maximum nesting, which also applies to unknown members that are skipped. */
    private static final int DEPTH_MAX = 64;

    /** A value is two tokens: a name and a scalar, or the beginning and the end of a list element. */
    static final int TOKENS_MAX = 2 * CallMemory.VALUES_MAX;

    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(DEPTH_MAX)
            .maxTokenCount(TOKENS_MAX)
            .build();
    private static final int BASE64_GROUP = 4;
    private static final int MILLIS_DIGITS = 3;
    private static final double MILLIS_PER_SECOND = 1000;
    private static final int TAG_EPOCH = 1;

    abstract JsonFactory factory();

    abstract ByteString readBlob(JsonParser parser) throws IOException, MalformedInputException;

    abstract long readTime(JsonParser parser) throws IOException, MalformedInputException;

    abstract void writeBlob(JsonGenerator generator, ByteString bytes) throws IOException;

    abstract void writeTime(JsonGenerator generator, long epochMillis) throws IOException;
}
