package io.sluice.client.cli.account;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.DescribeAccountResponse;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.client.AccountClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.UsageErrors;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice account}. */
@Command(
        name = "account",
        mixinStandardHelpOptions = true,
        description = "Sets the quotas of accounts, and shows what they use.",
        subcommands = {AccountCommands.Change.class, AccountCommands.ListAll.class})
public final class AccountCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand: set or list");
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = {
                "Changes values of a quota; the others stay.",
                "A size is written as 4096, 500M, 200G or 1.5T, and 1K is 1024 bytes. The value 'none' means no limit,"
                        + " and 'default' removes the account's own value."
            })
    static final class Change implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                paramLabel = "ACCOUNT",
                description = "Twelve digits, or 'default' for each account that has no value of its own.")
        private String account;

        @Option(
                names = "--bytes",
                paramLabel = "SIZE",
                description = "What its queues, topics and streams may store on one replica.")
        private @Nullable String bytes;

        @Option(names = "--resources", paramLabel = "N", description = "Its queues, topics and streams.")
        private @Nullable String resources;

        @Option(names = "--long-polls", paramLabel = "N", description = "Its waiting long polls on each node.")
        private @Nullable String longPolls;

        @Option(names = "--queue-bytes", paramLabel = "SIZE", description = "The MaximumBytes of its new queues.")
        private @Nullable String queueBytes;

        @Option(names = "--queue-messages", paramLabel = "N", description = "The MaximumMessages of its new queues.")
        private @Nullable String queueMessages;

        @Option(
                names = "--pipes",
                paramLabel = "N",
                description = "Its pipes, with handlers, links, delivery streams, channels and queues on streams"
                        + " (default: 200 if its resources are limited).")
        private @Nullable String pipes;

        @Option(names = "--shards", paramLabel = "N", description = "Its open shards.")
        private @Nullable String shards;

        @Option(names = "--dedicated-tablets", paramLabel = "N", description = "The tablets that its resources own.")
        private @Nullable String dedicatedTablets;

        @Override
        public Integer call() {
            String owner = QuotaSetting.account(account);
            Map<QuotaSetting, OptionalLong> given = given();
            return cluster.run((client, out) -> {
                AccountQuota quota = QuotaSetting.changed(client.accounts().quota(owner), given);
                client.accounts().setQuota(owner, quota);
                out.print(() -> Fields.of("account", owner, "quota", AccountsView.object(quota)), () -> "set");
            });
        }

        private Map<QuotaSetting, OptionalLong> given() {
            Map<QuotaSetting, OptionalLong> given = new EnumMap<>(QuotaSetting.class);
            read(QuotaSetting.BYTES, bytes, given);
            read(QuotaSetting.RESOURCES, resources, given);
            read(QuotaSetting.LONG_POLLS, longPolls, given);
            read(QuotaSetting.QUEUE_BYTES, queueBytes, given);
            read(QuotaSetting.QUEUE_MESSAGES, queueMessages, given);
            read(QuotaSetting.PIPES, pipes, given);
            read(QuotaSetting.SHARDS, shards, given);
            read(QuotaSetting.DEDICATED_TABLETS, dedicatedTablets, given);
            if (given.isEmpty()) {
                throw new IllegalArgumentException("nothing to set: give an option such as --bytes 200G");
            }
            return given;
        }

        private static void read(QuotaSetting setting, @Nullable String text, Map<QuotaSetting, OptionalLong> given) {
            try {
                if (text != null) {
                    given.put(setting, setting.parse(text));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "--" + setting.fieldName().replace('_', '-') + ": " + e.getMessage(), e);
            }
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "Shows what each account uses, beside its quota. A key that may not list accounts sees its own.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                AccountsView view = new AccountsView(visible(client.accounts()));
                out.print(view::object, view::text);
            });
        }

        private static ListAccountsResponse visible(AccountClient accounts) {
            try {
                return accounts.list();
            } catch (SluiceException.Rejected e) {
                if (!e.code().startsWith("AccessDenied")) {
                    throw e;
                }
                DescribeAccountResponse own = accounts.own();
                return ListAccountsResponse.newBuilder()
                        .addAccounts(own.getAccount())
                        .setIncomplete(own.getIncomplete())
                        .build();
            }
        }
    }
}
