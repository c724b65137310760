package io.sluice.client.cli.account;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.sluice.api.v1.AccountQuota;
import io.sluice.client.AccountClient;
import io.sluice.client.cli.support.Sizes;
import java.math.BigInteger;
import java.util.Map;
import java.util.OptionalLong;

/** The values of a quota, as the command line and resource files write them. */
public enum QuotaSetting {
    BYTES(AccountQuota.BYTES_FIELD_NUMBER),
    RESOURCES(AccountQuota.RESOURCES_FIELD_NUMBER),
    LONG_POLLS(AccountQuota.LONG_POLLS_FIELD_NUMBER),
    QUEUE_BYTES(AccountQuota.QUEUE_BYTES_FIELD_NUMBER),
    QUEUE_MESSAGES(AccountQuota.QUEUE_MESSAGES_FIELD_NUMBER),
    PIPES(AccountQuota.PIPES_FIELD_NUMBER),
    SHARDS(AccountQuota.SHARDS_FIELD_NUMBER),
    DEDICATED_TABLETS(AccountQuota.DEDICATED_TABLETS_FIELD_NUMBER);

    /** No limit, whatever the default quota says. */
    static final String NONE = "none";

    private static final long VALUE_MAX = 1_000_000_000_000_000L;

    private final int fieldNumber;

    QuotaSetting(int fieldNumber) {
        this.fieldNumber = fieldNumber;
    }

    /** @throws IllegalArgumentException unless the text names what can have a quota */
    public static String account(String text) {
        if (!text.matches("[0-9]{12}") && !text.equals(AccountClient.DEFAULT)) {
            throw new IllegalArgumentException("'" + text + "' is neither an account's twelve digits nor 'default'");
        }
        return text;
    }

    /** Sets the given values, removes those that are given as empty, and keeps the others. */
    public static AccountQuota changed(AccountQuota quota, Map<QuotaSetting, OptionalLong> given) {
        AccountQuota.Builder changed = quota.toBuilder();
        given.forEach((setting, value) -> value.ifPresentOrElse(
                limit -> changed.setField(setting.field(), limit), () -> changed.clearField(setting.field())));
        return changed.build();
    }

    /** Its key in a resource file. */
    public String key() {
        return field().getJsonName();
    }

    /** Its name in JSON output. */
    String fieldName() {
        return field().getName();
    }

    public OptionalLong in(AccountQuota quota) {
        return quota.hasField(field()) ? OptionalLong.of((Long) quota.getField(field())) : OptionalLong.empty();
    }

    /**
     * Parses a limit, {@code none} as the API's value for that, or {@code default} as empty.
     *
     * @throws IllegalArgumentException with the cause
     */
    public OptionalLong parse(String text) {
        if (text.equals(AccountClient.DEFAULT)) {
            return OptionalLong.empty();
        }
        if (text.equals(NONE)) {
            return OptionalLong.of(unlimited());
        }
        if (!isSize() && !text.matches("[0-9]+")) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number such as 500");
        }
        BigInteger value = isSize() ? BigInteger.valueOf(Sizes.parse(text)) : new BigInteger(text);
        // Whoever writes 0 may well want to allow nothing, and would allow everything.
        if (value.signum() == 0 && unlimited() == 0) {
            throw new IllegalArgumentException("the lowest limit is 1; for no limit write 'none'");
        }
        if (value.compareTo(BigInteger.valueOf(VALUE_MAX)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is more than 10^15; for no limit write 'none'");
        }
        return OptionalLong.of(value.longValueExact());
    }

    /** The text or number that {@link #parse} reads back as this value. */
    public Object written(long value) {
        if (value == unlimited()) {
            return NONE;
        }
        return isSize() && value % 1024 == 0 ? Sizes.exact(value) : Long.valueOf(value);
    }

    /** An amount or a limit above 0, for people. */
    String shown(long value) {
        return isSize() ? Sizes.rounded(value) : Long.toString(value);
    }

    /** The API's value for no limit. It is not 0 for what an account can do without. */
    long unlimited() {
        return this == PIPES || this == SHARDS || this == DEDICATED_TABLETS ? VALUE_MAX : 0;
    }

    private boolean isSize() {
        return this == BYTES || this == QUEUE_BYTES;
    }

    private FieldDescriptor field() {
        return AccountQuota.getDescriptor().findFieldByNumber(fieldNumber);
    }
}
