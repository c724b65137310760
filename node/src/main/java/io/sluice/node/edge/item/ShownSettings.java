package io.sluice.node.edge.item;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.sluice.api.v1.TableWarmThroughput;
import io.sluice.node.model.item.TableSettings;
import java.util.Base64;
import java.util.Optional;

/** Settings that tools expect to read back, and that no rule reads. Each is stored as a message of the API. */
final class ShownSettings {

    static final String CAPACITY = "capacity";
    static final String ENCRYPTION = "encryption";
    static final String TABLE_CLASS = "class";
    static final String RECOVERY = "recovery";

    static final String ACTIVE = "ACTIVE";
    static final TableWarmThroughput WARM =
            TableWarmThroughput.newBuilder().setStatus(ACTIVE).build();

    private static final int BYTES_MAX = 2_048;

    private ShownSettings() {}

    static String encode(Message setting) {
        ItemErrors.require(
                setting.getSerializedSize() <= BYTES_MAX,
                "An index or a setting of a table has at most " + BYTES_MAX + " bytes.");
        return Base64.getEncoder().encodeToString(setting.toByteArray());
    }

    static <M> Optional<M> find(TableSettings settings, String name, Parser<M> parser) {
        return settings.find(name).map(text -> {
            try {
                return parser.parseFrom(Base64.getDecoder().decode(text));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("unreadable setting " + name, e);
            }
        });
    }

    static String status(boolean enabled) {
        return enabled ? "ENABLED" : "DISABLED";
    }
}
