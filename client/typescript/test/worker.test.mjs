import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { context, propagation, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { Handling } from '../dist/handling.js';
import { Sender, work } from '../dist/index.js';
import { startFake } from './fake-node.mjs';

const messages = (group, ...bodies) =>
  bodies.map((body) => ({ body, receiptHandle: body, attributes: { MessageGroupId: group, SequenceNumber: group } }));

test('handlers that throw anything or hang fail only their own message', async (t) => {
  const { node, client } = await startFake(t);
  node.pushed = messages('', 'odd', 'hang', 'last');
  const stop = new AbortController();
  const handle = ({ body }) => {
    if (body === 'odd') throw Object.create(null);
    return body === 'hang' ? new Promise(() => {}) : stop.abort();
  };

  await work(client, 'q', handle, { timeoutMs: 500, signal: stop.signal });

  assert.deepEqual(
    node.releases.flatMap(({ receiptHandles }) => receiptHandles),
    ['odd', 'hang'],
  );
  assert.deepEqual(node.deleted, ['last']);
});

test('a generator is refused, and its message returns unseen', async (t) => {
  const { node, client } = await startFake(t);
  node.pushed = messages('', 'm');
  async function* handle() {}
  await assert.rejects(work(client, 'q', handle), /does not yield/);
  await assert.rejects(
    work(client, 'q', () => handle()),
    /does not yield/,
  );
  assert.deepEqual([node.deleted, node.releases.map(({ unseen }) => unseen)], [[], [true]]);
});

test('a retry delay that a node would count as none is refused', async (t) => {
  const { client } = await startFake(t);
  await assert.rejects(
    work(client, 'q', () => {}, { retrySeconds: 0.5 }),
    /must be 0, or 1 or more/,
  );
});

test("a handler has its sender's trace, and learns of a stop", async (t) => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  const { node, client } = await startFake(t);
  const span = { traceId: '7'.repeat(32), spanId: '8'.repeat(16), traceFlags: 1 };
  const add = () => new Sender(client, 'q').add({ messageBody: 'm' });
  await (
    await context.with(trace.setSpanContext(context.active(), span), add)
  ).stored;
  node.pushed = [{ attributes: { AWSTraceHeader: node.stored[0].messageSystemAttributes.AWSTraceHeader.stringValue } }];
  const stop = new AbortController();
  let seen;

  async function handle(_, { signal }) {
    stop.abort();
    await once(signal, 'abort');
    seen = [trace.getSpanContext(context.active()).traceId, signal.reason.code];
  }
  await work(client, 'q', handle, { drainMs: 0, signal: stop.signal });

  assert.deepEqual(seen, [span.traceId, 'Stopped']);
});

/** The rules of a worker, with a clock that the test passes in. */
function rules() {
  const started = [];
  const limits = { concurrency: 2, batch: 10, leaseSeconds: 30, retrySeconds: 2, retrySecondsMax: 9 };
  const handling = new Handling({ ...limits, timeoutMs: Infinity, drainMs: 0 }, (delivery) => started.push(delivery));
  const push = (all) => {
    all.forEach((message) => handling.receive(message, 0));
    while (handling.dispatch(0));
  };
  const releases = () =>
    [...handling.settlements.takeRequests()].map(
      ({ release }) => `${release.receiptHandles} ${release.unseen ? 'unseen' : release.visibilityTimeout}`,
    );
  return { handling, started, push, releases };
}

test('the followers of a failed message return unseen, also if they arrive late', () => {
  const { handling, started, push, releases } = rules();
  push(messages('g', 'a', 'b'));
  handling.finish(started[0], 'failed');
  push(messages('g', 'c'));
  assert.deepEqual(releases(), ['b,c unseen', 'a 2']);
});

test('the retry delay doubles up to its maximum', () => {
  const { handling, started, push, releases } = rules();
  for (const ApproximateReceiveCount of ['2', '3', '1000']) {
    push([{ receiptHandle: 'a', attributes: { ApproximateReceiveCount } }]);
    handling.finish(started.at(-1), 'failed');
  }
  assert.deepEqual(releases(), ['a 4', 'a 8', 'a 9']);
});

test('a message that waits for long goes to other workers', () => {
  const { handling, push, releases } = rules();
  push(messages('', 'a', 'b', 'c'));
  handling.tick(3_000);
  assert.deepEqual(releases(), ['c unseen']);
});

test('an unanswered extension is repeated on the next stream', () => {
  const { handling, push } = rules();
  const extensions = () => [...handling.settlements.takeRequests()].map(({ extend }) => extend.receiptHandles);
  push(messages('', 'a'));
  handling.tick(11_000);
  assert.deepEqual(extensions(), [['a']]);
  handling.streamEnded();
  handling.tick(12_000);
  assert.deepEqual(extensions(), [['a']]);
});

test('a lost lease aborts its handler, and is never released', () => {
  const { handling, started, push, releases } = rules();
  push(messages('', 'a'));
  handling.tick(30_000);
  handling.finish(started[0], 'aborted');
  assert.equal(started[0].controller.signal.reason.code, 'LeaseLost');
  assert.deepEqual(releases(), []);
});

test('a handler that returns after its lease was lost deletes nothing', () => {
  const { handling, started, push } = rules();
  push(messages('', 'a'));
  handling.tick(30_000);
  handling.finish(started[0]);
  assert.deepEqual([...handling.settlements.takeRequests()], []);
});

test('a handler that returns after a stop aborted it has not succeeded', () => {
  const { handling, started, push, releases } = rules();
  push(messages('g', 'a', 'b'));
  handling.stop(0);
  handling.tick(1);
  handling.finish(started[0]);
  assert.deepEqual(releases(), ['b unseen', 'a 2']);
});

test('an idle handler gets credit while messages wait behind their message group', () => {
  const { handling, push } = rules();
  push(messages('g', 'a', 'b'));
  assert.equal(handling.wanted(0), 1);
});
