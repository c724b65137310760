import assert from 'node:assert/strict';
import { test } from 'node:test';
import { InterceptingCall } from '@grpc/grpc-js';
import { Putter, Sender } from '../dist/index.js';
import { startFake } from './fake-node.mjs';

const numbers = (count) => Array.from({ length: count }, (_, number) => `${number}`);
const bodies = (node) => node.stored.map(({ messageBody }) => messageBody);

/** Gives the code of each message. */
async function send(sender, messageGroupId, ...all) {
  const results = [];
  for (const messageBody of all) results.push((await sender.add({ messageBody, messageGroupId })).stored);
  return Promise.all(results.map((stored) => stored.then(() => 'OK').catch(({ code }) => code)));
}

test('a batch has at most 100 messages', async (t) => {
  const { node, client } = await startFake(t);
  await send(new Sender(client, 'q.fifo'), 'g', ...numbers(250));
  assert.deepEqual(bodies(node), numbers(250));
  assert.deepEqual(
    node.calls.map(({ size }) => size),
    [100, 100, 50],
  );
});

test('an invalid message fails alone in a standard queue', async (t) => {
  const { client } = await startFake(t);
  const codes = await send(new Sender(client, 'q'), 'g', 'a', 'b', 'invalid', 'c');
  assert.deepEqual(codes, ['OK', 'OK', 'InvalidParameterValue', 'OK']);
});

test('a failure stops its message group until it is resumed', async (t) => {
  const { node, client } = await startFake(t);
  const sender = new Sender(client, 'q.fifo');
  assert.deepEqual(await send(sender, 'g', 'a', 'invalid', 'b'), [
    'OK',
    'InvalidParameterValue',
    'EarlierMessageFailed',
  ]);
  await send(sender, 'h', 'other');
  sender.resume('g');
  await send(sender, 'g', 'c');
  assert.deepEqual(bodies(node), ['a', 'other', 'c']);
});

test('a full queue fails the message without a retry', async (t) => {
  const { node, client } = await startFake(t);
  node.refuses = () => 'OverLimit';
  assert.deepEqual(await send(new Sender(client, 'q'), 'g', 'm'), ['OverLimit']);
  assert.equal(node.calls.length, 1);
});

test('an outage costs one timeout, and each caller of flush learns of it', async (t) => {
  const { node, client } = await startFake(t, { timeoutMs: 1_000 });
  node.refuses = () => 'ServiceUnavailable';
  const sender = new Sender(client, 'q');
  await send(sender, 'g', ...numbers(300));
  assert.ok(new Set(node.calls.map(({ requestId }) => requestId)).size < 10);
  for (let caller = 0; caller < 8; caller++) await assert.rejects(sender.flush());
  node.refuses = () => undefined;
  await send(sender, 'g', 'm');
  await sender.flush();
});

test('closing the client sends what is buffered', async (t) => {
  const { node, client } = await startFake(t);
  const sender = new Sender(client, 'q');
  for (const messageBody of numbers(300)) await sender.add({ messageBody, messageGroupId: 'g' });
  await client.close();
  assert.deepEqual(bodies(node), numbers(300));
  await assert.rejects(sender.add({ messageBody: 'late' }), /closed/);
});

test('closing the client fails if a buffered message fails', async (t) => {
  const { client } = await startFake(t);
  await new Sender(client, 'q').add({ messageBody: 'invalid' });
  await assert.rejects(async () => client.close(), { code: 'InvalidParameterValue' });
});

test('what would be stored as something else is refused', async (t) => {
  const { node, client } = await startFake(t);
  for (const messageBody of [{ order: 7 }, [1], new Uint8Array(1), Promise.resolve(''), '\ud800']) {
    await assert.rejects(new Sender(client, 'q').add({ messageBody }), /messageBody/);
    await assert.rejects(client.queues.sendMessageBatch({ entries: [{ messageBody }] }), /messageBody/);
  }
  await assert.rejects(new Sender(client, 'q').add('text'), /must be an object/);
  await assert.rejects(new Putter(client, 's').add({ partitionKey: 'k', data: {} }), /Buffer/);
  await send(new Sender(client, 'q'), 'g', 7, Buffer.from('é😀'));
  assert.deepEqual(bodies(node), ['7', 'é😀']);
});

test('a connection that only refuses is replaced, and interceptors see each attempt', async (t) => {
  let attempts = 0;
  const count = (options, next) => (attempts++, new InterceptingCall(next(options)));
  const { node, client } = await startFake(t, { interceptors: [count], credentials: 'id:secret' });
  node.refuses = (peer) => peer === node.calls[0].peer && 'RequestThrottled';
  const only = client.failover.pick();
  only.refusingSince = only.connection.firstUsedAt = -60_000;
  const stub = client.stub('QueueService');

  assert.deepEqual(await send(new Sender(client, 'q'), '', 'm'), ['OK']);
  assert.equal(attempts, 2);
  assert.equal(await new Promise((done) => stub.sendMessageBatch({}, done)), null, 'an earlier stub goes on working');
  assert.ok(node.calls.every(({ headers }) => headers.authorization === 'Bearer id:secret'));
});
