package io.sluice.node.machine.quota;

import io.sluice.node.model.quota.AccountState;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import java.util.function.UnaryOperator;

/** Reads and writes the accounts in the catalog. An account that has nothing has no row. */
public final class StoredAccounts {
    private StoredAccounts() {}

    public static AccountState get(View view, String id) {
        return view.get(CatalogTables.ACCOUNTS, new Keys.Text(id)).orElseGet(() -> AccountState.unused(id));
    }

    /** With the limits that hold for it. */
    public static AccountState withDefaults(View view, String id) {
        return get(view, id).withDefaults(get(view, AccountState.DEFAULT).quota());
    }

    public static void change(Tx tx, String id, UnaryOperator<AccountState> change) {
        AccountState account = change.apply(get(tx, id));
        if (account.equals(AccountState.unused(id))) {
            tx.delete(CatalogTables.ACCOUNTS, new Keys.Text(id));
        } else {
            tx.put(CatalogTables.ACCOUNTS, new Keys.Text(id), account);
        }
    }
}
