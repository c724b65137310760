package io.sluice.node.command.codec;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.AddTabletsRecord;
import io.sluice.record.v1.CatalogSetMembersCommand;
import io.sluice.record.v1.CommandRecord;
import io.sluice.record.v1.ConfirmReplicaRecord;
import io.sluice.record.v1.DropKeyRecord;
import io.sluice.record.v1.FormRecord;
import io.sluice.record.v1.NoteKeyUsesRecord;
import io.sluice.record.v1.ReserveRecord;
import io.sluice.record.v1.ResourceRecord;
import io.sluice.record.v1.SetDrainingRecord;
import io.sluice.record.v1.UnblockRecord;

/** Encodes {@link CatalogCommand}. */
final class CatalogCommandCodec {
    private CatalogCommandCodec() {}

    static CommandRecord toRecord(CatalogCommand command) {
        return command.accept(ToRecord.INSTANCE, CommandRecord.newBuilder());
    }

    static Command fromRecord(CommandRecord record) {
        return switch (record.getCommandCase()) {
            case FORM -> form(record.getForm());
            case RESERVE ->
                new CatalogCommand.Reserve(
                        new ResourceName(
                                ResourceKind.of(record.getReserve().getKind()),
                                record.getReserve().getAccount(),
                                record.getReserve().getName()),
                        record.getReserve().getEarly());
            case ACTIVATE -> new CatalogCommand.Activate(ResourceIdCodec.fromRecord(record.getActivate()));
            case RETIRE -> new CatalogCommand.Retire(ResourceIdCodec.fromRecord(record.getRetire()));
            case FORGET -> new CatalogCommand.Forget(ResourceIdCodec.fromRecord(record.getForget()));
            case ADD_TABLETS ->
                new CatalogCommand.AddTablets(record.getAddTablets().getCount());
            case CONFIRM_REPLICA ->
                new CatalogCommand.ConfirmReplica(
                        new TabletId(record.getConfirmReplica().getTablet()),
                        new NodeId(record.getConfirmReplica().getNode()));
            case SET_DRAINING ->
                new CatalogCommand.SetDraining(
                        new NodeId(record.getSetDraining().getNode()),
                        record.getSetDraining().getDraining());
            case RESERVE_MOVE -> new CatalogCommand.ReserveMove(ResourceIdCodec.fromRecord(record.getReserveMove()));
            case UNBLOCK -> new CatalogCommand.Unblock();
            case PUT_KEY, DROP_KEY, NOTE_KEY_USES -> AccessKeyCodec.fromRecord(record);
            case SET_MEMBERS -> setMembers(record.getSetMembers());
            default -> throw new IllegalArgumentException("unexpected command " + record.getCommandCase());
        };
    }

    private static CatalogCommand form(FormRecord record) {
        return new CatalogCommand.Form(
                record.getClusterId(),
                record.getSecret(),
                record.getNodesList().stream().map(NodeId::new).toList(),
                record.getDataTablets());
    }

    private static CatalogCommand setMembers(CatalogSetMembersCommand record) {
        return new CatalogCommand.SetMembers(MembershipCodec.fromRecord(record.getMembership()));
    }

    private enum ToRecord implements CatalogCommand.Rules<CommandRecord.Builder, CommandRecord> {
        INSTANCE;

        @Override
        public CommandRecord form(CatalogCommand.Form command, CommandRecord.Builder record) {
            FormRecord.Builder form = FormRecord.newBuilder()
                    .setClusterId(command.clusterId())
                    .setSecret(command.secret())
                    .setDataTablets(command.dataTablets());
            command.nodes().forEach(node -> form.addNodes(node.value()));
            return record.setForm(form).build();
        }

        @Override
        public CommandRecord reserve(CatalogCommand.Reserve command, CommandRecord.Builder record) {
            return record.setReserve(ReserveRecord.newBuilder()
                            .setKind(command.name().kind().number())
                            .setAccount(command.name().account())
                            .setName(command.name().name())
                            .setEarly(command.early()))
                    .build();
        }

        @Override
        public CommandRecord activate(CatalogCommand.Activate command, CommandRecord.Builder record) {
            return record.setActivate(ResourceIdCodec.toRecord(command.resource()))
                    .build();
        }

        @Override
        public CommandRecord retire(CatalogCommand.Retire command, CommandRecord.Builder record) {
            return record.setRetire(ResourceIdCodec.toRecord(command.resource()))
                    .build();
        }

        @Override
        public CommandRecord forget(CatalogCommand.Forget command, CommandRecord.Builder record) {
            return record.setForget(ResourceIdCodec.toRecord(command.resource()))
                    .build();
        }

        @Override
        public CommandRecord addTablets(CatalogCommand.AddTablets command, CommandRecord.Builder record) {
            return record.setAddTablets(AddTabletsRecord.newBuilder().setCount(command.count()))
                    .build();
        }

        @Override
        public CommandRecord confirmReplica(CatalogCommand.ConfirmReplica command, CommandRecord.Builder record) {
            return record.setConfirmReplica(ConfirmReplicaRecord.newBuilder()
                            .setTablet(command.tablet().value())
                            .setNode(command.node().value()))
                    .build();
        }

        @Override
        public CommandRecord setDraining(CatalogCommand.SetDraining command, CommandRecord.Builder record) {
            return record.setSetDraining(SetDrainingRecord.newBuilder()
                            .setNode(command.node().value())
                            .setDraining(command.draining()))
                    .build();
        }

        @Override
        public CommandRecord reserveMove(CatalogCommand.ReserveMove command, CommandRecord.Builder record) {
            return record.setReserveMove(ResourceRecord.newBuilder()
                            .setResource(command.resource().value()))
                    .build();
        }

        @Override
        public CommandRecord unblock(CatalogCommand.Unblock command, CommandRecord.Builder record) {
            return record.setUnblock(UnblockRecord.getDefaultInstance()).build();
        }

        @Override
        public CommandRecord putKey(CatalogCommand.PutKey command, CommandRecord.Builder record) {
            return record.setPutKey(AccessKeyCodec.toRecord(command.key())).build();
        }

        @Override
        public CommandRecord dropKey(CatalogCommand.DropKey command, CommandRecord.Builder record) {
            return record.setDropKey(DropKeyRecord.newBuilder().setId(command.id()))
                    .build();
        }

        @Override
        public CommandRecord noteKeyUses(CatalogCommand.NoteKeyUses command, CommandRecord.Builder record) {
            return record.setNoteKeyUses(NoteKeyUsesRecord.newBuilder().addAllIds(command.ids()))
                    .build();
        }

        @Override
        public CommandRecord setMembers(CatalogCommand.SetMembers command, CommandRecord.Builder record) {
            return record.setSetMembers(CatalogSetMembersCommand.newBuilder()
                            .setMembership(MembershipCodec.toRecord(command.membership())))
                    .build();
        }
    }
}
