package io.sluice.node.golden;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.ReceiveFailure;
import io.sluice.node.model.queue.ScheduleEntry;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.queue.browse.BrowseEntry;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Replies and effects in the words of a script; times count from the script's beginning. */
final class Results {
    private static final int LISTED_MAX = 10;

    private final long beginMillis;
    private final Function<ResourceId, String> names;
    private final MoveResults moving;

    Results(long beginMillis, Function<ResourceId, String> names) {
        this.beginMillis = beginMillis;
        this.names = names;
        this.moving = new MoveResults(names, this::time, this::deadLetter);
    }

    public String done(Reply.Done reply) {
        return "done";
    }

    public String rejected(Reply.Rejected reply) {
        return "rejected " + reply.code() + (reply.detail().isEmpty() ? "" : " '" + reply.detail() + "'");
    }

    public String placed(CatalogReply.Placed reply) {
        return reply.resource() + " on " + reply.tablet() + (reply.active() ? ", active" : ", not active");
    }

    public String names(CatalogReply.Names reply) {
        return reply.names() + (reply.more() ? " and more" : "");
    }

    public String cluster(CatalogReply.Cluster reply) {
        return "cluster '%s' secret '%s', nodes %s%n%s  retired: %s%s"
                .formatted(
                        reply.clusterId(),
                        reply.secret(),
                        reply.members().stream()
                                .map(member -> member.node() + (member.draining() ? " draining" : ""))
                                .toList(),
                        reply.tablets().stream()
                                .map(tablet -> "  %s %s, confirmed by %s, resources %d%n"
                                        .formatted(
                                                tablet.tablet(),
                                                tablet.ready() ? "ready" : "not ready",
                                                tablet.confirmed(),
                                                tablet.resources()))
                                .collect(Collectors.joining()),
                        reply.retired().stream()
                                .map(retired -> retired.resource() + " on " + retired.tablet())
                                .toList(),
                        reply.unblockable() ? ", names to unblock" : "");
    }

    public String keys(CatalogReply.Keys reply) {
        return reply.keys().stream()
                        .map(key -> "%s '%s' of %s secret '%s', %s on %s, made %s, used %s"
                                .formatted(
                                        key.id(),
                                        key.name(),
                                        key.account(),
                                        ScriptLine.text(key.secret()),
                                        key.actions(),
                                        key.resources(),
                                        ScriptLine.seconds(key.createdMillis()),
                                        ScriptLine.seconds(key.usedMillis())))
                        .toList()
                + (reply.more() ? " and more" : "");
    }

    public String usage(CatalogReply.Usage reply) {
        return QuotaActions.shown(reply);
    }

    public String expired(CatalogReply.Expired reply) {
        return "expired "
                + reply.queues().stream()
                        .map(one -> one.name() + " " + one.queue())
                        .toList();
    }

    public String tabletsAdded(CatalogReply.TabletsAdded reply) {
        return "added " + reply.tablets();
    }

    public String members(CatalogReply.Members reply) {
        return reply.membership().toString();
    }

    public String sentOne(QueueReply.SentOne reply) {
        return ScriptLine.sequence(reply.sequence()) + (reply.replayed() ? " again" : "");
    }

    public String sent(QueueReply.Sent reply) {
        return "sent " + all(reply.messages());
    }

    public String received(QueueReply.Received reply) {
        List<QueueReply.ReceivedOne> messages = reply.messages();
        if (messages.size() > LISTED_MAX) {
            QueueReply.ReceivedOne last = messages.get(messages.size() - 1);
            return "received %d messages, the last: %s%s"
                    .formatted(messages.size(), receivedOne(last), withheld(reply.reason()));
        }
        return messages.stream().map(this::receivedOne).collect(Collectors.joining(", ", "received [", "]"))
                + withheld(reply.reason());
    }

    static String withheld(ThrottleReason reason) {
        return reason == ThrottleReason.NOTHING ? "" : ", withheld by " + reason;
    }

    public String deliveryDescribed(QueueReply.DeliveryDescribed reply) {
        DeliverySettings delivery = reply.delivery();
        return "%s, rate %s, in flight %d%s%s%s"
                .formatted(
                        delivery.pausedMillis() == 0 ? "not paused" : "paused since " + time(delivery.pausedMillis()),
                        delivery.limits()
                                .rate()
                                .map(rate -> rate.messages() + "/" + rate.seconds())
                                .orElse("none"),
                        delivery.limits().inFlightMax(),
                        delivery.limits().holdsGroups()
                                ? ", of each group rate %s, in flight %d"
                                        .formatted(
                                                delivery.limits()
                                                        .groupRate()
                                                        .map(rate -> rate.messages() + "/" + rate.seconds())
                                                        .orElse("none"),
                                                delivery.limits().groupInFlightMax())
                                : "",
                        withheld(reply.reason()),
                        reply.nextMillis() == 0 ? "" : ", next at " + time(reply.nextMillis()));
    }

    private String receivedOne(QueueReply.ReceivedOne one) {
        return "%s/%d '%s' sent %s first received %s%s%s%s"
                .formatted(
                        ScriptLine.sequence(one.sequence()),
                        one.lease(),
                        ScriptLine.text(one.payload()),
                        time(one.sentMillis()),
                        time(one.firstReceivedMillis()),
                        one.unseen() == 0 ? "" : " unseen " + one.unseen(),
                        one.movedAs()
                                .map(id -> " moved as " + identity(id) + first(id))
                                .orElse(""),
                        one.origin().map(this::origin).orElse(""));
    }

    private String origin(MessageOrigin origin) {
        String source = origin.source().equals(MessageOrigin.NO_QUEUE)
                ? ""
                : " dead letter of " + origin.sourceName()
                        + (origin.sourceTablet().equals(MessageOrigin.HERE) ? "" : " on " + origin.sourceTablet())
                        + origin.deadLetter().map(this::deadLetter).orElse("");
        return " once " + names.apply(origin.queue()) + "/" + ScriptLine.sequence(origin.sequence()) + first(origin)
                + source;
    }

    private String first(MessageOrigin origin) {
        return origin.first()
                .map(id -> " at first " + names.apply(id.queue()) + "/" + ScriptLine.sequence(id.sequence()))
                .orElse("");
    }

    public String accepted(TabletReply.Accepted reply) {
        return "accepted" + (reply.refused().isEmpty() ? "" : ", refused " + reply.refused());
    }

    public String relocationStatus(TabletReply.RelocationStatus reply) {
        return RelocationActions.shown(reply);
    }

    public String lastRelocation(CatalogReply.LastRelocation reply) {
        return reply.relocation().map(RelocationActions::shown).orElse("no relocation");
    }

    public String moveStarted(QueueReply.MoveStarted reply) {
        return "move " + reply.number() + " started";
    }

    public String moveCancelled(QueueReply.MoveCancelled reply) {
        return "cancelled after " + reply.moved();
    }

    public String groupChanged(QueueReply.GroupChanged reply) {
        return "changed" + (reply.messages() == 0 ? "" : ", messages " + reply.messages())
                + reply.skipped()
                        .map(this::identity)
                        .map(head -> ", skipped " + head)
                        .orElse("");
    }

    public String groups(QueueReply.Groups reply) {
        String head = "%s:%d, parked %d%s"
                .formatted(
                        reply.policy().action(),
                        reply.policy().receivesMax(),
                        reply.parked(),
                        reply.next() == 0 ? "" : ", more after " + reply.next());
        return reply.groups().stream()
                .map(group -> ("%n  %s %s, visible %d, in flight %d, delayed %d, first %s received %d times,"
                                + " since %s, until %s")
                        .formatted(
                                group.name(),
                                group.state(),
                                group.visible(),
                                group.inFlight(),
                                group.delayed(),
                                group.head().map(this::identity).orElse("none"),
                                group.headReceives(),
                                time(group.sinceMillis()),
                                time(group.untilMillis())))
                .collect(Collectors.joining("", head, ""));
    }

    private String identity(MessageOrigin origin) {
        return names.apply(origin.queue()) + "/" + ScriptLine.sequence(origin.sequence());
    }

    public String moves(QueueReply.Moves reply) {
        return reply.moves().stream().map(moving::move).collect(Collectors.joining());
    }

    public String pick(QueueReply.SelectiveMoveStep reply) {
        return "move %d may pick %d%s".formatted(reply.number(), reply.most(), moving.picking(reply.selection()));
    }

    public String counts(QueueReply.DeadLetterCounts reply) {
        return reply.counts().stream()
                .map(count -> "%n  %d of %s: %s, from %s to %s, such as %s"
                        .formatted(
                                count.count(),
                                count.source(),
                                count.reason(),
                                time(count.firstMillis()),
                                time(count.lastMillis()),
                                count.ids().stream()
                                        .map(id -> names.apply(id.queue()) + "/" + ScriptLine.sequence(id.sequence()))
                                        .toList()))
                .collect(Collectors.joining(
                        "",
                        "graves of %d messages, next %d/%d/%d%s"
                                .formatted(
                                        reply.scanned(),
                                        reply.next().immediate(),
                                        reply.next().transferred(),
                                        reply.next().individual(),
                                        reply.more() ? " and more" : ""),
                        ""));
    }

    public String unfinished(TabletReply.Unfinished reply) {
        return "parcels wait for %s, moves %s%s"
                .formatted(
                        reply.destinations(),
                        moving(reply.moving()),
                        reply.scheduled().isEmpty() ? "" : ", schedules " + moving(reply.scheduled()));
    }

    private List<String> moving(List<TabletReply.PendingWork> moving) {
        return moving.stream()
                .map(one -> names.apply(one.resource()) + " at " + time(one.nextMillis()))
                .toList();
    }

    public String messages(TabletReply.OutboxBatch reply) {
        return "from %d: %s"
                .formatted(
                        reply.first(),
                        reply.messages().stream().map(moving::message).toList());
    }

    public String settled(QueueReply.Settled reply) {
        return "settled " + all(reply.receipts());
    }

    public String queueDescribed(QueueReply.QueueDescribed reply) {
        return "%s visible %d%s, in flight %d, delayed %d, oldest %s%s%n  created %s, modified %s, attributes %s"
                .formatted(
                        reply.name(),
                        reply.visible(),
                        reply.withheld() == 0 ? "" : " (%d withheld)".formatted(reply.withheld()),
                        reply.inFlight(),
                        reply.delayed(),
                        time(reply.oldestMillis()),
                        reply.keys() == 0 ? "" : ", keys " + reply.keys(),
                        time(reply.createdMillis()),
                        time(reply.modifiedMillis()),
                        reply.attributes());
    }

    public String readiness(QueueReply.Readiness reply) {
        return reply.exists()
                ? "%s, next due at %s, polls wait %s"
                        .formatted(
                                reply.ready() ? "ready" : "not ready",
                                time(reply.nextDueMillis()),
                                ScriptLine.seconds(reply.waitMillis()))
                : "no such queue";
    }

    public String tags(Reply.Tags reply) {
        return reply.tags().size() > LISTED_MAX
                ? reply.tags().size() + " tags"
                : reply.tags().toString();
    }

    public String scheduled(QueueReply.Scheduled reply) {
        return "%s is due at %s".formatted(reply.id(), time(reply.dueMillis()));
    }

    public String schedules(QueueReply.Schedules reply) {
        return "%s%s of %d"
                .formatted(
                        reply.entries().stream().map(this::schedule).toList(),
                        reply.more() ? " and more" : "",
                        reply.total());
    }

    private String schedule(ScheduleEntry entry) {
        return "%s/%d at %s%s after %d runs%s"
                .formatted(
                        entry.id(),
                        entry.number(),
                        time(entry.dueMillis()),
                        entry.recurrence().map(rule -> " and on").orElse(""),
                        entry.runs(),
                        entry.payload().size() == 0 ? "" : " '" + ScriptLine.text(entry.payload()) + "'");
    }

    public String ran(QueueReply.Ran reply) {
        return "ran " + reply.runs();
    }

    public String traced(QueueReply.Traced reply) {
        return reply.events().stream()
                .map(event -> "%s %s%s%s%s%n"
                        .formatted(
                                time(event.millis()),
                                event.kind(),
                                event.lease() == 0 ? "" : " /" + event.lease(),
                                event.untilMillis() == 0 ? "" : " until " + time(event.untilMillis()),
                                event.who().isEmpty() ? "" : " " + event.who()))
                .collect(Collectors.joining("", reply.kept() ? "" : "not kept\n", ""));
    }

    public String browsed(QueueReply.Browsed reply) {
        String seen = "browsed %d of %d%s, next %d/%d/%d%s%n"
                .formatted(
                        reply.messages().size(),
                        reply.scanned(),
                        reply.failed() == 0 ? "" : " (%d failed)".formatted(reply.failed()),
                        reply.next().immediate(),
                        reply.next().transferred(),
                        reply.next().individual(),
                        reply.more() ? " and more" : "");
        return seen
                + reply.messages().stream()
                        .limit(LISTED_MAX)
                        .map(this::browsedOne)
                        .collect(Collectors.joining());
    }

    private String browsedOne(BrowseEntry one) {
        return "  %s '%s' %s sent %s%s%s%s%s%s%s%s%n"
                .formatted(
                        ScriptLine.sequence(one.sequence()),
                        ScriptLine.text(one.payload()),
                        one.state(),
                        time(one.sentMillis()),
                        one.dueMillis() == 0 ? "" : " until " + time(one.dueMillis()),
                        one.receives() == 0
                                ? ""
                                : ", received %d times from %s to %s"
                                        .formatted(
                                                one.receives(),
                                                time(one.firstReceivedMillis()),
                                                time(one.lastReceivedMillis())),
                        one.holder().isEmpty() ? "" : ", held by " + one.holder(),
                        one.endMillis() == 0 ? "" : ", ends at " + time(one.endMillis()),
                        one.failed().isEmpty() ? "" : ", failed " + attempts(one.failed()),
                        one.origin().map(this::origin).orElse(""),
                        one.priority() == Limits.PRIORITY_DEFAULT ? "" : ", priority " + one.priority());
    }

    private String deadLetter(DeadLetterInfo deadLetter) {
        return ", died at %s of %s %s"
                .formatted(time(deadLetter.millis()), deadLetter.reason(), attempts(deadLetter.failed()));
    }

    private List<String> attempts(List<ReceiveFailure> failures) {
        return failures.stream()
                .map(one -> "%d%s from %s to %s: %s"
                        .formatted(
                                one.receive(),
                                one.consumer().isEmpty() ? "" : " of " + one.consumer(),
                                time(one.receivedMillis()),
                                time(one.endedMillis()),
                                one.reason()))
                .toList();
    }

    private String all(List<Reply> replies) {
        return replies.stream().map(this::show).toList().toString();
    }

    private String time(long millis) {
        return millis == 0 ? "none" : millis == Long.MAX_VALUE ? "never" : ScriptLine.seconds(millis - beginMillis);
    }

    /** Uses the public method that takes this type of reply, here or in {@link JournalResults}, if there is one. */
    String show(Reply reply) {
        for (Object owner : List.of(this, new JournalResults(this::time))) {
            for (Method method : owner.getClass().getMethods()) {
                if (method.getReturnType() == String.class
                        && method.getParameterCount() == 1
                        && method.getParameterTypes()[0].isInstance(reply)) {
                    try {
                        return (String) method.invoke(owner, reply);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot show " + reply, e);
                    }
                }
            }
        }
        return reply.toString();
    }

    String of(Effect effect) {
        return new EffectResults(names, this::time).of(effect);
    }

    public String consumer(ConsumerReply reply) {
        return LeaseActions.shown(reply);
    }

    public String item(ItemReply reply) {
        return reply.toString().replaceAll("Item\\[attributes=(.*?)]", "$1");
    }
}
