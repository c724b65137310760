// A shop with the troubles that the tasks look for. The stream clicks and its consumer group exist already.
import { createHash } from 'node:crypto';
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { call, serve } from './browser.js';

const range = (length) => [...Array(length).keys()];
const order = (n) =>
  JSON.stringify({ order: 4100 + n, kind: 'order', total: 19 + n, currency: n === 3 ? 'XXX' : 'EUR' });
const entries = (length) => range(length).map((n) => ({ id: `m${n}`, messageBody: order(n) }));

export const hook = { status: 404 };

export async function createShop() {
  for (const queueName of ['orders-dead', 'invoices', 'shipping', 'checkouts'])
    await call('Queue/CreateQueue', { queueName });
  const { QueueArn } = (await call('Queue/GetQueueAttributes', { queueUrl: 'orders-dead', attributeNames: ['All'] }))
    .attributes;
  await call('Queue/CreateQueue', {
    queueName: 'orders',
    attributes: {
      TraceRetentionPeriod: '3600',
      RedrivePolicy: JSON.stringify({ deadLetterTargetArn: QueueArn, maxReceiveCount: 1 }),
    },
  });
  const queueUrl = 'orders';
  await call('Queue/SendMessageBatch', { queueUrl, entries: entries(8) });
  for (const { receiptHandle, body } of (
    await call('Queue/ReceiveMessage', { queueUrl, maxNumberOfMessages: 10, consumerName: 'worker-2' })
  ).messages) {
    await call('Queue/ChangeMessageVisibility', {
      queueUrl,
      receiptHandle,
      visibilityTimeout: 0,
      reason: body.includes('XXX') ? 'unknown currency' : `payment ${JSON.parse(body).order} timed out`,
    });
  }
  await call('Queue/ReceiveMessage', { queueUrl, maxNumberOfMessages: 10 });

  await call('Topic/CreateTopic', { name: 'events' });
  const subscribe = (protocol, endpoint, attributes) =>
    call('Topic/Subscribe', { topicArn: 'events', protocol, endpoint, attributes });
  await subscribe('sqs', 'shipping');
  await subscribe('sqs', 'invoices', { FilterPolicy: '{"kind": ["order"]}' });
  await subscribe('sqs', 'waerhouse');
  await subscribe('email', 'ops@example.test');
  const port = await serve(async (request, response) => {
    const { SubscribeURL } = await json(request);
    if (SubscribeURL) await fetch(SubscribeURL);
    response.writeHead(SubscribeURL ? 200 : hook.status).end('<b>no such route</b>');
  });
  await subscribe('http', `http://127.0.0.1:${port}/crm`);
  await call('ConsumerGroup/CreatePipe', {
    streamName: 'clicks',
    pipe: { pipeName: 'to-checkouts', queueName: 'checkouts', filterPolicy: '{"page": ["checkout"]}' },
    startingPosition: { type: 'LATEST' },
  });
}

/** Nearly all clicks go to the first of four shards. */
export async function trade(running) {
  const users = range(600)
    .map((n) => `user-${n}`)
    .filter((user, n) => n < 8 || createHash('md5').update(user).digest()[0] < 64);
  for (let turn = 0; running(); turn++) {
    const records = range(60 + Math.round(30 * Math.sin(turn / 15))).map((n) => ({
      partitionKey: users[n],
      data: btoa(JSON.stringify({ page: n % 20 ? 'home' : 'checkout', user: n })),
    }));
    await call('Stream/PutRecords', { streamName: 'clicks', records });
    await call('Topic/Publish', { topicArn: 'events', message: order(turn) });
    const { messages } = await call('Queue/ReceiveMessage', { queueUrl: 'checkouts', maxNumberOfMessages: 10 });
    if (messages.length)
      await call('Queue/DeleteMessageBatch', {
        queueUrl: 'checkouts',
        entries: messages.map(({ receiptHandle }, n) => ({ id: `m${n}`, receiptHandle })),
      });
    await setTimeout(500);
  }
}
