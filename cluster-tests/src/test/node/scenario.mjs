// The application of ClientScenarioTest. Each line of its input is a text to write; it ends with the input.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, consume, Publisher, Putter, Sender, work } from 'sluice-client';

const name = process.argv[2];
const client = new Client();
const stop = new AbortController();
const options = { signal: stop.signal, concurrency: 2 };
const show = (source, id, text) => console.log(JSON.stringify({ source, id, text }));

async function doJob({ messageId, body }) {
  if (body !== 'slow') throw new Error('card declined');
  await sleep(8_000);
  show('job', messageId, body);
}

async function read() {
  for await (const { records } of consume(client, { streamName: name, groupName: 'readers', signal: stop.signal })) {
    records.forEach((record) => show('stream', record.sequenceNumber, record.data.toString()));
  }
}

async function write() {
  const producers = [new Sender(client, name, 10_000), new Publisher(client, `${name}.fifo`), new Putter(client, name)];
  const [sender, publisher, putter] = producers;
  for await (const text of createInterface(process.stdin)) {
    await sender.add({ messageBody: text });
    await publisher.add({ message: text, messageGroupId: text[0] });
    await putter.add({ partitionKey: text[0], data: Buffer.from(text) });
  }
  await Promise.all(producers.map((producer) => producer.flush()));
  stop.abort();
}

await client.queues.getQueueUrl({ queueName: 'missing' }).catch((error) => show('error', '', error.code));
await Promise.all([
  work(client, name, ({ messageId, body }) => show('queue', messageId, body), options),
  work(client, `${name}.fifo`, ({ messageId, body }) => show('topic', messageId, body), options),
  work(client, `${name}-work`, doJob, { ...options, batch: 1, leaseSeconds: 6, retrySeconds: 1 }),
  read(),
  write(),
]);
client.close();
