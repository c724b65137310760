package io.sluice.node.sim;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.part.ReplyWindow;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.state.Keys;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.CopyRow;
import io.sluice.node.state.tablet.InboxRow;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.TabletTables;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Deliberate mistakes of relocation: the traps of its design. */
enum RelocationMutation implements Mistake {
    /** A topic is told that a queue which has left is missing. */
    TAKES_RELOCATED_FOR_DELETED(Rule.T1_COMPLETENESS, Rule.Q1_NO_ACKED_LOSS, Rule.RELOCATION) {
        @Override
        public Reply reply(Reply reply, Command asked) {
            return asked instanceof TabletCommand.Deliver deliver
                            && reply instanceof Reply.Rejected rejected
                            && rejected.code() == RejectionCode.RELOCATED
                    ? new TabletReply.Accepted(deliver.batch().targets().stream()
                            .map(target -> target.resource().value())
                            .toList())
                    : reply;
        }

        @Override
        public Reply answer(Query query, Reply reply, View view) {
            return query instanceof CatalogQuery.Locate && reply instanceof CatalogReply.Placed placed
                    ? new CatalogReply.Placed(placed.resource(), placed.tablet(), true)
                    : reply;
        }
    },
    /** The queue is offered while a refused message can still return to it. */
    OFFERS_TOO_EARLY(Rule.Q1_NO_ACKED_LOSS, Rule.F2_FIRST_IN_ORDER, Rule.RELOCATION) {
        @Override
        public void after(Tx tx) {
            tx.get(RelocationTables.COPY, new Keys.Only()).ifPresent(copy -> {
                UnaryOperator<List<CopyRow.Mark>> ofTarget = marks -> marks.stream()
                        .filter(mark -> mark.to().equals(copy.target()))
                        .toList();
                tx.put(
                        RelocationTables.COPY,
                        new Keys.Only(),
                        new CopyRow(
                                copy.target(),
                                copy.scan(),
                                copy.backlog(),
                                ofTarget.apply(copy.sent()),
                                ofTarget.apply(copy.awaited()),
                                copy.reopenings()));
            });
        }
    },
    /** An abandoned target goes on with whatever part comes next. */
    ACCEPTS_A_GAP(Rule.RELOCATION, Rule.Q1_NO_ACKED_LOSS, Rule.T1_COMPLETENESS) {
        @Override
        public Command command(Command command, Tx tx) {
            if (command instanceof TabletCommand.Accept accept
                    && accept.messages().getFirst() instanceof OutboxMessage.CopyPart part
                    && RelocationTables.last(tx).isEmpty()) {
                RelocationTables.putLast(
                        tx,
                        new RelocationRow(
                                part.relocation(),
                                part.resource(),
                                RelocationRow.Stage.RECEIVING,
                                part.number(),
                                0,
                                ""));
            }
            return command;
        }
    },
    /** The former tablet answers a retried receive from its kept replies. */
    ANSWERS_AFTER_LEAVING(Rule.REPLAY, Rule.RELOCATION, Rule.T1_COMPLETENESS) {
        @Override
        public Entry entry(Entry entry, Tx tx) {
            Entry.Item item = entry.items().getFirst();
            if (entry.items().size() == 1
                    && item.command() instanceof QueueCommand.Receive receive
                    && !CopiedTables.hasQueue(tx, receive.queue())) {
                ReplyWindow window = new ReplyWindow();
                window.open(tx);
                window.find(tx, item.requestId())
                        .ifPresent(
                                kept -> tx.delete(RelocationTables.RESIDENCES, new Keys.OfResource(receive.queue())));
            }
            return entry;
        }
    },
    /** The deletion of a row behind the scan is not sent. */
    LOSES_A_CHANGE(Rule.RELOCATION, Rule.Q2_NO_INVENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            return without(
                    command,
                    change -> change.kind() == RowChange.Kind.DELETE
                            && change.table() == TableId.QUEUE_MESSAGES.number());
        }
    },
    FORGETS_REPLIES(Rule.REPLAY, Rule.Q2_NO_INVENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            return without(command, change -> change.table() == TableId.REPLIES.number());
        }
    },
    /** The target does not learn of requests whose replies are gone. */
    FORGETS_HASHES(Rule.REPLAY, Rule.Q2_NO_INVENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            return without(command, change -> change.table() == TableId.INHERITED_REQUESTS.number());
        }
    },
    /** A message is deleted, and only the first of its outputs is sent. */
    LOSES_AN_OUTPUT(Rule.Q1_NO_ACKED_LOSS) {
        @Override
        public Command command(Command command, Tx tx) {
            return command instanceof QueueCommand.DeleteAndSend delete
                    ? new QueueCommand.DeleteAndSend(
                            delete.queue(),
                            delete.deletions().stream()
                                    .map(one -> Deletion.of(
                                            one.receipt(), one.outputs().subList(0, 1)))
                                    .toList(),
                            delete.strict())
                    : command;
        }
    },

    /** A deletion that comes too late sends its outputs all the same. */
    SENDS_WITHOUT_DELETING(Rule.Q2_NO_INVENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            if (command instanceof QueueCommand.DeleteAndSend delete && CopiedTables.hasQueue(tx, delete.queue())) {
                delete.deletions().stream()
                        .filter(one -> tx.get(
                                        QueueTables.MESSAGES,
                                        new Keys.InResource(
                                                delete.queue(), one.receipt().sequence()))
                                .isEmpty())
                        .flatMap(one -> one.outputs().stream())
                        .forEach(output -> Outbox.add(
                                tx,
                                output.target().tablet(),
                                new OutboxMessage.OfOutput(delete.queue(), "", output, 0)));
            }
            return command;
        }
    },

    /** The target does not recognise a repeated batch of outputs. */
    ACCEPTS_AN_OUTPUT_TWICE(Rule.Q2_NO_INVENTION) {
        @Override
        public Command command(Command command, Tx tx) {
            if (command instanceof TabletCommand.Accept accept
                    && accept.messages().stream().allMatch(OutboxMessage.OfOutput.class::isInstance)) {
                Keys.OfNumber from = new Keys.OfNumber(accept.from().value());
                tx.get(TabletTables.INBOX, from)
                        .filter(row ->
                                row.next() == accept.first() + accept.messages().size()
                                        && row.refused().isEmpty())
                        .ifPresent(row -> tx.put(TabletTables.INBOX, from, new InboxRow(accept.first(), List.of())));
            }
            return command;
        }
    },

    /** A dead letter takes the shortest way, whatever is still on a longer one. */
    OVERTAKES(Rule.F2_FIRST_IN_ORDER) {
        @Override
        public void before(Tx tx) {
            tx.deleteRange(
                    RelocationTables.ROUTES,
                    new Keys.InResource(new ResourceId(0), 0),
                    new Keys.InResource(new ResourceId(-1), 0));
        }
    };

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Rule> broken;

    RelocationMutation(Rule... broken) {
        this.broken = List.of(broken);
    }

    @Override
    public List<Rule> broken() {
        return broken;
    }

    private static Command without(Command command, Predicate<RowChange> lost) {
        if (!(command instanceof TabletCommand.Accept accept)) {
            return command;
        }
        return new TabletCommand.Accept(
                accept.from(),
                accept.first(),
                accept.messages().stream()
                        .map(message -> message instanceof OutboxMessage.CopyPart part
                                ? new OutboxMessage.CopyPart(
                                        part.relocation(),
                                        part.resource(),
                                        part.number(),
                                        part.sent(),
                                        part.changes().stream()
                                                .filter(lost.negate())
                                                .toList(),
                                        part.last())
                                : message)
                        .toList());
    }
}
