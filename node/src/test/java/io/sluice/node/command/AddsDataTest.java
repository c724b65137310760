package io.sluice.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which commands a nearly full disk refuses. Whoever adds a command decides here, too. */
class AddsDataTest {
    private static final Set<String> ADD = Set.of(
            "AddTablets",
            "Create",
            "CreatePipe",
            "CreateResource",
            "CreateTable",
            "DefineTable",
            "Define",
            "DeleteAndSend",
            "Deliver",
            "Enqueue",
            "SendDirect",
            "Publish",
            "Put",
            "ContinueMove",
            "PutKey",
            "Reserve",
            "ReserveMove",
            "ReserveDedicated",
            "Run",
            "Schedule",
            "Send",
            "Register",
            "Stage",
            "StartMove");

    private static final Set<String> PASS = Set.of(
            "Use",
            "NoteIdle",
            "Expire",
            "HoldExpiredName",
            "EndExpiry",
            "CancelReservation",
            "CountResources",
            "SetQuota",
            "SetQuotaReached",
            "AbandonTablet",
            "BeginRelocation",
            "CancelRelocation",
            "EndRelocation",
            "Relocate",
            "StopRelocation",
            "Accept",
            "Activate",
            "Advance",
            "AdvanceReplay",
            "ChangeEntries",
            "ConfirmSubscription",
            "Deactivate",
            "Redeliver",
            "ReportAttempts",
            "ChangeRetention",
            "ChangeTags",
            "ConfigureSubscription",
            "Confirm",
            "Open",
            "Create",
            "Subscribe",
            "Unsubscribe",
            "Cancel",
            "CancelMove",
            "ChangeGroups",
            "ChangeVisibility",
            "Configure",
            "ConfirmReplica",
            "Delete",
            "DropKey",
            "EncryptSecret",
            "FailReplay",
            "ReportUnreadable",
            "DropResource",
            "Forget",
            "Form",
            "MoveSelected",
            "NoteKeyUses",
            "NoOp",
            "PausePipe",
            "PlanBatch",
            "PutSchema",
            "TrimDelivered",
            "Seal",
            "UpdateResource",
            "ReportPipe",
            "UpdatePipe",
            "Purge",
            "RaiseFormat",
            "Receive",
            "Release",
            "ReplacePolicy",
            "Reschedule",
            "Retire",
            "SetDelivery",
            "SetDraining",
            "SetMembers",
            "SetPlacement",
            "SetEncryptionKeys",
            "EndRestorePause",
            "PlanObject",
            "CommitObject",
            "TrimTiered",
            "UpdateBlocks",
            "UploadAgain",
            "ForgetObjects",
            "Restart",
            "Spread",
            "Settle",
            "Claim",
            "Join",
            "Leave",
            "Checkpoint",
            "Reset",
            "Weigh",
            "Heartbeat",
            "AddIndex",
            "Protect",
            "DeleteTable",
            "Write",
            "Evaluate",
            "Deregister",
            "Merge",
            "Scale",
            "Split",
            "Sweep",
            "Tag",
            "Unblock",
            "Untag");

    @Test
    void whatMakesSpaceIsNeverRefused() {
        Set<String> adding = new TreeSet<>();
        Set<String> passing = new TreeSet<>();
        commands(Command.class).forEach(command -> (addsData(command) ? adding : passing).add(command.getSimpleName()));

        assertThat(adding).containsExactlyInAnyOrderElementsOf(ADD);
        assertThat(passing).containsExactlyInAnyOrderElementsOf(PASS);
    }

    private static Stream<Class<?>> commands(Class<?> family) {
        return family.isSealed()
                ? Arrays.stream(family.getPermittedSubclasses()).flatMap(AddsDataTest::commands)
                : Stream.of(family);
    }

    /** A command says so by overriding the method. */
    private static boolean addsData(Class<?> command) {
        return Arrays.stream(command.getDeclaredMethods())
                .map(Method::getName)
                .collect(Collectors.toSet())
                .contains("addsData");
    }
}
