package io.sluice.client.cli.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;
import picocli.CommandLine;

/** What templates come to, without a cluster. */
final class TemplateTest {
    private static final String QUEUE = "Resources: {Q: {Type: 'AWS::SQS::Queue', Properties: {QueueName: %s}}}";

    private static final String DEFINITIONS = """
            Parameters:
              Stage: {Type: String, Default: dev}
              Given: {Type: String}
              Missing: {Type: String}
              List: {Type: CommaDelimitedList, Default: 'a, b'}
              Flag: {Type: String, Default: True}
              Stored: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /name}
            Mappings: {Names: {dev: {Queue: mapped}}}
            Conditions:
              IsDev: !Equals [!Ref Stage, dev]
              IsOn: !And [!Condition IsDev, {'Fn::Equals': [!Ref Flag, 'true']}]
              Never: !Not [!Or [{Condition: IsOn}, !Equals [1, 2]]]
              Loop: !Not [!Condition Loop]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            !Sub '${AWS::StackName}-${Stage}-${Given}'         | shop-dev-x
            !Sub ['${a}-${!b}', {a: !Ref 'AWS::Region'}]       | eu-west-1-${b}
            !Join ['-', [a, !Ref 'AWS::NoValue', !Ref Stage]]  | a-dev
            {'Fn::Join': ['_', {Ref: List}]}                   | a_b
            !Select [1, !Split [':', 'a:b']]                   | b
            !Select [0, [a, !Ref Missing]]                     | a
            !FindInMap [Names, !Ref Stage, Queue]              | mapped
            !FindInMap [Names, prod, Queue, {DefaultValue: d}] | d
            !If [IsOn, a, !Ref Missing]                        | a
            !If [Never, a, !Ref 'AWS::NoValue']                | shop-Q
            !ImportValue Given                                 | x
            007                                                | 007
            """)
    void functionsAreEvaluated(String expression, String name) {
        Translation result = translate(DEFINITIONS + QUEUE.formatted(expression), "--parameter=Given=x");

        assertThat(file(result).path("queues").fieldNames()).toIterable().containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            !Ref Missing                   | line 14: QueueName: the parameter Missing has no value
            !Ref Stored                    | the parameter Stored has no value
            !Ref Typo                      | there is no parameter or resource Typo
            !GetAtt Q.QueueName            | cycle: Q -> Q
            !If [Loop, a, b]               | cycle: condition Loop -> condition Loop
            !ImportValue other             | give --parameter other=VALUE
            !Select [2, [a]]               | finds no element 2
            !FindInMap [Names, a, b]       | Mappings has no Names.a.b
            !Select [0, !GetAZs '']        | Fn::GetAZs is not supported
            '{{resolve:ssm:name}}'         | a dynamic reference
            jobs.fifo                      | FifoQueue: must be true
            &self !Join ['', [*self]]      | nested more than 100 deep
            """)
    void whatCannotBeResolvedIsRefusedWithItsLine(String expression, String error) {
        assertThatThrownBy(() -> translate(DEFINITIONS + QUEUE.formatted(expression)))
                .hasMessageContainingAll("template.yaml, line ", error);
    }

    @Test
    void aMisspeltParameterOrFunctionIsRefused() {
        assertThatThrownBy(() -> translate(DEFINITIONS + QUEUE.formatted("q"), "--parameter=Stge=prod"))
                .hasMessageContaining("there is no parameter Stge");
        assertThatThrownBy(() -> translate(QUEUE.formatted("q"), "--function=Work=http://f"))
                .hasMessageContaining("there is no function Work");
    }

    @Test
    void aCycleBetweenResourcesIsNamed() {
        assertThatThrownBy(() -> translate("""
                        Resources:
                          A: {Type: 'AWS::SQS::Queue', Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt B.Arn}}}
                          B: {Type: 'AWS::SQS::Queue', DependsOn: A}
                        """)).hasMessageContaining("cycle: A -> B -> A");
    }

    @Test
    void anchorsThatDoubleAreRefused() {
        String levels = IntStream.range(1, 40)
                .mapToObj(n -> "  - &a%d !Join ['', [*a%d, *a%d]]\n".formatted(n, n - 1, n - 1))
                .collect(Collectors.joining());

        assertThatThrownBy(() -> translate("Metadata:\n  - &a0 x\n" + levels + QUEUE.formatted("*a39")))
                .hasMessageContaining("the template expands to more than");
    }

    @Test
    void theEventsOfAFunctionBecomePipesAndTheRestIsListed() {
        Translation result = translate("""
                Transform: AWS::Serverless-2016-10-31
                Globals: {Function: {Timeout: 60, MemorySize: 128}}
                Resources:
                  Jobs: {Type: 'AWS::SQS::Queue'}
                  Clicks: {Type: 'AWS::Kinesis::Stream', Properties: {ShardCount: 2, StreamEncryption: {KeyId: k}}}
                  News: {Type: 'AWS::SNS::Topic'}
                  Table: {Type: 'AWS::DynamoDB::Table'}
                  Work:
                    Type: AWS::Serverless::Function
                    Properties:
                      Environment: {Variables: {STREAM: !GetAtt Table.StreamArn}}
                      Events:
                        Job:
                          Type: SQS
                          Properties:
                            Queue: !GetAtt Jobs.Arn
                            BatchSize: 5000
                            MaximumBatchingWindowInSeconds: 3
                            FilterCriteria: {Filters: [{Pattern: '{"body": {"a": [1]}}'}, {Pattern: '{"body": {"b": [2]}}}'}]}
                        Click: {Type: Kinesis, Properties: {Stream: !GetAtt Clicks.Arn, StartingPosition: LATEST}}
                        Note: {Type: SNS, Properties: {Topic: !Ref News, FilterPolicy: {kind: [a]}}}
                        Web: {Type: Api, Properties: {Path: /}}
                Outputs:
                  Topic: {Value: !Ref News, Description: a, Description: b}
                  Api: {Value: !Sub 'https://${ServerlessRestApi}.example.com'}
                """, "--lambda-endpoint=http://sam:3001");

        JsonNode file = file(result);
        assertThat(file.at("/queues/shop-Jobs/pipes/shop-WorkJob")
                        .toString()
                        .replace("\\", "")
                        .replace("\"", ""))
                .isEqualTo("{url:http://sam:3001/2015-03-31/functions/Work/invocations,format:lambda,concurrency:1,"
                        + "timeoutSeconds:70,batchSize:1000,windowSeconds:3,filter:[{a:[1]},{b:[2]}]}");
        assertThat(file.at("/streams/shop-Clicks/pipes/shop-WorkClick/from").asText())
                .isEqualTo("latest");
        assertThat(file.at("/queues/shop-Work-News/pipes/shop-Work/format").asText())
                .isEqualTo("lambda-sns");
        assertThat(file.at("/topics/shop-News/subscriptions/0/queue").asText()).isEqualTo("shop-Work-News");
        assertThat(result.outputs()).isEqualTo(Map.of("Topic", "arn:aws:sns:eu-west-1:111122223333:shop-News"));
        assertThat(result.notes())
                .map(note -> note.replaceFirst(".*, line ", ""))
                .containsExactly(
                        "17: BatchSize: lowered to 1000, the most that a pipe sends in a call",
                        "5: Clicks: skipped its StreamEncryption",
                        "7: Table: skipped this AWS::DynamoDB::Table",
                        "8: Work: skipped its Environment, Events.Web.Properties",
                        "2: Globals: skipped its Function.MemorySize",
                        "25: Api: skipped this output, which depends on a skipped resource");
    }

    @Test
    void onlyAPolicyMayNameWhatIsSkipped() {
        String template = """
                Resources:
                  Rule: {Type: 'AWS::Events::Rule'}
                  Q: {Type: 'AWS::SQS::Queue', Properties: {QueueName: %s}}
                  P:
                    Type: AWS::SQS::QueuePolicy
                    Properties: {Queues: [!Ref Q], PolicyDocument: {Statement: {Source: !GetAtt Rule.Arn, AWS: 111122223333}}}
                """;

        assertThat(file(translate(template.formatted("q")))
                        .at("/queues/q/attributes/Policy")
                        .asText())
                .contains("\"arn:aws:events:eu-west-1:111122223333:rule/shop-Rule\"", "\"AWS\":\"111122223333\"");
        assertThatThrownBy(() -> translate(template.formatted("!Ref Rule")))
                .hasMessageContaining("line 3: QueueName: depends on Rule");
    }

    @Test
    void joinedPoliciesKeepTheVersionThatHasVariables() {
        Translation result = translate("""
                Resources:
                  Q: {Type: 'AWS::SQS::Queue', Properties: {QueueName: q}}
                  A:
                    Type: AWS::SQS::QueuePolicy
                    Properties: {Queues: [!Ref Q], PolicyDocument: {Statement: {Effect: Allow}}}
                  B:
                    Type: AWS::SQS::QueuePolicy
                    Properties: {Queues: [!Ref Q], PolicyDocument: {Version: '2012-10-17', Statement: {Effect: Deny}}}
                """);

        assertThat(file(result).at("/queues/q/attributes/Policy").asText()).contains("Allow", "Deny", "2012-10-17");
    }

    @Test
    void aSourceIsNeverNamedAfterASkippedResource() {
        assertThatThrownBy(() -> translate("""
                Resources:
                  Infra: {Type: 'AWS::CloudFormation::Stack'}
                  M:
                    Type: AWS::Lambda::EventSourceMapping
                    Properties:
                      FunctionName: f
                      EventSourceArn: !Sub 'arn:aws:sqs:eu-west-1:111122223333:${Infra.Outputs.Queue}'
                """, "--lambda-endpoint=http://sam"))
                .hasMessageContaining("line 7: EventSourceArn: depends on Infra");
    }

    @Test
    void aFunctionThatIsSwitchedOffGetsNoPipe() {
        Translation result = translate("""
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {ReservedConcurrentExecutions: 0, Events: {E: {Type: SQS, Properties: {Queue: jobs}}}}
                """, "--lambda-endpoint=http://sam");

        assertThat(file(result).findValues("url")).isEmpty();
        assertThat(result.notes()).anyMatch(note -> note.contains("switches its function off"));
    }

    @Test
    void queuesFromOutsideAreCreatedIfTheyAreMissing() {
        Translation result = translate("""
                Resources:
                  Q:
                    Type: AWS::SQS::Queue
                    Properties: {RedrivePolicy: {deadLetterTargetArn: 'arn:aws:sqs:eu-west-1:111122223333:dead'}}
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {Subscription: [{Protocol: sqs, Endpoint: 'arn:aws:sqs:eu-west-1:111122223333:far'}]}
                """);

        assertThat(file(result).path("queues").fieldNames()).toIterable().containsExactly("shop-Q", "dead", "far");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            OpenXJsonSerDe: {}                                        | {}                  | true
            OpenXJsonSerDe: {}                                        | !Ref 'AWS::NoValue' | false
            OpenXJsonSerDe: {ColumnToJsonKeyMappings: {ts: time}}     | {}                  | false
            OpenXJsonSerDe: {ConvertDotsInJsonKeysToUnderscores: yes} | {}                  | false
            OpenXJsonSerDe: {CaseInsensitive: false}                  | {}                  | false
            HiveJsonSerDe: {TimestampFormats: [millis]}               | {}                  | true
            """)
    void aDeliveryStreamWhoseFilesWouldDifferIsSkipped(String deserializer, String parquet, boolean taken) {
        Translation result = translate("""
                Resources:
                  D:
                    Type: AWS::KinesisFirehose::DeliveryStream
                    Properties:
                      ExtendedS3DestinationConfiguration:
                        BucketARN: 'arn:aws:s3:::lake'
                        DataFormatConversionConfiguration:
                          SchemaConfiguration: {DatabaseName: web, TableName: clicks}
                          InputFormatConfiguration: {Deserializer: {%s}}
                          OutputFormatConfiguration: {Serializer: {ParquetSerDe: %s}}
                """.formatted(deserializer, parquet));

        assertThat(file(result).path("firehose").has("shop-D")).isEqualTo(taken);
        assertThat(result.omissions()).hasSize(taken ? 0 : 1);
        assertThat(file(result).at("/firehose/shop-D/timeFormats/0").asText())
                .isEqualTo(deserializer.contains("millis") ? "millis" : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {a: [1e-7, 1E+2, 1.0, -0.50, .5, 5.]}          | [1E-7,1E+2,1.0,-0.50,0.5,5]
            {a: [123456789012345678901234567890123456789]} | [123456789012345678901234567890123456789]
            {a: [0777, +4917, 2027-01-06, 12:30, '1e3']}   | ["0777","+4917","2027-01-06","12:30","1e3"]
            {a: [no, 'no', null]}                          | [false,"no",null]
            '{"a": [1.0, 100.0, 1e-7]}'                    | [1.0,100.0,1E-7]
            """)
    void scalarsKeepTheirTypeAndValue(String policy, String values) {
        Translation result = translate("""
                Resources:
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: t, Protocol: email, Endpoint: a@example.com, FilterPolicy: %s}
                """.formatted(policy));

        assertThat(file(result).findValue("FilterPolicy").asText()).isEqualTo("{\"a\":" + values + "}");
    }

    @Test
    void aSubscribedFunctionWithoutAUrlMissesNoMessage() {
        JsonNode file = file(translate("""
                Resources:
                  F: {Type: 'AWS::Serverless::Function', Properties: {Events: {E: {Type: SNS, Properties: {Topic: t}}}}}
                """));

        assertThat(file.at("/topics/t/subscriptions/0/queue").asText()).isEqualTo("shop-F-t");
        assertThat(file.findValues("url")).isEmpty();
        assertThat(translate(DEFINITIONS + """
                        Resources:
                          S: {Type: 'AWS::SNS::Subscription', Properties: {TopicArn: !Ref Missing, Protocol: lambda, Endpoint: f}}
                        """).notes())
                .anyMatch(note -> note.contains("its topic cannot be resolved"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DeadLetterQueue: {Type: SQS, TargetArn: 'arn:aws:sqs:eu-west-1:111122223333:dead'}   | dead
            DeadLetterQueue: {Type: SNS, TargetArn: 'arn:aws:sns:eu-west-1:111122223333:alerts'} | shop-F-t-failed
            EventInvokeConfig: {DestinationConfig: {OnFailure: {Type: SQS}}}                     | shop-F-t-failed
            EventInvokeConfig: {DestinationConfig: {OnFailure: {Destination: !GetAtt Q.Arn}}}    | shop-Q
            """)
    void theFailedEventsOfATopicAreKept(String setting, String queue) {
        JsonNode file = file(translate("""
                Resources:
                  Q: {Type: 'AWS::SQS::Queue'}
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {%s, Events: {E: {Type: SNS, Properties: {Topic: t}}}}
                """.formatted(setting), "--lambda-endpoint=http://sam"));

        assertThat(file.at("/queues/shop-F-t/attributes/RedrivePolicy").asText())
                .contains('"' + queue + '"');
        assertThat(file.path("queues").has(queue)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"MaximumRetryAttempts: 2, 3", "MaximumRecordAgeInSeconds: 600, 26"})
    void aRecordThatLambdaWouldGiveUpIsKeptAndBlocksNoShard(String limit, int attempts) {
        JsonNode pipe = file(translate("""
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {E: {Type: Kinesis, Properties: {Stream: s, %s}}}}
                """.formatted(limit), "--lambda-endpoint=http://sam"))
                .at("/streams/s/pipes/shop-FE");

        assertThat(pipe.path("maxAttempts").asInt()).isEqualTo(attempts);
        assertThat(pipe.path("deadLetterQueue").asText()).isEqualTo("shop-FE-failed");
    }

    @Test
    void eventsAndConnectorsGetTheStatementsThatSamGenerates() {
        Translation result = translate("""
                Conditions: {Never: !Equals [1, 2]}
                Resources:
                  Q: {Type: 'AWS::SQS::Queue'}
                  T:
                    Type: AWS::SNS::Topic
                    Connectors:
                      On: {Properties: {Destination: [{Id: Q}, {Id: F}], Permissions: [Write]}}
                      Off: {Condition: Never, Properties: {Destination: {Id: Q}, Permissions: [Write]}}
                  Rule: {Type: 'AWS::Events::Rule', Connectors: {C: {Properties: {Destination: {Id: T}}}}}
                  Far:
                    Type: AWS::Serverless::Connector
                    Properties:
                      Source: {Type: 'AWS::SNS::Topic', Arn: 'arn:aws:sns:us-west-2:999999999999:far'}
                      Destination: {Type: 'AWS::SQS::Queue', Arn: !GetAtt Q.Arn, QueueUrl: !Ref Q}
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {E: {Type: SNS, Properties: {Topic: !Ref T, SqsSubscription: true}}}}
                """);

        assertThat(result.grants().values())
                .map(statement -> Stream.of("/Principal", "/Action", "/Resource", "/Condition/ArnEquals/aws:SourceArn")
                        .map(path -> statement.at(path).toString())
                        .collect(Collectors.joining(" "))
                        .replaceAll("[\"{}]|arn:aws:|eu-west-1:|111122223333:|.amazonaws.com", ""))
                .containsExactly(
                        "* sqs:SendMessage sqs:shop-FEQueue sns:shop-T",
                        "Service:sns sqs:SendMessage sqs:shop-Q sns:shop-T",
                        "Service:events sns:Publish sns:shop-T events:rule/shop-Rule",
                        "Service:sns sqs:SendMessage sqs:shop-Q sns:999999999999:far");
    }

    @Test
    void aStreamGetsItsPolicy() {
        Translation result = translate("""
                Resources:
                  S: {Type: 'AWS::Kinesis::Stream'}
                  P:
                    Type: AWS::Kinesis::ResourcePolicy
                    Properties:
                      ResourceArn: !GetAtt S.Arn
                      ResourcePolicy: {Statement: [{Effect: Deny, Principal: '*', Action: 'kinesis:GetRecords'}]}
                """);

        assertThat(result.omissions()).isEmpty();
        assertThat(file(result).path("streams").path("shop-S").path("policy").toString())
                .contains("Deny");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Kinesis::Stream                 | StreamEncryption: {EncryptionType: KMS, KeyId: k}              | 0 | 1
            SNS::Topic                      | DataProtectionPolicy: {Name: n}                                | 1 | 0
            KinesisFirehose::DeliveryStream | $bucket}, DeliveryStreamEncryptionConfigurationInput: {}       | 0 | 1
            KinesisFirehose::DeliveryStream | $bucket, EncryptionConfiguration: {KMSEncryptionConfig: {}}}   | 1 | 0
            KinesisFirehose::DeliveryStream | $bucket, EncryptionConfiguration: {NoEncryptionConfig: none}}  | 0 | 0
            """)
    void aProtectionThatMayNotHappenIsNamed(String type, String properties, int dropped, int encrypted) {
        Translation result = translate("Resources: {R: {Type: 'AWS::%s', Properties: {%s}}}"
                .formatted(type, properties)
                .replace("$bucket", "S3DestinationConfiguration: {BucketARN: 'arn:aws:s3:::b'"));

        assertThat(result.droppedProtections()).hasSize(dropped);
        assertThat(result.encryptedStreams()).hasSize(encrypted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            AWS::SQS::Queue              | RedrivePolcy: {}                  | 1
            AWS::SNS::Topic              | DeliveryStatusLogging: []         | 0
            AWS::Kinesis::ResourcePolicy | ResourceArn: a                    | 1
            AWS::CloudFormation::Stack   | TemplateURL: a                    | 1
            AWS::Serverless::Application | Location: a                       | 1
            AWS::DynamoDB::Table         | TableName: t                      | 0
            $firehose                    | $http {Url: u, AccessKey: k}}     | 0
            $firehose                    | $http {Url: u, AccessKey: $ssm}}  | 1
            $firehose                    | $bucket S3BackupMode: Enabled}    | 1
            $firehose                    | SplunkDestinationConfiguration: a | 1
            """)
    void whatMessagesDependOnIsNeverOnlyNoted(String type, String properties, int omissions) {
        Translation result = translate(
                "Resources: {R: {Type: '%s', Properties: {%s}}}"
                        .formatted(type, properties)
                        .replace("$firehose", "AWS::KinesisFirehose::DeliveryStream")
                        .replace("$ssm", "'{{resolve:ssm:key}}'")
                        .replace("$bucket", "ExtendedS3DestinationConfiguration: {BucketARN: b,")
                        .replace(
                                "$http",
                                "HttpEndpointDestinationConfiguration: {S3Configuration: {BucketARN: b}, EndpointConfiguration:"));

        assertThat(result.omissions()).hasSize(omissions);
    }

    @Test
    void aBuiltTemplateIsNamedAfterItsApplication() {
        assertThat(new TemplateOptions().stackOf(Path.of("/src/shop/.aws-sam/build/template.yaml")))
                .isEqualTo("shop");
    }

    @Test
    void aLongGeneratedNameFitsAndStaysUnique() {
        String first = Kind.QUEUE.generateName("a".repeat(100) + 1, true);

        assertThat(first)
                .hasSize(80)
                .endsWith(".fifo")
                .isNotEqualTo(Kind.QUEUE.generateName("a".repeat(100) + 2, true));
    }

    private static JsonNode file(Translation result) {
        Node node = result.resources();
        return Json.of(new Value(new Value.Source(Path.of(""), same -> same), "", node.getStartMark(), node));
    }

    private static Translation translate(String template, String... words) {
        LoaderOptions limits = new LoaderOptions();
        limits.setMaxAliasesForCollections(100);
        return Template.translate(
                Path.of("/shop/template.yaml"),
                new Yaml(limits).compose(new StringReader(template)),
                CommandLine.populateCommand(new TemplateOptions(), words),
                "shop",
                "111122223333",
                "eu-west-1");
    }
}
