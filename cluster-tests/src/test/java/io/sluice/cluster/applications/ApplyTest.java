package io.sluice.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.PipeClient;
import io.sluice.client.cli.Main;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.clients.Tools;
import io.sluice.junit.SluiceExtension;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file is applied or exported whole and harms no other application, or else the command fails. */
@Tag("tools")
final class ApplyTest {
    private static final String MAIL = "--function=Work=http://127.0.0.1:1/mail";
    private static final String BILLING = "--function=Work=http://127.0.0.1:1/billing";

    private static final String WORKER = """
            Description: %s
            Resources:
              Jobs: {Type: 'AWS::SQS::Queue', Properties: {%s}}
              Work:
                Type: AWS::Serverless::Function
                Properties: {Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn}}}}
            """;

    @RegisterExtension
    static final SluiceExtension SLUICE = new SluiceExtension().withLauncher(Tools.EXAMPLES.resolveSibling("sluice"));

    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path folder;

    private record Ended(int code, String out, String err) {}

    @Test
    void anotherApplicationWithTheSameNamesNeedsItsOwnStack() throws IOException {
        String billing = WORKER.formatted("billing", "DelaySeconds: 9");
        applied("mail/infra/template.yaml", WORKER.formatted("mail", ""), MAIL);

        assertThat(refused("billing/infra/template.yaml", billing, BILLING)).contains("mail/infra", "--stack");
        assertThat(applied("billing/infra/template.yaml", billing, BILLING, "--stack=billing"))
                .contains("create queue billing-Jobs");
        assertThat(urls("infra-Jobs")).containsExactly("http://127.0.0.1:1/mail");
    }

    @Test
    void aRetryPolicyIsAMappingAndAWrongOneIsRefusedAtItsLine() throws IOException {
        String file = """
                topics: {keyed: {attributes: {IdempotencyWindow: 3600}}}
                queues:
                  retried:
                    attributes:
                      RetryPolicy: {maxSeconds: 900, minSeconds: %d}
                """;

        applied("retry.yaml", file.formatted(5));

        assertThat(applied("retry.yaml", file.formatted(5))).isEqualTo("nothing to change\n");
        assertThat(applied("retry.yaml", file.formatted(6))).isEqualTo("change queue retried: RetryPolicy\n");
        assertThat(refused("retry.yaml", file.formatted(0))).contains("retry.yaml, line 5", "minSeconds must be");
    }

    @Test
    void aTemplateMayBeEditedAndMovedAndKeepsItsStack() throws IOException {
        String edited = WORKER.formatted("edited", "QueueName: kept, DelaySeconds: 1");
        applied("first/template.yaml", WORKER.formatted("first", "QueueName: kept"), MAIL);

        assertThat(applied("first/template.yaml", edited, MAIL)).isEqualTo("change queue kept: DelaySeconds\n");
        assertThat(applied("second/template.yaml", edited, MAIL)).isEqualTo("nothing to change\n");
        assertThat(applied("second/template.yaml", edited + "#", BILLING)).contains("change pipe first-WorkJob");
        assertThat(refused("second/template.yaml", edited, "--stack=other")).contains("--stack first");
    }

    @Test
    void aResourceThatRemembersNoTemplateIsTakenOverButKeepsItsHandler() throws IOException {
        String template = WORKER.formatted("old", "");
        applied("a/old.yaml", template, MAIL);
        SLUICE.client().queues().untag("old-Jobs", List.of("sluice:template"));

        assertThat(refused("b/old.yaml", template, BILLING)).contains("pipe old-WorkJob", "--stack old");
        applied("a/old.yaml", template, MAIL);
        assertThat(refused("b/old.yaml", WORKER.formatted("other", ""))).contains("a/old.yaml");
        assertThat(applied("b/old.yaml", template, BILLING, "--stack=old")).contains("change pipe");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SNS::Topic                      | Tags: []
            Kinesis::Stream                 | ShardCount: 1
            KinesisFirehose::DeliveryStream | S3DestinationConfiguration: {BucketARN: 'arn:aws:s3:::lake'}
            """)
    void everyKindRemembersItsTemplate(String type, String properties) throws IOException {
        String template = "Resources: {R: {Type: 'AWS::%s', Properties: {%s}}}".formatted(type, properties);
        String name = type.replace("::", "") + ".yaml";
        applied("a/" + name, template);

        assertThat(applied("a/" + name, template + " # edited")).contains("nothing to change");
        assertThat(refused("b/" + name, template)).contains("--stack NAME");
    }

    @Test
    void aResourceMayUseAllItsTags() throws IOException {
        String tags = IntStream.range(0, 50)
                .mapToObj(n -> "{Key: k" + n + ", Value: v}")
                .collect(Collectors.joining(", ", "Tags: [", "]"));

        applied("a/full.yaml", WORKER.formatted("full", tags), MAIL);

        assertThat(applied("a/full.yaml", WORKER.formatted("full", tags), MAIL)).contains("nothing to change");
        assertThat(refused("b/full.yaml", WORKER.formatted("other", tags), BILLING))
                .contains("--stack");
    }

    @Test
    void thePolicyOfAnEventJoinsThatOfItsQueueAndOutlastsIt() throws IOException {
        String base = """
                queues:
                  inbox: {attributes: {Policy: {Statement: {Effect: Allow, Principal: '*', Action: 'sqs:Get*'}}}}
                """;
        String app = """
                Resources:
                  News: {Type: 'AWS::SNS::Topic'}
                  Rule: {Type: 'AWS::Events::Rule', Connectors: {C: {Properties: {Destination: {Id: News}}}}}
                  Work:
                    Type: AWS::Serverless::Function
                    Properties:
                      Events:
                        Old: {Type: SNS, Properties: {Topic: !Ref News, SqsSubscription: {QueueArn: inbox}}}
                        New: {Type: SNS, Properties: {Topic: !Ref News, SqsSubscription: true}}
                """;
        applied("base.yaml", base);
        applied("app.yaml", app);

        assertThat(applied("base.yaml", base) + applied("app.yaml", app))
                .doesNotContain("change queue", "change topic");
        assertThat(policy("inbox")).contains("sqs:Get*", ":app-News").doesNotContain("SourceAccount");
        assertThat(policy("app-WorkNewQueue")).contains(":app-News", "SourceAccount");
        assertThat(SLUICE.client().topics().describe("app-News").attributes().get("Policy"))
                .contains("__default_statement_ID", "events.amazonaws.com");
    }

    @Test
    void aFilterThatATemplateGivesUpDropsNoMoreMessages() throws IOException {
        String template = """
                Resources:
                  T: {Type: 'AWS::SNS::Topic'}
                  Q: {Type: 'AWS::SQS::Queue'}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref T, Protocol: sqs, Endpoint: !GetAtt Q.Arn, %s}
                """;
        applied("filter.yaml", template.formatted("FilterPolicyScope: MessageBody, FilterPolicy: {a: {b: [1]}}"));

        assertThat(applied("filter.yaml", template.formatted("FilterPolicy: {a: [b]}")))
                .contains(": FilterPolicyScope\n");
        assertThat(applied("filter.yaml", template.formatted(""))).contains(": FilterPolicy\n");
        assertThat(applied("filter.yaml", template.formatted(""))).contains("nothing to change");
    }

    @Test
    void aSourceIsNotCalledSwitchedOffWhileItsPipeRuns() throws IOException {
        String template = WORKER.formatted("off", "");
        String off = template.replace("Jobs.Arn", "Jobs.Arn, Enabled: false");
        applied("off.yaml", template, MAIL);

        assertThat(refused("off.yaml", off, MAIL)).contains("sluice queue pipe pause off-Jobs off-WorkJob");
        assertThat(sluice("queue", "pipe", "pause", "off-Jobs", "off-WorkJob").code)
                .isZero();
        applied("off.yaml", off, MAIL);
        sluice("queue", "pipe", "delete", "off-Jobs", "off-WorkJob"); // or every export would be incomplete
    }

    @Test
    void aPartOfATemplateIsAppliedOnlyOnRequest() throws IOException {
        String template = WORKER.formatted("part", "RedrivePolcy: {}");

        assertThat(refused("part.yaml", template)).contains("RedrivePolcy", "--partial");
        assertThat(applied("part.yaml", template, "--partial")).contains("create queue part-Jobs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            topics: {t: {subscriptions: [{protocol: sqs, endpoint: '$sqs:typo'}]}}                   | the queue typo
            topics: {t: {subscriptions: [{protocol: kinesis, endpoint: '$kinesis:stream/typo'}]}}    | the stream typo
            topics: {t: {subscriptions: [{protocol: firehose, endpoint: '$firehose:deliverystream/x'}]}} | firehose x
            topics: {t: {subscriptions: [{queue: q, attributes: {FilterPolicy: {a: [True]}}}]}}     | or quote the text
            firehose: {f: {bucket: b, columns: }}                                                   | is empty
            "  b: {pipes: {a: {url: $url, filter: {a: [1]}}, b: {url: $url}}}"                      | its own queue
            "  b: {attributes: {Policy: {Statement: {Resource: 'arn:aws:sqs:*:111122223333:b'}}}}"  | never apply
            """)
    void aFileThatWouldLoseMessagesIsRefused(String wrong, String error) throws IOException {
        String file = wrong.replaceAll("\\$(sqs|kinesis|firehose)", "arn:aws:$1:us-east-1:000000000000")
                .replace("$url", "'http://127.0.0.1:1'");

        assertThat(refused("wrong.yaml", "queues:\n  q:\n" + file)).contains(error);
    }

    @Test
    void aPasswordThatDiffersIsNoticed() throws IOException {
        String file = """
                topics:
                  hook:
                    subscriptions:
                      - {protocol: http, endpoint: 'http://u:%s@127.0.0.1:1/', attributes: {FilterPolicy: {a: [1.0]}}}
                """;
        applied("hook.yaml", file.formatted("old"));

        assertThat(applied("hook.yaml", file.formatted("old"))).contains("nothing to change");
        assertThat(refused("hook.yaml", file.formatted("new"))).contains("another password", "topic unsubscribe");
        SLUICE.client().topics().deleteTopic("hook");
    }

    @Test
    void anExportAsksForItsSecretsAndFailsIfItLeavesOutMore() throws IOException {
        applied("secrets.yaml", """
                queues: {signed: {pipes: {p: {url: 'http://127.0.0.1:1'}}}}
                topics: {login: {subscriptions: [{protocol: http, endpoint: 'http://u:hidden@127.0.0.1:1/'}]}}
                firehose: {posted: {bucket: b, url: 'http://127.0.0.1:1', accessKey: hidden}}
                """);
        Ended export = sluice("export");
        assertThat(export.code).as(export.err).isZero();
        assertThat(export.out).doesNotContain("hidden").contains("${EXPORTED_login}", "${EXPORTED_posted}");
        assertThat(applied("all.yaml", export.out)).isEqualTo("nothing to change\n");

        sluice("queue", "pipe", "delete", "signed", "p");
        assertThat(refused("all.yaml", export.out)).contains("EXPORTED_signed_p is not set");
        variables.put("EXPORTED_signed_p", "whsec_" + "A".repeat(32));
        assertThat(applied("all.yaml", export.out)).contains("create pipe p");

        sluice("queue", "limit", "signed", "--in-flight", "5");
        applied("gone.yaml", "{queues: {gone: }, topics: {login: {subscriptions: [{queue: gone}]}}}");
        SLUICE.client().queues().deleteQueue("gone");
        Ended partial = sluice("export");
        assertThat(partial.code).isEqualTo(ExitCode.CONDITION);
        assertThat(partial.err).contains("queue signed: its limits of delivery", "the subscription of gone");
        assertThat(applied("all.yaml", partial.out)).isEqualTo("nothing to change\n");
    }

    @Test
    void anEmailAddressThatLooksLikeAVariableGetsNoneOfTheEnvironment() throws IOException {
        variables.put("TOKEN", "a-secret");
        String file = "topics: {mails: {subscriptions: [{protocol: email, endpoint: '${TOKEN}@example.com'}]}}";

        assertThat(applied("mails.yaml", file, "--dry-run")).contains("${TOKEN}@example.com");
    }

    private static String policy(String queue) {
        return SLUICE.client().queues().attributes(queue, List.of("All")).getOrDefault("Policy", "");
    }

    private static List<String> urls(String queue) {
        return SLUICE.client().pipes().list(PipeClient.Source.ofQueue(queue)).stream()
                .flatMap(pipe -> pipe.definition().handler().orElseThrow().urls().stream())
                .toList();
    }

    private String applied(String path, String text, String... options) throws IOException {
        Ended ended = apply(path, text, options);
        assertThat(ended.code).as(ended.err).isZero();
        return ended.out;
    }

    /** Returns the error of a command that has printed no change. */
    private String refused(String path, String text, String... options) throws IOException {
        Ended ended = apply(path, text, options);
        assertThat(ended.code).as(ended.out).isEqualTo(ExitCode.ERROR);
        assertThat(ended.out).isEmpty();
        return ended.err;
    }

    private Ended apply(String path, String text, String... options) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return sluice(Stream.concat(
                        Stream.of("apply", Files.writeString(file, text).toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private Ended sluice(String... words) {
        variables.put("SLUICE_ENDPOINTS", SLUICE.grpcAddress());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.run(variables, new PrintWriter(out, true), new PrintWriter(err, true), words);
        return new Ended(code, out.toString(), err.toString());
    }
}
