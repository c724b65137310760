// The program of ClientBehaviourTest: behaviour.mjs MODE NAME [NUMBER...]. See BehaviourProgram.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, consume, Publisher, Putter, Reject, Sender, work } from 'sluice-client';

const [mode, name, ...numbers] = process.argv.slice(2);
const client = new Client({ timeoutMs: 1_000 * process.env.TIMEOUT_SECONDS });
const say = (event, text = '') => console.log(JSON.stringify({ event, text }));
const outcome = (promise) => promise.then(() => 'ok').catch((error) => error.code);

function endOfInput() {
  const ended = new AbortController();
  process.stdin.resume().on('end', () => ended.abort());
  return ended.signal;
}

async function handle({ body }, { signal, send, publish }) {
  say('begin', body);
  if (body.startsWith('output ')) {
    const [, target, messageBody] = body.split(' ');
    publish(target, { messageBody });
    send(target, { messageBody });
  }
  if (body === 'reject') throw new Reject('no such card');
  if (body === 'fail') throw new Error('card declined');
  if (body === 'panic') throw { cause: 'card declined' };
  if (body === 'exit') process.exit(3);
  if (body === 'hang') {
    await once(signal, 'abort');
    say('cancelled');
    signal.throwIfAborted();
  }
  say('end', body);
}

const modes = {
  async send() {
    const sender = new Sender(client, name);
    for await (const line of createInterface(process.stdin)) {
      if (line === 'resume') {
        sender.resume('g');
        continue;
      }
      const outcomes = [];
      for (const messageBody of line.split(' ')) {
        outcomes.push(outcome((await sender.add({ messageBody, messageGroupId: 'g' })).stored));
      }
      say('flushed', (await outcome(sender.flush())) === 'ok' ? 'ok' : 'failed');
      say('outcomes', (await Promise.all(outcomes)).join(' '));
    }
  },
  async call() {
    for await (const messageBody of createInterface(process.stdin)) {
      say('called', await outcome(client.queues.sendMessage({ queueUrl: name, messageBody })));
    }
  },
  async publish() {
    const publisher = new Publisher(client, name);
    for await (const line of createInterface(process.stdin)) {
      const outcomes = [];
      for (const [idempotencyKey, message] of line.split(' ').map((word) => word.split('='))) {
        const { stored } = await publisher.add({ message, idempotencyKey });
        outcomes.push(stored.then(({ replayed }) => (replayed ? 'replayed' : 'ok')).catch((error) => error.code));
      }
      say('outcomes', (await Promise.all(outcomes)).join(' '));
    }
  },
  async put(count) {
    const putter = new Putter(client, name);
    for (let number = 0; number < count; number++) {
      await putter.add({ partitionKey: 'key', data: Buffer.from(`${number}`) });
    }
    await putter.flush();
  },
  async work(concurrency, timeout) {
    const options = { leaseSeconds: 6, retrySeconds: 1, timeoutMs: 1_000 * timeout || undefined, drainMs: 1_000 };
    await work(client, name, handle, { ...options, concurrency, signal: endOfInput() });
  },
  async member(millis) {
    const join = { streamName: name, groupName: 'readers', maxRecords: 2, deadLetterQueue: name };
    for await (const batch of consume(client, { ...join, signal: endOfInput() })) {
      for (const record of batch.records) {
        if (record.partitionKey === 'fail') batch.deadLetter(record, 'card declined');
        else say('record', record.partitionKey);
        await sleep(millis);
      }
    }
  },
};
await modes[mode](...numbers.map(Number));
client.close();
