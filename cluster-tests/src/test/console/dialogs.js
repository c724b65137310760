// An action does what its dialog said, and does it once. Each check makes its own resources.
import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { act, call, check, fill, follow, open, page, press, row, sees, serve } from './browser.js';

const dialog = page.getByRole('dialog');
const FIFO = { FifoQueue: 'true', ContentBasedDeduplication: 'true' };

const create = (queueName, attributes) => call('Queue/CreateQueue', { queueName, attributes });
const attributesOf = async (queueUrl) =>
  (await call('Queue/GetQueueAttributes', { queueUrl, attributeNames: ['All'] })).attributes;
const bodies = async (queueUrl) => (await call('Queue/BrowseMessages', { queueUrl })).messages.map(({ body }) => body);
const redrivePolicy = async (target, maxReceiveCount) =>
  JSON.stringify({ deadLetterTargetArn: (await attributesOf(target)).QueueArn, maxReceiveCount });
const closed = () => dialog.waitFor({ state: 'hidden' });
const cancel = () => page.keyboard.press('Escape').then(closed);

async function send(queueUrl, ...all) {
  for (const messageBody of all) await call('Queue/SendMessage', { queueUrl, messageBody, messageGroupId: 'g' });
}

async function until(holds) {
  for (const deadline = Date.now() + 60_000; !(await holds()); await setTimeout(100))
    assert.ok(Date.now() < deadline, `never held: ${holds}`);
}

/** The node executes the next call of this method, but the page gets no response. */
const loseResponse = (method) =>
  page.route(`**/${method}`, (route) => route.fetch().then(() => route.abort()), { times: 1 });

/** The next call of this method waits until the returned function is called. */
async function hold(method) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(`**/${method}`, (route) => released.then(() => route.continue()), { times: 1 });
  return release;
}

async function aSkipTakesOnlyTheMessageThatItNamed() {
  const queueUrl = 'skipped.fifo';
  await create(queueUrl, FIFO);
  await send(queueUrl, 'poison', 'good');
  const [{ messageId, receiptHandle }] = (await call('Queue/ReceiveMessage', { queueUrl, maxNumberOfMessages: 1 }))
    .messages;
  await open(`queues/${queueUrl}/message-groups`);
  await press('Skip first');
  await dialog.locator('select').selectOption('is deleted');
  await press('Preview', dialog);
  await sees(messageId);
  await call('Queue/DeleteMessage', { queueUrl, receiptHandle });
  // The successor fails once, so a skip that names no message would take it.
  await call('Queue/ReceiveMessage', { queueUrl, visibilityTimeout: 0 });
  await press('Skip first', dialog);
  await sees('Nothing was skipped');
  assert.deepEqual(await bodies(queueUrl), ['good']);
  await check('refused-skip');
  await cancel();
}

async function aPreviewIsReadAnewAndMustStillHold() {
  const queueUrl = 'shortened';
  await create(queueUrl);
  await open(`queues/${queueUrl}/settings`);
  await press('Change', row('MessageRetentionPeriod'));
  await fill({ value: '60' });
  await send(queueUrl, 'a', 'b');
  await press('Preview', dialog);
  await sees('0 messages will be dropped at once, and 2 more within a minute');
  // A minute passes before the confirmation.
  await page.route(
    '**/BrowseMessages',
    async (route) => {
      const json = await (await route.fetch()).json();
      await route.fulfill({ json: { ...json, atMillis: String(Number(json.atMillis) + 60_000) } });
    },
    { times: 1 },
  );
  await press('Change', dialog);
  await sees('2 messages will be dropped at once');
  assert.equal((await attributesOf(queueUrl)).MessageRetentionPeriod, '345600');
  await check('changed-preview');
  await cancel();

  await press('Purge');
  await sees('2 messages will be deleted');
  await send(queueUrl, 'c');
  await press('Purge', dialog);
  await sees('3 messages will be deleted');
  assert.equal((await bodies(queueUrl)).length, 3);
  // The counts of a busy queue never stand still, and it can be purged all the same.
  await send(queueUrl, 'd');
  await press('Purge', dialog);
  await sees('Purge shortened: done. It held');
  assert.deepEqual(await bodies(queueUrl), []);
}

async function aPressAfterALostResponseStoresNothingTwice() {
  await create('once.fifo', FIFO);
  await create('published');
  await call('Topic/CreateTopic', { name: 'once' });
  await call('Topic/Subscribe', {
    topicArn: 'once',
    protocol: 'sqs',
    endpoint: 'published',
    attributes: { RawMessageDelivery: 'true' },
  });
  await call('Stream/CreateStream', { streamName: 'once', shardCount: 1 });
  for (const [view, button, method, values] of [
    ['topics/once', 'Publish', 'Publish', { body: 'a' }],
    ['streams/once', 'Put', 'PutRecord', { partitionKey: 'k', data: 'a' }],
    ['queues/once.fifo', 'Send', 'SendMessage', { body: 'a', group: 'g' }],
  ]) {
    await open(view);
    await press(button);
    await fill(values);
    await loseResponse(method);
    await press(button, dialog);
    await sees('No answer');
    await press(button, dialog);
    await closed();
  }
  assert.deepEqual(await bodies('once.fifo'), ['a']);
  await call('Topic/Publish', { topicArn: 'once', message: 'last' });
  await until(async () => (await bodies('published')).includes('last'));
  assert.deepEqual(await bodies('published'), ['a', 'last']);
  const { shardIterator } = await call('Stream/GetShardIterator', {
    streamName: 'once',
    shardId: 'shardId-000000000000',
    shardIteratorType: 'TRIM_HORIZON',
  });
  assert.equal((await call('Stream/GetRecords', { shardIterator })).records.length, 1);

  await press('Send');
  await fill({ body: 'b', group: 'g' });
  await loseResponse('SendMessage');
  await press('Send', dialog);
  await sees('may or may not have happened');
  await check('lost-response');
  await page.evaluate(() => (Date.now = () => new Date().getTime() + 120_000));
  await press('Send', dialog);
  await sees('too late to repeat');
  assert.deepEqual(await bodies('once.fifo'), ['a', 'b']);
  await page.reload();
}

async function anUndoTakesDelayedMessagesAndCountsThem() {
  const [queueUrl, dead] = ['delayed.fifo', 'delayed-dead.fifo'];
  await create(dead, FIFO);
  await create(queueUrl, { ...FIFO, RedrivePolicy: await redrivePolicy(dead, 1) });
  await send(queueUrl, 'a', 'b');
  const receive = (request) =>
    call('Queue/ReceiveMessage', { queueUrl, maxNumberOfMessages: 10, visibilityTimeout: 0, ...request });
  await until(() => receive().then(async () => (await bodies(dead)).length === 2));
  const setDelay = (DelaySeconds) => call('Queue/SetQueueAttributes', { queueUrl, attributes: { DelaySeconds } });
  async function undo(result) {
    await press('Undo');
    await sees('Up to 2 messages');
    await press('Undo', dialog);
    await sees(result);
  }

  await setDelay('900');
  await open(`queues/${dead}/dead-letters`);
  await act('Redrive', { values: {}, effect: '2 messages will go back' });
  await undo('2 of 2 messages returned');
  assert.deepEqual(await bodies(dead), ['a', 'b']);
  await cancel();

  await setDelay('0');
  await act('Redrive', { values: {}, effect: '2 messages will go back' });
  await row(/2\s*Undo/)
    .nth(1)
    .waitFor();
  await receive({ maxNumberOfMessages: 1, visibilityTimeout: 900 });
  await undo('1 of 2 messages returned. The other 1 had been received');
  await check('undo');
  await cancel();
}

async function aTrialOfAFilterUsesTheStoredScope() {
  await create('scoped');
  await call('Topic/CreateTopic', { name: 'scoped' });
  await call('Topic/Subscribe', {
    topicArn: 'scoped',
    protocol: 'sqs',
    endpoint: 'scoped',
    attributes: { FilterPolicyScope: 'MessageBody', RawMessageDelivery: 'true' },
  });
  await open('topics/scoped');
  await follow('scoped');
  await sees('All subscriptions');
  await press('Try a message');
  await fill({ body: 'hello', attributes: 'kind=order', filter: '{"kind": ["order"]}' });
  await press('Try a message', dialog);
  await sees('Set FilterPolicyScope to MessageAttributes');
  await fill({ body: '{"kind": "order"}' });
  await press('Try a message', dialog);
  await sees('passes the filter');
  await cancel();

  await act('Change', { within: row(/^FilterPolicy(?!Scope)/), values: { value: '{"kind": ["order"]}' } });
  const messageAttributes = { kind: { dataType: 'String', stringValue: 'order' } };
  for (const message of ['hello', '{"kind": "order"}'])
    await call('Topic/Publish', { topicArn: 'scoped', message, messageAttributes });
  await until(async () => (await bodies('scoped')).length > 0);
  assert.deepEqual(await bodies('scoped'), ['{"kind": "order"}']);
}

async function aResetCountsWhatIsReadAgain() {
  const streamName = 'rewound';
  await create(streamName);
  await call('Stream/CreateStream', { streamName, shardCount: 1 });
  const port = await serve(async (request, response) => {
    // It never finishes the third record.
    if (!(await text(request)).includes('unfinished')) response.end();
  });
  for (const pipe of [
    { pipeName: 'queued', queueName: streamName },
    { pipeName: 'busy', handler: { urls: [`http://127.0.0.1:${port}/`] } },
  ])
    await call('ConsumerGroup/CreatePipe', { streamName, pipe, startingPosition: { type: 'TRIM_HORIZON' } });
  const caughtUp = (groupName) =>
    until(
      async () =>
        (await call('ConsumerGroup/DescribeConsumerGroup', { streamName, groupName })).shards[0]?.lagRecords === '0',
    );
  const put = (partitionKey) => call('Stream/PutRecord', { streamName, partitionKey, data: btoa(partitionKey) });
  await put('a');
  await put('b');
  await caughtUp('pipe:busy');
  await put('unfinished');
  await caughtUp('pipe:queued');

  await open(`streams/${streamName}/consumers`);
  for (const [group, counts] of [
    ['pipe:queued', '3 records will be read again, and 0 skipped.'],
    ['pipe:busy', '2 to 3 records will be read again, and 0 skipped.'],
  ]) {
    await press('Reset', page.locator('section', { hasText: group }));
    await dialog.locator('select').selectOption('the oldest record');
    await press('Preview', dialog);
    await sees(counts);
    await press('Reset', dialog);
    await sees(`It is reset. ${counts}`);
    if (group === 'pipe:busy') await check('reset');
    await cancel();
  }
  await call('ConsumerGroup/DeletePipe', { streamName, pipeName: 'busy' });
  await until(async () => (await bodies(streamName)).length === 6);
}

async function aDoublePressCreatesOneKey() {
  await open('keys');
  await press('Create');
  await fill({ name: 'pressed-twice' });
  await dialog.locator('form').evaluate((form) => [form.requestSubmit(), form.requestSubmit()]);
  await sees('Copy the secret now');
  const shown = await dialog.innerText();
  await page.keyboard.press('Enter');
  await check('new-key');
  assert.equal(await dialog.innerText(), shown);
  const { keys } = await call('Admin/ListAccessKeys', {});
  assert.equal(keys.filter(({ name }) => name === 'pressed-twice').length, 1);
  await cancel();
}

async function aFormBeginsWithThePresentValues() {
  const queueUrl = 'retried';
  await create('retried-dead');
  await create('retried-other');
  await create(queueUrl, { RedrivePolicy: await redrivePolicy('retried-dead', 3) });
  const button = 'Set dead-letter queue';
  await open(`queues/${queueUrl}/settings`);
  await act(button, { values: { target: 'retried-other' } });
  assert.equal((await attributesOf(queueUrl)).RedrivePolicy, await redrivePolicy('retried-other', 3));

  await press(button);
  await fill({ target: queueUrl });
  await press(button, dialog);
  await sees('cannot be its own dead-letter queue');
  await fill({ target: 'retried-dead' });
  await call('Queue/SetQueueAttributes', {
    queueUrl,
    attributes: { RedrivePolicy: await redrivePolicy('retried-other', 7) },
  });
  await press(button, dialog);
  await sees('somebody has changed this');
  await check('changed-form');
  await press(button, dialog);
  await closed();
  assert.equal((await attributesOf(queueUrl)).RedrivePolicy, await redrivePolicy('retried-dead', 7));
}

async function aDialogEndsWithItsPageAndCancelsOnlyWhatItCan() {
  const queueUrl = 'left';
  await create(queueUrl);
  await send(queueUrl, 'a');
  await open('keys');
  await open(`queues/${queueUrl}`);
  await press('Purge');
  await sees('will be deleted');
  await page.goBack();
  await closed();

  await open(`queues/${queueUrl}`);
  await press('Delete');
  await sees('1 message will be deleted');
  const release = await hold('DeleteQueue');
  await press('Delete', dialog);
  await dialog.getByRole('button', { name: 'Cancel', disabled: true }).waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  assert.ok(await dialog.isVisible());
  await page.goBack();
  await closed();
  release();
  await sees('Delete left with its schedules and pipes: done. It held 1 message');
  await check('result-on-another-page');
  assert.match(page.url(), /#\/keys$/);
  await press('Dismiss');
}

export const DIALOG_CHECKS = [
  aSkipTakesOnlyTheMessageThatItNamed,
  aPreviewIsReadAnewAndMustStillHold,
  aPressAfterALostResponseStoresNothingTwice,
  anUndoTakesDelayedMessagesAndCountsThem,
  aTrialOfAFilterUsesTheStoredScope,
  aResetCountsWhatIsReadAgain,
  aDoublePressCreatesOneKey,
  aFormBeginsWithThePresentValues,
  aDialogEndsWithItsPageAndCancelsOnlyWhatItCan,
];
