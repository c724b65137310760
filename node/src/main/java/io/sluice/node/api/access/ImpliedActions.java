package io.sluice.node.api.access;

import java.util.Map;
import java.util.Optional;

/**
 * What Sluice's own operations amount to in AWS's terms. A policy that was written for AWS cannot name them, so its
 * explicit denial of that action holds for them too. They need no further permission.
 */
public final class ImpliedActions {
    private static final Map<String, String> IMPLIED = Map.ofEntries(
            Map.entry("sqs:BrowseMessages", "sqs:ReceiveMessage"),
            Map.entry("sqs:SearchMessages", "sqs:ReceiveMessage"),
            Map.entry("sqs:ListDeadLetterGroups", "sqs:ReceiveMessage"),
            Map.entry("sqs:GetSchedule", "sqs:ReceiveMessage"),
            Map.entry("sqs:RedriveDeadLetters", "sqs:ReceiveMessage"),
            Map.entry("sqs:MoveMessages", "sqs:ReceiveMessage"),
            Map.entry("sqs:DiscardMessages", "sqs:PurgeQueue"),
            Map.entry("sqs:Consume", "sqs:ReceiveMessage"),
            Map.entry("sqs:ScheduleMessage", "sqs:SendMessage"),
            Map.entry("sqs:RescheduleMessage", "sqs:SendMessage"),
            Map.entry("sqs:UndoRedrive", "sqs:SendMessage"),
            Map.entry("sqs:CancelSchedule", "sqs:DeleteMessage"),
            Map.entry("sqs:SkipMessageGroupHead", "sqs:DeleteMessage"),
            Map.entry("sqs:ReleaseMessageGroup", "sqs:ChangeMessageVisibility"),
            Map.entry("sns:ListDeliveryAttempts", "sns:Receive"),
            Map.entry("sns:Redeliver", "sns:Receive"),
            Map.entry("kinesis:ConsumeStream", "kinesis:GetRecords"),
            Map.entry("kinesis:UpdatePipe", "kinesis:GetRecords"),
            Map.entry("kinesis:CreatePipe", "kinesis:GetRecords"),
            Map.entry("kinesis:DiagnoseStream", "kinesis:GetRecords"));

    private ImpliedActions() {}

    public static Optional<Action> of(Action action) {
        return Optional.ofNullable(IMPLIED.get(action.name())).map(Action::new);
    }
}
