package io.sluice.node.edge.topic.settings;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One account's hidden topic, for the time of one call. It holds the account's entries and sends its direct messages,
 * and is created by the first write.
 */
public record Account(Router router, String id, long deadlineNanos) {
    private static final int ATTEMPTS_MAX = 10;

    /** Entries to write if those that were read are unchanged. */
    public record Change(List<AccountEntry> read, List<AccountEntry> written, List<String> deletedPrefixes) {
        public static Change of(List<AccountEntry> read, AccountEntry... written) {
            return new Change(read, List.of(written), List.of());
        }
    }

    public CompletableFuture<Optional<LocatedResource>> find() {
        return router.locate(name(), deadlineNanos)
                .thenApply(reply -> reply instanceof CatalogReply.Placed placed
                        ? Optional.of(LocatedResource.of(name(), placed))
                        : Optional.empty());
    }

    public CompletableFuture<LocatedResource> open() {
        return find().thenCompose(
                        found -> found.map(CompletableFuture::completedFuture).orElseGet(this::create));
    }

    /** One entry for each key, present or not. */
    public CompletableFuture<List<AccountEntry>> read(String... keys) {
        return query(
                        topic -> new TopicQuery.GetEntries(topic, List.of(keys)),
                        Stream.of(keys).map(AccountEntry::absent).toList())
                .thenApply(TopicReply.Entries::entries);
    }

    public CompletableFuture<TopicReply.Entries> list(String prefix, String after, int countMax) {
        return query(topic -> new TopicQuery.ListEntries(topic, prefix, after, countMax), List.of());
    }

    public static String nextToken(TopicReply.Entries page) {
        return page.more()
                ? PageTokens.of(page.entries().get(page.entries().size() - 1).key())
                : "";
    }

    public CompletableFuture<Change> update(String key, UnaryOperator<AccountEntry> edit) {
        return change(() -> read(key).thenApply(read -> Change.of(read, edit.apply(read.get(0)))));
    }

    /** Plans a change and makes it; plans again if another came first. */
    public CompletableFuture<Change> change(Supplier<CompletableFuture<Change>> plan) {
        return change(plan, ATTEMPTS_MAX);
    }

    private CompletableFuture<Change> change(Supplier<CompletableFuture<Change>> plan, int attempts) {
        return plan.get().thenCompose(change -> {
            if (change.read.containsAll(change.written)) {
                return CompletableFuture.completedFuture(change);
            }
            return open().thenCompose(home -> execute(
                            home.tablet(),
                            new TopicCommand.ChangeEntries(
                                    home.id(), change.read, change.written, change.deletedPrefixes)))
                    .thenCompose(reply -> {
                        if (TopicErrors.is(reply, RejectionCode.ENTRY_CHANGED) && attempts > 1) {
                            return change(plan, attempts - 1);
                        }
                        TopicErrors.expect(Reply.class, reply);
                        return CompletableFuture.completedFuture(change);
                    });
        });
    }

    private CompletableFuture<TopicReply.Entries> query(
            Function<ResourceId, Query> query, List<AccountEntry> otherwise) {
        return find().thenCompose(found -> found.map(
                                home -> router.query(home.tablet(), query.apply(home.id()), deadlineNanos))
                        .orElseGet(() -> CompletableFuture.completedFuture(new TopicReply.Entries(otherwise, false))))
                .thenApply(reply -> TopicErrors.expect(TopicReply.Entries.class, reply));
    }

    private CompletableFuture<LocatedResource> create() {
        TopicSettings settings = new TopicSettings(id, name().name(), new TreeMap<>());
        return execute(TabletId.CATALOG, new CatalogCommand.Reserve(name(), true))
                .thenApply(reply -> LocatedResource.of(name(), TopicErrors.expect(CatalogReply.Placed.class, reply)))
                .thenCompose(home -> execute(
                                home.tablet(), new TopicCommand.Create(home.id(), settings, new TreeMap<>()))
                        .thenCompose(created -> execute(TabletId.CATALOG, new CatalogCommand.Activate(home.id())))
                        .thenApply(active -> home));
    }

    private CompletableFuture<Reply> execute(TabletId tablet, Command command) {
        return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty());
    }

    private ResourceName name() {
        return new ResourceName(ResourceKind.TOPIC_ACCOUNT, id, "(direct)");
    }
}
