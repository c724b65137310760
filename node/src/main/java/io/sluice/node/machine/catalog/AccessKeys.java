package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates, deletes and lists the cluster's access keys and records their use. Permissions are not checked here. */
final class AccessKeys {
    private static final String AFTER_ALL = "\u007f";

    private AccessKeys() {}

    /** Stores a key. The reply carries the key as stored, so a retry gets the secret of the first call. */
    static Reply put(CatalogCommand.PutKey command, ApplyContext context) {
        Keys.Text id = new Keys.Text(command.key().id());
        if (context.tx().get(CatalogTables.ACCESS_KEYS, id).isPresent()) {
            return new Reply.Rejected(RejectionCode.ACCESS_KEY_EXISTS, id.value());
        }
        if (page(context.tx(), "", Limits.ACCESS_KEYS_MAX).keys().size() == Limits.ACCESS_KEYS_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY, "access keys: " + Limits.ACCESS_KEYS_MAX);
        }
        if (command.key().isRole()
                && page(context.tx(), AccessKey.ROLE_PREFIX, Limits.ROLES_MAX)
                                .keys()
                                .size()
                        == Limits.ROLES_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY, "roles: " + Limits.ROLES_MAX);
        }
        AccessKey made = command.key().createdAt(context.nowMillis());
        context.tx().put(CatalogTables.ACCESS_KEYS, id, made);
        context.catalogChanged();
        return new CatalogReply.Keys(List.of(made), false);
    }

    static Reply encrypt(CatalogCommand.EncryptSecret command, ApplyContext context) {
        Keys.Text id = new Keys.Text(command.id());
        context.tx()
                .get(CatalogTables.ACCESS_KEYS, id)
                .filter(key -> key.createdMillis() == command.createdMillis())
                .ifPresent(key -> context.tx().put(CatalogTables.ACCESS_KEYS, id, key.withEncrypted(command.secret())));
        return Reply.Done.DONE;
    }

    static Reply drop(CatalogCommand.DropKey command, ApplyContext context) {
        Keys.Text id = new Keys.Text(command.id());
        if (context.tx().get(CatalogTables.ACCESS_KEYS, id).isEmpty()) {
            return new Reply.Rejected(RejectionCode.ACCESS_KEY_MISSING, id.value());
        }
        context.tx().delete(CatalogTables.ACCESS_KEYS, id);
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    /** Records when keys were used. Nothing depends on these times, so this does not report a catalog change. */
    static Reply noteUses(CatalogCommand.NoteKeyUses command, ApplyContext context) {
        for (String used : command.ids()) {
            Keys.Text id = new Keys.Text(used);
            Optional<AccessKey> key = context.tx().get(CatalogTables.ACCESS_KEYS, id);
            // A key that was deleted in the meantime stays deleted.
            key.ifPresent(known -> context.tx().put(CatalogTables.ACCESS_KEYS, id, known.usedAt(context.nowMillis())));
        }
        return Reply.Done.DONE;
    }

    static Reply find(CatalogQuery.FindKey query, View view) {
        Optional<AccessKey> key = view.get(CatalogTables.ACCESS_KEYS, new Keys.Text(query.id()));
        return new CatalogReply.Keys(key.map(List::of).orElse(List.of()), false);
    }

    static Reply list(CatalogQuery.ListKeys query, View view) {
        return page(view, query.after(), query.keysMax());
    }

    private static CatalogReply.Keys page(View view, String after, int keysMax) {
        List<AccessKey> keys = new ArrayList<>();
        boolean[] more = {false};
        view.scan(CatalogTables.ACCESS_KEYS, new Keys.Text(after), new Keys.Text(AFTER_ALL), (id, key) -> {
            if (id.value().equals(after)) {
                return true;
            }
            if (keys.size() == keysMax) {
                more[0] = true;
                return false;
            }
            keys.add(key);
            return true;
        });
        return new CatalogReply.Keys(keys, more[0]);
    }
}
