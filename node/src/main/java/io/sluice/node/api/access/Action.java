package io.sluice.node.api.access;

import io.sluice.node.model.ResourceKind;
import java.util.Locale;
import java.util.Set;

/**
 * An operation as named in policies.
 *
 * @param name for example {@code sqs:SendMessage}
 * @param comparable the name in lower case, because action names are case-insensitive
 */
public record Action(String name, String comparable) {

    public static final Action GET_CALLER_IDENTITY = new Action("sts:GetCallerIdentity");
    public static final Action ASSUME_ROLE = new Action("sts:AssumeRoleWithWebIdentity");

    private static final String ADMINISTRATION = "sluice:";
    private static final String BATCH = "Batch";

    /**
     * Actions that are allowed only to the queue's own account, whatever its policy says: those of AWS, and Sluice's
     * own.
     */
    private static final Set<String> OWNERS = Set.of(
            "sqs:addpermission",
            "sqs:cancelmessagemovetask",
            "sqs:createqueue",
            "sqs:deletequeue",
            "sqs:discardmessages",
            "sqs:listmessagemovetasks",
            "sqs:listqueues",
            "sqs:listqueuetags",
            "sqs:movemessages",
            "sqs:parkmessagegroup",
            "sqs:redrivedeadletters",
            "sqs:releasemessagegroup",
            "sqs:removepermission",
            "sqs:resumemessagegroup",
            "sqs:setdelivery",
            "sqs:setgrouppolicy",
            "sqs:setqueueattributes",
            "sqs:skipmessagegrouphead",
            "sqs:startmessagemovetask",
            "sqs:tagqueue",
            "sqs:undoredrive",
            "sqs:untagqueue",
            "sns:createtopic",
            "sns:getsubscriptionattributes",
            "sns:listdeliveryattempts",
            "sns:redeliver",
            "sns:listsubscriptions",
            "sns:listtopics",
            "sns:setsubscriptionattributes",
            "sns:tagresource",
            "sns:unsubscribe",
            "sns:untagresource");

    /** The only actions on streams that a policy can grant to another account. */
    private static final Set<String> SHARED_OF_STREAMS = Set.of(
            "kinesis:describestream",
            "kinesis:describestreamconsumer",
            "kinesis:describestreamsummary",
            "kinesis:getrecords",
            "kinesis:getsharditerator",
            "kinesis:listshards",
            "kinesis:listtagsforstream",
            "kinesis:putrecord",
            "kinesis:putrecords",
            "kinesis:subscribetoshard",
            "kinesis:describequeue",
            "kinesis:receivequeuerecords",
            "kinesis:acknowledgequeuerecords",
            "kinesis:updatequeuerecordsvisibility",
            "kinesis:receivedeadletterqueuerecords",
            "kinesis:acknowledgedeadletterqueuerecords",
            "kinesis:updatedeadletterqueuerecordsvisibility",
            "kinesis:restoredeadletterqueuerecords");

    Action(String name) {
        this(name, name.toLowerCase(Locale.ROOT));
    }

    /** The action of an operation on a resource. In SQS and SNS a batch has the action of the single one. */
    public static Action of(ResourceKind kind, String operation) {
        boolean batch = operation.endsWith(BATCH) && kind != ResourceKind.DELIVERY_STREAM;
        return new Action(kind.service() + ":"
                + (batch ? operation.substring(0, operation.length() - BATCH.length()) : operation));
    }

    /** The action of an operation on the cluster. */
    public static Action ofAdministration(String operation) {
        return new Action(ADMINISTRATION + operation);
    }

    /** The name without its service. */
    public String operation() {
        return name.substring(name.indexOf(':') + 1);
    }

    /** True if no policy can allow this action to another account. */
    boolean isOwnerOnly() {
        return comparable.startsWith("kinesis:")
                ? !SHARED_OF_STREAMS.contains(comparable)
                : OWNERS.contains(comparable);
    }
}
