import assert from 'node:assert/strict';
import { test } from 'node:test';
import { context, propagation, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { Handling } from '../dist/handling.js';
import { Reject, work } from '../dist/index.js';
import { Outputs } from '../dist/outputs.js';
import { startFake } from './fake-node.mjs';

const THROTTLED = { code: 'RequestThrottled' };
const GONE = { code: 'AWS.SimpleQueueService.MessageNotInflight', senderFault: true };
const REFUSED = { code: 'AccessDenied', message: 'not allowed', senderFault: true };

/** The rules of a worker whose first handlers have each added these outputs, and returned. */
function forwarded(receipts, { group = '', bodies = ['x'], failure } = {}) {
  const started = [];
  const limits = { concurrency: 20, batch: 10, leaseSeconds: 30, retrySeconds: 5, retrySecondsMax: 0 };
  const handling = new Handling({ ...limits, timeoutMs: Infinity, drainMs: 0 }, (delivery) => started.push(delivery));
  const attributes = { MessageGroupId: group, SequenceNumber: group };
  for (const receiptHandle of receipts) handling.receive({ receiptHandle, attributes }, 0);
  while (handling.dispatch(0));
  for (const delivery of started) {
    bodies.forEach((messageBody) => delivery.outputs.add('queueUrl', 'out', { messageBody }));
    handling.finish(delivery, failure);
  }
  const requests = () => [...handling.settlements.takeRequests()];
  const answer = (failed) => {
    requests();
    const [[tag, sent]] = handling.settlements.unanswered;
    handling.settlements.unanswered.delete(tag);
    handling.answered(sent, { failed: failed ? [{ id: 'a', ...failed }] : [] }, 0);
  };
  return { handling, requests, answer, kinds: () => requests().flatMap(Object.keys) };
}

test('a message group waits for the outputs', () => {
  const { handling, kinds, answer } = forwarded('ab', { group: 'g' });
  assert.deepEqual([kinds(), handling.dispatch(0)], [['deleteAndSend'], false]);
  answer();
  assert.deepEqual([handling.dispatch(0), handling.held.size], [true, 1]);
});

test('a failed handler sends nothing', () => {
  assert.deepEqual(forwarded('a', { failure: 'failed' }).kinds(), ['release']);
});

test('a refusal fails the handler and returns its message group', () => {
  const { requests, answer } = forwarded('ab', { group: 'g' });
  answer(REFUSED);
  const releases = requests().map(({ release }) => `${release.receiptHandles} ${release.unseen || release.reason}`);
  assert.deepEqual(releases, ['b true', 'a not allowed']);
});

test('a message that is gone is not released, and no follower starts', () => {
  const { handling, requests, answer } = forwarded('ab', { group: 'g' });
  answer(GONE);
  assert.deepEqual([requests().flatMap(({ release }) => release.receiptHandles), handling.dispatch(0)], [['b'], false]);
});

test('throttled outputs are sent again after growing pauses, without end', () => {
  const { handling, kinds, answer } = forwarded('a');
  for (const pause of [100, 200, 400, 800, 1_600, 2_000, 2_000, 2_000]) {
    answer(THROTTLED);
    handling.tick(pause - 1);
    assert.deepEqual(kinds(), []);
    handling.tick(pause);
    assert.deepEqual(kinds(), ['deleteAndSend']);
  }
});

test('waiting outputs keep their lease, and outlast a stream and a stop', () => {
  const { handling, kinds } = forwarded('a');
  kinds();
  handling.streamEnded();
  handling.stop(0);
  handling.tick(11_000);
  assert.deepEqual([kinds(), handling.held.size], [['extend', 'deleteAndSend'], 1]);
});

test('a refusal after a lost lease releases nothing', () => {
  const { handling, kinds, answer } = forwarded('a');
  handling.tick(30_000);
  answer(REFUSED);
  assert.deepEqual([kinds(), handling.held.size], [[], 0]);
});

test('a request has a hundred outputs of a mebibyte', () => {
  const sizes = (receipts, bodies) =>
    forwarded(receipts, { bodies })
      .requests()
      .map(({ deleteAndSend }) => deleteAndSend.entries.length);
  assert.deepEqual(sizes('abcdefghijk', [...'0123456789']), [10, 1]);
  assert.deepEqual(sizes('abc', ['x'.repeat(400_000)]), [2, 1]);
  assert.deepEqual(sizes('ab', ['é'.repeat(1 << 19)]), [1, 1]);
});

test('a message has ten outputs of a mebibyte, with fields that a node gets', () => {
  assert.throws(() => forwarded('a', { bodies: [...'0123456789x'] }), /at most 10 outputs/);
  assert.throws(() => forwarded('a', { bodies: ['é'.repeat(1 << 19), 'x'] }), /at most 1 MiB/);
  assert.throws(() => forwarded('a', { bodies: [{}] }), /JSON.stringify/);
  assert.throws(() => new Outputs().add('topicArn', 't', { message: 'm' }), /no field message, only messageBody/);
});

/** Handles one message, and resolves to the node. */
async function workOnce(t, act, { isOld, ...options } = {}) {
  const { node, client } = await startFake(t);
  Object.assign(node, { isOld, pushed: [{ messageId: 'id', receiptHandle: 'r' }] });
  const stop = new AbortController();
  const handle = (message, step) => {
    stop.abort();
    act(step, message);
  };
  await work(client, 'q', handle, { ...options, signal: stop.signal });
  return node;
}

test('outputs go with the delete as they were added, and carry the trace', async (t) => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  const span = { traceId: '7'.repeat(32), spanId: '8'.repeat(16), traceFlags: 1 };
  let kept;

  const node = await workOnce(t, (step, { firstMessageId }) => {
    const output = { messageBody: firstMessageId, messageAttributes: { k: { dataType: 'String', stringValue: 'v' } } };
    context.with(trace.setSpanContext(context.active(), span), () => step.publish('paid', output));
    output.messageAttributes.k.stringValue = 'changed';
    kept = step;
  });

  const [{ traceHeader, ...output }] = node.sent[0].outputs;
  assert.deepEqual(output, {
    topicArn: 'paid',
    messageBody: 'id',
    messageAttributes: { k: { dataType: 'String', stringValue: 'v', stringListValues: [], binaryListValues: [] } },
    messageGroupId: '',
    messageDeduplicationId: '',
  });
  assert.match(traceHeader, /Parent=8{16}/);
  assert.deepEqual(node.deleted, []);
  assert.throws(() => kept.send('q', { messageBody: 'late' }), /has ended/);
});

test('an older node ends the worker', async (t) => {
  await assert.rejects(
    workOnce(t, (step) => step.send('out', { messageBody: 'x' }), { isOld: true }),
    /too old/,
  );
});

async function releaseAfter(t, error, options) {
  const fail = () => {
    throw error;
  };
  return (await workOnce(t, fail, options)).releases[0];
}

test('a rejection carries its reason', async (t) => {
  const { reject, reason } = await releaseAfter(t, new Reject('no such customer'));
  assert.deepEqual([reject, reason], [true, 'no such customer']);
});

test('only the default delay yields to the queue', async (t) => {
  for (const own of [undefined, { retrySeconds: 5 }, { retrySecondsMax: 9 }]) {
    const { defaultDelay, reject } = await releaseAfter(t, new Error(), own);
    assert.deepEqual([defaultDelay, reject], [!own, false]);
  }
});
