// Synthesizes the stack Shop into the folder that is its argument.
const cdk = require('aws-cdk-lib');
const { aws_kinesis: kinesis, aws_lambda: lambda, aws_sns: sns, aws_sqs: sqs } = cdk;
const { aws_lambda_event_sources: sources, aws_sns_subscriptions: subscriptions } = cdk;

const app = new cdk.App({ outdir: process.argv[2] });
const stack = new cdk.Stack(app, 'Shop');

const dead = new sqs.Queue(stack, 'Dead', { retentionPeriod: cdk.Duration.days(14) });
const orders = new sqs.Queue(stack, 'Orders', { deadLetterQueue: { queue: dead, maxReceiveCount: 3 } });
const payments = new sqs.Queue(stack, 'Payments', { fifo: true, contentBasedDeduplication: true, enforceSSL: true });
const events = new sns.Topic(stack, 'Events');
const clicks = new kinesis.Stream(stack, 'Clicks', { shardCount: 2, retentionPeriod: cdk.Duration.hours(48) });
const work = new lambda.Function(stack, 'Work', {
  runtime: lambda.Runtime.NODEJS_22_X,
  handler: 'index.handle',
  code: lambda.Code.fromInline('exports.handle = async () => {};'),
});

events.addSubscription(
  new subscriptions.SqsSubscription(orders, {
    rawMessageDelivery: true,
    filterPolicy: { kind: sns.SubscriptionFilter.stringFilter({ allowlist: ['order'] }) },
  }),
);
events.addSubscription(new subscriptions.LambdaSubscription(work));
work.addEventSource(
  new sources.SqsEventSource(orders, {
    batchSize: 20,
    maxBatchingWindow: cdk.Duration.seconds(1),
    filters: [lambda.FilterCriteria.filter({ body: { total: [{ numeric: ['>', 10] }] } })],
  }),
);
work.addEventSource(
  new sources.KinesisEventSource(clicks, {
    startingPosition: lambda.StartingPosition.TRIM_HORIZON,
    retryAttempts: 2,
    onFailure: new sources.SqsDlq(dead),
  }),
);
cdk.Tags.of(stack).add('team', 'shop');
new cdk.CfnOutput(stack, 'PaymentsUrl', { value: payments.queueUrl });
new cdk.CfnOutput(stack, 'EventsArn', { value: events.topicArn });
app.synth();
