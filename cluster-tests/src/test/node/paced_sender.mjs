// Sends the numbers from 0 with AWS's SDK as its variables set it up: QUEUE_URL COUNT PAUSE_MILLIS.
import { setTimeout } from 'node:timers/promises';
import { SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';

const [queue, count, pauseMillis] = process.argv.slice(2);
const sqs = new SQSClient();
for (let number = 0; number < Number(count); number++) {
  await sqs.send(new SendMessageCommand({ QueueUrl: queue, MessageBody: String(number) }));
  await setTimeout(Number(pauseMillis));
}
