// Whole tasks in the console, on three nodes with access keys: tasks.js ENDPOINT
// Prints "kill N" and "start N" for the test that owns the nodes.
import assert from 'node:assert/strict';
import {
  act,
  call,
  check,
  endpoint,
  fill,
  finish,
  follow,
  key,
  open,
  page,
  press,
  row,
  sees,
  signIn,
} from './browser.js';
import { DIALOG_CHECKS } from './dialogs.js';
import { createShop, hook, trade } from './shop.js';

const MARKUP = '<img src=x onerror=alert(1)><script>alert(2)</script>';

async function findAndRedriveAPoisonMessage() {
  // The list of the busiest can be drawn first, and its link leads to another tab.
  await row('Dead letters').getByRole('link', { name: 'orders-dead' }).waitFor();
  await follow('orders-dead');
  await follow('payment # timed out');
  await row(/4107/).waitFor();
  assert.equal(await row(/XXX/).count(), 0);
  await follow('Dead letters');
  await sees('# stands for');
  await check('dead-letters');
  await follow('unknown currency');
  await follow('XXX');
  await sees('worker-2');
  await page.reload();
  await sees('"currency": "XXX"');
  await page.getByRole('columnheader', { name: 'Event' }).waitFor();
  await check('message');
  await act('Redrive', { effect: '1 message goes back to orders' });
  const { messages } = await call('Queue/ReceiveMessage', {
    queueUrl: 'orders',
    waitTimeSeconds: 20,
    visibilityTimeout: 900,
  });
  assert.match(messages[0].body, /XXX/);

  await sees('completed');
  await act('Redrive', { within: row('payment # timed out'), values: {}, effect: '7 messages will go back' });
  await sees('holds no dead letters');
  await act('Undo', { within: row(/7\s*Undo/), effect: 'Up to 7 messages', result: 'of 7 messages returned' });
  await row(/7\s*Redrive/).waitFor();
}

async function moveAndDeleteWhatASearchFinds() {
  const queueUrl = 'mixed';
  const dialog = page.getByRole('dialog');
  const send = (messageBody) => call('Queue/SendMessage', { queueUrl, messageBody });
  const browse = async (name) => (await call('Queue/BrowseMessages', { queueUrl: name })).messages;
  const bodies = async (name) => (await browse(name)).map(({ body }) => body).toSorted();
  const search = async (expression) => {
    await open(`queues/mixed/messages?mode=cel&search=${encodeURIComponent(expression)}`);
    await page.getByRole('button', { name: 'Delete found' }).waitFor();
  };
  for (const queueName of [queueUrl, 'aside']) await call('Queue/CreateQueue', { queueName });
  for (const body of ['{"customer":3}', '{"customer":3}', 'no JSON']) await send(body);
  const { messageId } = await send('{"customer":4}');

  await search('json.customer == 4');
  await act('Move found', { values: { target: 'aside' }, effect: '1 message will move', result: '1 message moved' });
  await open('queues/aside/messages');
  await follow('customer');
  await sees(`First id${messageId}`);
  await open('queues/mixed/messages');
  await act('Undo', { within: row('moved to aside'), effect: 'Up to 1 message', result: '1 of 1 message returned' });

  // A message arrives after the preview, and the first response is lost.
  await search('json.customer == 3');
  await press('Delete found');
  await sees(/2 messages will be deleted.*fails on 1 message/);
  await check('delete-found');
  await send('{"customer":3,"late":true}');
  await page.route('**/DiscardMessages', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await press('Delete found', dialog);
  await sees('may or may not have happened');
  await press('Delete found', dialog);
  await sees('2 messages deleted');
  await press('Close', dialog);
  await row(/completed.*json.customer == 3.*deleted/).waitFor();
  assert.equal(await row('deleted').count(), 1);
  assert.equal(await row('deleted').getByRole('button').count(), 0);
  assert.deepEqual(await bodies(queueUrl), ['no JSON', '{"customer":3,"late":true}', '{"customer":4}']);
  await check('tasks');

  await follow('Settings');
  await act('Change', { within: row('RetryPolicy'), values: { value: '{"minSeconds": 5, "maxSeconds": 900}' } });
  await row(/RetryPolicy.*"minSeconds":5,/).waitFor();
  for (const name of [queueUrl, 'aside']) await call('Queue/DeleteQueue', { queueUrl: name });
}

async function findWhySubscriptionsAreSilent() {
  await open('topics/events');
  await row(/waerhouse.*failing/).waitFor();
  await row(/ops@example.test.*confirmation link/).waitFor();
  await row(/crm.*status 404/).waitFor();
  await check('topic');
  await follow('invoices');
  await sees('All subscriptions');
  await press('Try a message');
  await fill({ body: '{"kind": "order"}' });
  await press('Try a message', page.getByRole('dialog'));
  await sees('Set FilterPolicyScope to MessageBody');
  await check('filter');
  await page.keyboard.press('Escape');
  await act('Change', { within: row('FilterPolicyScope'), values: { value: 'MessageBody' } });
  assert.equal((await call('Queue/ReceiveMessage', { queueUrl: 'invoices', waitTimeSeconds: 20 })).messages.length, 1);

  await follow('All subscriptions');
  await follow('/crm');
  await sees('<b>no such route</b>');
  await check('subscription');
  hook.status = 200;
  await sees('delivered 200'); // so the count of failures has stopped
  await act('Redeliver', { effect: 'will be sent again' });
  await sees('queued for another attempt');
}

async function splitAHotShardAndResetAGroup() {
  await open('streams/clicks');
  await act('Split', { within: row(/shard 0 hot/), effect: 'Two new shards' });
  await sees('closed · 25 %');
  await row(/shard 5.*user-/).waitFor();
  await sees('Open shards5');
  await check('shards');
  await follow('Consumers');
  await act('Reset', {
    within: page.locator('section', { hasText: 'analytics' }),
    values: { at: '2020-01-01T00:00' },
    effect: '1 record will be read again, and 0 skipped',
    result: 'It is reset. 1 record',
  });
  await check('consumers');
}

/** The deletion is refused until the user chooses to force it. */
async function deleteByForce(effect, refusal, forcedEffect) {
  const dialog = page.getByRole('dialog');
  await press('Delete');
  await press('Preview', dialog);
  await sees(effect);
  await press('Delete', dialog);
  await sees(refusal);
  await dialog.locator('select').selectOption('delete it anyway');
  await press('Preview', dialog);
  await sees(forcedEffect);
  await press('Delete', dialog);
  await dialog.waitFor({ state: 'hidden' });
}

async function createChangeAndDeleteEachKind() {
  await open('queues');
  await act('Create', { values: { name: 'payments.fifo' } });
  await act('Send', { values: { body: MARKUP, attributes: `note=${MARKUP}`, group: '<i>customer</i>' } });
  await call('Queue/SendMessage', {
    queueUrl: 'payments.fifo',
    messageBody: 'the end'.padStart(1 << 20, 'x'),
    messageGroupId: 'g',
    messageDeduplicationId: 'd',
  });
  await follow('Message groups');
  await act('Park', { within: row('<i>customer</i>'), effect: 'Its messages will wait' });
  await check('message-groups');
  await follow('<i>customer</i>');
  await follow(MARKUP);
  await row(`noteString${MARKUP}`).waitFor();
  assert.equal(await page.locator('main :is(img, script, i)').count(), 0);
  await open('queues/payments.fifo/messages?search=the+end');
  await follow('xxx');
  assert.equal((await page.locator('pre', { hasText: 'the end' }).textContent()).length, 1 << 20);
  await follow('Settings');
  await act('Change', { within: row('ContentBased'), values: { value: 'true' } });
  await check('settings');
  await follow('Schedules');
  await act('Schedule', { values: { scheduleId: 'leap-day', cron: '0 9 29 2 *', body: 'report', group: 'g' } });
  await sees('leap-day');
  await check('schedules');
  await follow('Pipes');
  await act('Add handler', { values: { pipeName: 'work', url: 'http://127.0.0.1:1/jobs' } });
  await row(/work.*failing.*unreachable/).waitFor();
  await act('Pause pipe', { effect: 'Running calls end' });
  await row(/work.*paused/).waitFor();
  await check('pipes');
  await act('Delete', { effect: '2 messages will be deleted' });

  await follow('Firehose');
  await row(/archive.*direct puts.*unmounted.*failing.*cannot write/).waitFor();
  await act('Pause', { effect: 'Records wait' });
  await row(/archive.*paused/).waitFor();
  await check('firehose');
  await deleteByForce('will first deliver', 'has not delivered 1 records yet', 'will be given up');

  await follow('Topics');
  await act('Create', { values: { name: 'brief' } });
  await act('Publish', { values: { body: 'hello' } });
  await act('Subscribe', { values: { endpoint: 'shipping' } });
  await act('Delete', { effect: '1 subscription' });

  await follow('Streams');
  await act('Create', { values: { name: 'brief', shards: '1' } });
  await act('Put', { values: { partitionKey: MARKUP, data: 'Grüße' } });
  await call('Stream/PutRecord', { streamName: 'brief', partitionKey: 'k', data: 'AP8=' });
  await follow('Records');
  await sees('(binary) 00 ff');
  await row(`Grüße${MARKUP}`).waitFor();
  await follow('Settings');
  await act('Change', { within: row('Retention'), values: { value: '48' }, effect: 'No record will be deleted' });
  const { streamDescriptionSummary } = await call('Stream/DescribeStreamSummary', { streamName: 'brief' });
  await call('Stream/RegisterStreamConsumer', { streamArn: streamDescriptionSummary.streamArn, consumerName: 'app' });
  await deleteByForce('2 records will be deleted', 'EnforceConsumerDeletion', 'will be given up');
}

async function findWhatFillsTheDisksAndLimitIt() {
  await call('Queue/CreateQueue', { queueName: 'forgotten' });
  await call('Queue/SendMessage', { queueUrl: 'forgotten', messageBody: 'x'.repeat(1 << 20) });
  const { account } = await call('Identity/GetCallerIdentity', {});
  await call('Account/SetQuota', {
    account,
    quota: { bytes: String(200 * 2 ** 30), longPolls: '5000', shards: '900' },
  });

  // The nodes' own disks cannot be filled here.
  await page.route('**/ListNodes', async (route) => {
    const json = await (await route.fetch()).json();
    Object.assign(json.nodes[1], { diskFreeBytes: String(700 << 20) });
    await route.fulfill({ json });
  });
  await open('cluster');
  await sees('The disk of n2 has only 700 MiB free');
  await follow('See what fills the disks');
  await page.unrouteAll({ behavior: 'wait' });
  await row(new RegExp(`${account}.*0 % of 200 GiB.* of 900.*5,000 long polls`)).waitFor();
  await follow(account);
  await sees(`Largest resources of ${account}`);
  await row(/forgotten.*queue.*1 MiB/).waitFor();
  await follow('forgotten');
  await follow('Settings');
  await act('Change', { within: row('MaximumBytes'), values: { value: String(4 << 20) } });
  await sees('Of 4 MiB25 %');
  await act('Change', { within: row(/MaximumMessages/), values: { value: '1' } });
  await sees('The queue is full');
  await check('full-queue');
  await follow('Home');
  await row(/Full.*forgotten.*limit of 1 message/).waitFor();
  await open('queues?order=bytes');
  await row(/forgotten full.*1 MiB.*100 % of 1 message/).waitFor();
  await check('largest-queues');
  await follow('Storage');
  await row(/forgotten.*100 % of 1 message/).waitFor();
  await check('storage');
  await call('Queue/DeleteQueue', { queueUrl: 'forgotten' });
  await call('Account/SetQuota', { account, quota: {} });
}

async function relocateAQueue() {
  await call('Queue/CreateQueue', { queueName: 'crowded' });
  await open('queues/crowded');
  await sees(/^\d+ \(shared\)$/);
  await act('Relocate', { values: {}, effect: 'copied to a tablet of its own' });
  await sees(/^\d+ \(dedicated\)$/);
  await act('Relocate', { values: {}, effect: 'copied to the shared tablet with the fewest resources' });
  await sees(/^\d+ \(shared\)$/);

  // A small queue relocates too quickly to be watched.
  await page.route('**/DescribePlacement', async (route) => {
    const json = await (await route.fetch()).json();
    const state = 'RELOCATION_STATE_RUNNING';
    Object.assign(json.relocation, { state, detail: 'copying', copiedBytes: '1048576', totalBytes: '4194304' });
    await route.fulfill({ json });
  });
  await sees('1 MiB of 4 MiB');
  await check('relocating-queue');
  await act('Cancel relocation', { effect: 'will stay on its tablet' });
  await sees('it had ended already');
  await open('cluster');
  await row(/crowded.*1 MiB of 4 MiB.*copying/).waitFor();
  await check('relocation');
  await page.unrouteAll({ behavior: 'wait' });
  await call('Queue/DeleteQueue', { queueUrl: 'crowded' });
}

async function lookAtTheOtherPages() {
  const expected = {
    '': 'Deliveries fail',
    queues: '1 to 5 of 5',
    'queues/checkouts': 'delivering',
    'queues/orders-dead/messages': '4107',
    'streams/clicks/records': 'user-',
    map: 'leads to queue orders-dead',
    inbox: 'You have chosen to subscribe',
    keys: key.id,
  };
  for (const [view, text] of Object.entries(expected)) {
    await open(view);
    await sees(text);
    await check(view.replaceAll('/', '-') || 'home');
  }
}

async function watchNodesDieAndReturn() {
  await open('cluster');
  await sees('Healthy: 3 of 3');
  console.log('kill 3');
  await sees('n3 is down');
  await check('cluster');
  console.log('start 3');
  await sees('Healthy: 3 of 3');

  console.log('kill 1');
  await sees('Not connected');
  assert.equal(await page.getByRole('table').count(), 0);
  console.log('start 1');
  await sees('Healthy: 3 of 3');
}

async function aKeySeesOnlyWhatItMay() {
  const narrow = { id: 'narrow', secret: 'narrow' };
  await call('Admin/CreateAccessKey', {
    name: 'narrow',
    keyId: narrow.id,
    secret: narrow.secret,
    actions: ['sqs:List*', 'sqs:Get*'],
    resources: ['*:orders*'],
  });
  const Policy = JSON.stringify({
    Statement: [{ Effect: 'Deny', Principal: '*', Action: 'sqs:GetQueueAttributes', Resource: '*' }],
  });
  await call('Queue/SetQueueAttributes', { queueUrl: 'orders-dead', attributes: { Policy } });
  await open('cluster');
  await press('Sign out');
  await signIn(narrow);
  await sees('not authorized to perform: sluice:');
  await follow('Queues');
  await sees('1 to 1 of 1');
  await open('queues/orders');
  await sees(/^\d+ \(shared\)$/);
  await open('queues/orders/messages');
  await sees('not authorized to perform: sqs:');
  assert.ok((await call('Overview/GetHistory', { kind: 'stream' }, narrow)).inPerSecond.every((rate) => rate === 0));
  await assert.rejects(call('Overview/GetHistory', { kind: 'queue' }, { ...narrow, secret: 'wrong' }), /401/);
  await assert.rejects(call('Queue/ListQueues', { unknown: Array(30_000).fill(0) }), /400.*Token count/);
  await assert.rejects(
    call('Topic/Publish', { topicArn: 'arn:aws:sns:eu-west-1:000000000000:t', message: 'm' }),
    /edge.region is us-east-1/,
  );
}

page.on('request', (request) => assert.ok(request.url().startsWith(endpoint), request.url()));
await open('queues');
await signIn(key);
await sees('sluice queue create');
await createShop();
let trading = true;
const traded = trade(() => trading);
await follow('Home');
await findAndRedriveAPoisonMessage();
await moveAndDeleteWhatASearchFinds();
await findWhySubscriptionsAreSilent();
await splitAHotShardAndResetAGroup();
await createChangeAndDeleteEachKind();
await relocateAQueue();
await findWhatFillsTheDisksAndLimitIt();
await page.getByText(': done').waitFor({ state: 'hidden' });
await lookAtTheOtherPages();
trading = false;
await traded;
for (const one of DIALOG_CHECKS) await one();
await aKeySeesOnlyWhatItMay();
await press('Sign out');
await signIn(key);
await watchNodesDieAndReturn();
await finish();
