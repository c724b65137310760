// Sends and receives a message with Sluice's extensions. The SDK checks the digests itself: QUEUE_URL.
import { ReceiveMessageCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';

const [QueueUrl] = process.argv.slice(2);
const sqs = new SQSClient();
const MessageAttributes = {
  'sluice.priority': { DataType: 'Number', StringValue: '9' },
  'sluice.idempotencyKey': { DataType: 'String', StringValue: 'from-javascript' },
};
await sqs.send(new SendMessageCommand({ QueueUrl, MessageBody: 'late', DelaySeconds: 86_400 }));
await sqs.send(new SendMessageCommand({ QueueUrl, MessageBody: 'once', MessageAttributes }));
await sqs.send(new SendMessageCommand({ QueueUrl, MessageBody: 'once', MessageAttributes }));
const { Messages } = await sqs.send(new ReceiveMessageCommand({ QueueUrl, MaxNumberOfMessages: 10 }));
console.log(`received ${Messages.map((message) => message.Body)}.`);
