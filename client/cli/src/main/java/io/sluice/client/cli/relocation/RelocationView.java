package io.sluice.client.cli.relocation;

import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Sizes;
import java.util.Locale;
import java.util.Map;

/** Shows a relocation as text and as JSON. */
public record RelocationView(Relocation relocation) {
    public boolean isRunning() {
        return relocation.getState() == RelocationState.RELOCATION_STATE_RUNNING;
    }

    boolean isCompleted() {
        return relocation.getState() == RelocationState.RELOCATION_STATE_COMPLETED;
    }

    public String text() {
        String queue = "queue " + relocation.getQueueName();
        String detail = relocation.getDetail().isEmpty() ? "" : ": " + relocation.getDetail();
        if (isRunning()) {
            return "%s relocates from tablet %d to %d (%s of %s)%s"
                    .formatted(
                            queue,
                            relocation.getFromTabletId(),
                            relocation.getToTabletId(),
                            Sizes.rounded(relocation.getCopiedBytes()),
                            Sizes.rounded(relocation.getTotalBytes()),
                            detail);
        }
        return isCompleted()
                ? queue + " is on tablet " + relocation.getToTabletId()
                : queue + " stays on tablet " + relocation.getFromTabletId() + detail;
    }

    public Map<String, Object> object() {
        String state = relocation.getState().name().replace("RELOCATION_STATE_", "");
        Map<String, Object> object = Fields.of(
                "name",
                relocation.getQueueName(),
                "account",
                relocation.getAccount(),
                "state",
                state.toLowerCase(Locale.ROOT));
        object.putAll(
                Fields.of("from_tablet_id", relocation.getFromTabletId(), "to_tablet_id", relocation.getToTabletId()));
        object.putAll(Fields.of(
                "copied_bytes",
                relocation.getCopiedBytes(),
                "total_bytes",
                relocation.getTotalBytes(),
                "detail",
                relocation.getDetail()));
        return object;
    }
}
