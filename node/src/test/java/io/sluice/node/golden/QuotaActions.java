package io.sluice.node.golden;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.Query;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.stream.Pipe;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The verbs of scripts about the quotas of accounts. A stream is named by its number. */
final class QuotaActions {
    private static final String ACCOUNT = "000000000000";

    private QuotaActions() {}

    static Optional<Command> command(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "quota" -> new CatalogCommand.SetQuota(account(line), quota(line));
                    case "count-resources" -> new CatalogCommand.CountResources();
                    case "cancel-reservation" -> new CatalogCommand.CancelReservation(resource(line));
                    case "define" ->
                        new StreamCommand.Define(
                                resource(line), line.number("shards", 1), new TreeMap<>(), new TreeMap<>());
                    case "delivery-stream" -> deliveryStream(line);
                    default -> null;
                });
    }

    static Optional<Query> query(ScriptLine line) {
        return line.verb().equals("usage") ? Optional.of(new CatalogQuery.GetUsage("", 0, "", 10)) : Optional.empty();
    }

    static String shown(CatalogReply.Usage reply) {
        return reply.accounts().stream()
                .map(one -> one.withDefaults(reply.defaultQuota()))
                .map(one -> "%s has %d resources, %s pipes, %s shards"
                        .formatted(
                                one.account().id(),
                                one.account().resources(),
                                of(one.pipes(), one.account().quota().pipes()),
                                of(one.account().shards(), one.account().quota().shards())))
                .collect(Collectors.joining("\n", "", reply.incomplete() ? "\nnot all are counted" : ""));
    }

    /** With {@code shards}, the resource is its own stream. */
    private static Command deliveryStream(ScriptLine line) {
        ResourceName name = new ResourceName(ResourceKind.DELIVERY_STREAM, account(line), line.text("name"));
        return new ConsumerCommand.CreateResource(
                Pipe.of(name, name.name(), resource(line), "t"),
                List.of(),
                Bytes.EMPTY,
                new TreeMap<>(),
                line.number("shards", 0));
    }

    private static Quota quota(ScriptLine line) {
        OptionalLong unset = OptionalLong.empty();
        return new Quota(
                unset,
                limit(line, "resources"),
                unset,
                unset,
                unset,
                limit(line, "pipes"),
                limit(line, "shards"),
                unset);
    }

    private static OptionalLong limit(ScriptLine line, String name) {
        return line.find(name).stream()
                .mapToLong(text -> text.equals("none") ? Limits.QUOTA_MAX : Long.parseLong(text))
                .findFirst();
    }

    private static String of(long used, OptionalLong limit) {
        return used + (limit.isPresent() ? " of " + limit.getAsLong() : "");
    }

    private static String account(ScriptLine line) {
        return line.find("account").orElse(ACCOUNT);
    }

    private static ResourceId resource(ScriptLine line) {
        return new ResourceId(line.number("resource", 0));
    }
}
