package io.sluice.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.access.PolicyEvaluator.Verdict;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tags, variables and services in policies, and the parts that cannot be evaluated. A backtick stands for a quote. */
final class PolicyConditionsTest {
    private static final String OWNER = "111111111111";
    private static final String ARN = "arn:aws:sqs:eu-west-1:" + OWNER + ":jobs-ann";
    private static final String TOPIC = "arn:aws:sns:eu-west-1:" + OWNER + ":news";
    private static final String ALL = "`Principal`:`*`,`Action`:`*`";
    private static final Map<String, String> TAGS = Map.of(
            "Stage", "production", "owner", "ann", "star", "*", "class", "open", "CLASS", "secret", "path", "a\\b");
    private static final Map<String, List<String>> TAGGING =
            RequestContext.keysOfTagging(Map.of("Team", "shop", "cost", "7"), List.of());

    private static RequestContext call(String operation, Map<String, List<String>> keys, String... scope) {
        Identity ann = new Identity(OWNER, "ann", "KEY", new Scope(List.of(scope), List.of("*")), false);
        Action action = Action.of(ResourceKind.QUEUE, operation);
        return new RequestContext(new Caller(ann, Optional.empty(), true), action, ARN, OWNER, Instant.EPOCH, "", keys);
    }

    private static String document(String effect, String rest) {
        return ("{`Version`:`2012-10-17`,`Statement`:[{`Effect`:`" + effect + "`," + rest + "}]}").replace('`', '"');
    }

    private static Verdict verdict(RequestContext call, String document) {
        return PolicyEvaluator.evaluate(call, Policy.of(document, TAGS));
    }

    private static void assertApplies(String rest, Map<String, List<String>> keys, boolean applies) {
        assertThat(Policy.problemOf(document("Deny", rest))).isEmpty();
        assertThat(verdict(call("TagQueue", keys), document("Allow", rest)))
                .isEqualTo(applies ? Verdict.ALLOWED : Verdict.NOT_ALLOWED);
        assertThat(verdict(call("TagQueue", keys, "*"), document("Deny", rest)))
                .isEqualTo(applies ? Verdict.DENIED : Verdict.ALLOWED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            `StringEquals`:{`aws:ResourceTag/stage`:`production`}; true
            `StringEquals`:{`aws:ResourceTag/stage`:`Production`}; false
            `StringNotEquals`:{`aws:ResourceTag/stage`:`production`}; false
            `StringNotEquals`:{`aws:ResourceTag/none`:`production`}; true
            `StringEquals`:{`aws:ResourceTag/class`:`secret`}; true
            `StringNotEquals`:{`aws:ResourceTag/class`:`secret`}; false
            `Null`:{`aws:ResourceTag/stage`:false}; true
            `StringEquals`:{`aws:RequestTag/team`:`shop`}; true
            `NumericLessThan`:{`aws:RequestTag/cost`:10}; true
            `ForAllValues:StringEquals`:{`aws:TagKeys`:[`Team`,`cost`,`more`]}; true
            `ForAllValues:StringEquals`:{`aws:TagKeys`:[`Team`]}; false
            `ForAnyValue:StringEquals`:{`aws:TagKeys`:[`cost`]}; true
            `ForAnyValue:StringEquals`:{`aws:TagKeys`:[`team`]}; false
            `ForAnyValue:StringNotEquals`:{`aws:TagKeys`:[`Team`]}; true
            `ForAllValues:StringNotEquals`:{`aws:TagKeys`:[`Team`]}; false
            `ForAllValues:StringNotLike`:{`aws:TagKeys`:[`x*`]}; true
            `StringEquals`:{`aws:ResourceTag/owner`:`${aws:username}`}; true
            `StringEquals`:{`aws:username`:`${aws:ResourceTag/none, 'ann'}`}; true
            `StringEquals`:{`aws:username`:`${aws:ResourceTag/stage, 'ann'}`}; false
            `StringLike`:{`aws:username`:`*${aws:ResourceTag/none}`}; false
            `StringNotLike`:{`aws:username`:`*${aws:ResourceTag/none}`}; true
            `StringLike`:{`aws:username`:`${aws:ResourceTag/star}`}; false
            `StringLike`:{`aws:username`:`${aws:ResourceTag/none, '*'}`}; false
            `StringLike`:{`aws:username`:`${*}`}; false
            `StringLike`:{`aws:username`:`an${?}`}; false
            `StringLike`:{`aws:ResourceTag/star`:`${*}`}; true
            `StringEquals`:{`aws:ResourceTag/star`:`${*}`}; true
            `StringLike`:{`aws:ResourceTag/path`:`a\\\\*`}; true
            `ArnEquals`:{`aws:PrincipalArn`:`arn:aws:iam::*:user/${aws:ResourceTag/owner}`}; true
            `ArnLike`:{`aws:PrincipalArn`:`*`}; true
            `StringEquals`:{`aws:PrincipalAccount`:`${aws:ResourceAccount}`}; true
            `StringEquals`:{`aws:RequestedRegion`:`eu-west-1`}; true
            `Bool`:{`aws:PrincipalIsAWSService`:false,`aws:ViaAWSService`:false}; true
            """)
    void aConditionReadsTagsAndVariables(String condition, boolean holds) {
        assertApplies(ALL + ",`Condition`:{" + condition + "}", TAGGING, holds);
    }

    @ParameterizedTest
    @CsvSource({
        "ForAllValues:StringEquals, true",
        "ForAllValues:StringNotEquals, true",
        "ForAnyValue:StringEquals, false",
        "ForAnyValue:StringNotEquals, false",
        "ForAnyValue:StringEqualsIfExists, true"
    })
    void allOfNoValuesPassAndNoneOfThemDoes(String operator, boolean holds) {
        assertApplies(ALL + ",`Condition`:{`" + operator + "`:{`aws:TagKeys`:`a`}}", Map.of(), holds);
    }

    @ParameterizedTest
    @CsvSource({
        "Resource, jobs-${aws:username}, true",
        "Resource, ${aws:ResourceTag/star}, false",
        "Resource, *${aws:ResourceTag/none}, false",
        "NotResource, jobs-${aws:username}, false",
        "NotResource, *${aws:ResourceTag/none}, true"
    })
    void aResourceMayHaveVariables(String element, String name, boolean applies) {
        assertApplies(ALL + ",`" + element + "`:`arn:aws:sqs:*:*:" + name + "`", Map.of(), applies);
    }

    @Test
    void theOlderVersionHasNoVariables() {
        String older = document("Allow", ALL + ",`Resource`:`arn:aws:sqs:*:*:jobs-${aws:username}`")
                .replace("2012-10-17", "2008-10-17");

        assertThat(verdict(call("TagQueue", Map.of()), older)).isEqualTo(Verdict.NOT_ALLOWED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            `Condition`:{`StringNotEquals`:{`aws:PrincipalOrgID`:`o-1`}}; the condition key aws:PrincipalOrgID
            `Condition`:{`StringEquals`:{`aws:PrincipalTag/team`:`a`}}; the condition key aws:PrincipalTag/team
            `Condition`:{`BoolIfExists`:{`aws:MultiFactorAuthPresent`:true}}; aws:MultiFactorAuthPresent
            `Condition`:{`Null`:{`aws:SourceVpce`:true}}; the condition key aws:SourceVpce
            `Condition`:{`Null`:{`aws:SourceIp`:`yes`}}; the operator Null with [yes]
            `Condition`:{`NullIfExists`:{`aws:SourceIp`:true}}; the condition operator NullIfExists
            `Condition`:{`Bool`:{`aws:SecureTransport`:`no`}}; the operator Bool with no
            `Condition`:{`NotIpAddress`:{`aws:SourceIp`:`office`}}; the operator NotIpAddress with office
            `Condition`:{`NumericEquals`:{`aws:EpochTime`:`${aws:EpochTime}`}}; NumericEquals
            `Condition`:{`ArnLike`:{`aws:PrincipalArn`:`arn:*`}}; the operator ArnLike with arn:*
            `Condition`:{`StringNotEquals`:{`aws:username`:[]}}; the empty list of aws:username
            `Condition`:{`StringEquals`:`aws:username`}; the value of StringEquals
            `Condition`:{`StringNotEquals`:{`aws:username`:`${aws:TagKeys}`}}; the variable ${aws:TagKeys}
            `Conditions`:{}; the element Conditions
            `Resource`:`arn:aws:sqs:*:*:${aws:PrincipalTag/team}`; the variable ${aws:PrincipalTag/team}
            `NotResource`:`arn:aws:sqs:*:*:${aws:username`; the variable in
            `Resource`:`arn:aws:sqs:*:${aws:PrincipalAccount}:*`; a variable before the name
            `Resource`:[]; the empty list of Resource
            `Resource`:`*`,`NotResource`:`*`; Resource together with NotResource
            """)
    void whatCannotBeEvaluatedIsNamedAndNeverAllowsAndAlwaysDenies(String part, String problem) {
        assertFailsClosed(ALL + "," + part, problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            `Action`:`*`,`Principal`:{`Federated`:`accounts.example`}; the principal type Federated
            `Action`:`*`,`Principal`:{`CanonicalUser`:`79a5`}; the principal type CanonicalUser
            `Action`:`*`,`Principal`:{`AWS`:`arn:aws:iam::111111111111:user/*`}; user/*
            `Action`:`*`,`Principal`:{`AWS`:`arn:aws:iam::111111111111:user/shop/ann`}; user/shop/ann
            `Action`:`*`,`Principal`:{`AWS`:`arn:aws:iam::111111111111:group/shop`}; group/shop
            `Action`:`*`,`NotPrincipal`:{`AWS`:`bob`}; the principal bob
            `Action`:`*`,`Principal`:{`Service`:`*`}; the principal *
            `Action`:`*`; a denial without Principal
            `Principal`:`*`,`Action`:`TagQueue`; the action TagQueue
            `Principal`:`*`,`NotAction`:`PurgeQueue`; the action PurgeQueue
            """)
    void soItIsWithPrincipalsAndActions(String rest, String problem) {
        assertFailsClosed(rest, problem);
    }

    private static void assertFailsClosed(String rest, String problem) {
        assertThat(Policy.problemOf(document("Deny", rest)).orElse("")).contains(problem);
        assertThat(verdict(call("TagQueue", Map.of()), document("Allow", rest))).isEqualTo(Verdict.NOT_ALLOWED);
        assertThat(verdict(call("TagQueue", Map.of(), "*"), document("Deny", rest)))
                .isEqualTo(Verdict.DENIED);
    }

    @Test
    void aRepeatedMemberIsNamed() {
        String twice = ALL + ",`Condition`:{`Bool`:{`aws:SecureTransport`:true},`Bool`:{`aws:ViaAWSService`:false}}";

        assertThat(Policy.problemOf(document("Allow", twice)).orElse("")).contains("repeated", "Bool");
    }

    @Test
    void namingAnAccountInNotPrincipalExemptsNoneOfItsUsers() {
        String butBob = "`Action`:`*`,`NotPrincipal`:{`AWS`:[`arn:aws:iam::%1$s:user/bob`,`arn:aws:iam::%1$s:root`]}"
                .formatted(OWNER);

        assertThat(verdict(call("TagQueue", Map.of(), "*"), document("Deny", butBob)))
                .isEqualTo(Verdict.DENIED);
        assertThat(verdict(call("TagQueue", Map.of(), "*"), document("Deny", butBob.replace("bob", "ann"))))
                .isEqualTo(Verdict.ALLOWED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            `ArnEquals`:{`aws:SourceArn`:`arn:aws:sns:*:*:news`}; true
            `StringEquals`:{`AWS:SourceOwner`:`111111111111`,`aws:SourceAccount`:`${aws:ResourceAccount}`}; true
            `Bool`:{`aws:SecureTransport`:true,`aws:PrincipalIsAWSService`:true}; true
            `StringEquals`:{`aws:PrincipalServiceName`:`sns.amazonaws.com`}; true
            `StringEquals`:{`aws:PrincipalAccount`:`111111111111`}; true
            `StringEquals`:{`aws:username`:`sns.amazonaws.com`}; true
            `Bool`:{`aws:ViaAWSService`:false}; false
            """)
    void aTopicDeliversAsAService(String condition, boolean allowed) {
        RequestContext delivery = RequestContext.ofDelivery(
                TOPIC, OWNER, OWNER, new ResourceName(ResourceKind.QUEUE, OWNER, "jobs-ann"), ARN, Instant.EPOCH);
        Policy policy = Policy.parse(document("Allow", ALL + ",`Condition`:{" + condition + "}"));

        assertThat(PolicyEvaluator.allowsService(delivery, policy)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3.amazonaws.com", "events.amazonaws.com"})
    void aServiceThatNeverCallsMayBeNamed(String service) {
        assertApplies(
                "`Action`:`sqs:*`,`Principal`:{`Service`:`" + service + "`},"
                        + "`Condition`:{`ArnLike`:{`aws:SourceArn`:`arn:aws:s3:::photos`}}",
                Map.of(),
                false);
    }

    @Test
    void whatAnotherAccountHasSubscribedIsNoCallOfTheTopicsAccount() {
        RequestContext delivery = RequestContext.ofDelivery(
                TOPIC,
                OWNER,
                "222222222222",
                new ResourceName(ResourceKind.QUEUE, OWNER, "jobs-ann"),
                ARN,
                Instant.EPOCH);

        assertThat(List.of("aws:PrincipalAccount", "aws:SourceAccount"))
                .map(key -> document("Allow", ALL + ",`Condition`:{`StringEquals`:{`%s`:`%s`}}".formatted(key, OWNER)))
                .map(document -> PolicyEvaluator.allowsService(delivery, Policy.parse(document)))
                .containsExactly(false, true);
    }

    @Test
    void aDenialByNameHoldsForWorkThatKnowsOnlyItsCreatorsName() {
        Policy policy = Policy.parse(
                document("Deny", ALL + ",`Condition`:{`ArnLike`:{`aws:PrincipalArn`:`arn:aws:iam::*:user/ann`}}"));
        RequestContext send = call("SendMessage", Map.of(), "*");

        assertThat(policy.forUnknownCaller(true).about(send)).isEqualTo(Policy.Finding.DENIED);
        assertThat(policy.forUnknownCaller(false).about(send)).isEqualTo(Policy.Finding.SILENT);
    }

    @Test
    void onlyAKeyThatNamesThePermissionReplacesAPolicyThatDeniesIt() {
        String denial = document("Deny", ALL);

        assertThat(verdict(call("SetQueueAttributes", Map.of(), "sqs:*", "sluice:ReplacePolicy"), denial))
                .isEqualTo(Verdict.ALLOWED);
        assertThat(List.of(
                        verdict(call("SetQueueAttributes", Map.of(), "*", "sluice:*"), denial),
                        verdict(call("SetQueueAttributes", Map.of(), "sluice:ReplacePolicy"), denial),
                        verdict(call("ReceiveMessage", Map.of(), "sqs:*", "sluice:ReplacePolicy"), denial)))
                .containsOnly(Verdict.DENIED);
    }
}
