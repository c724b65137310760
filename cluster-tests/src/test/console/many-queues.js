// The list of 10,000 queues takes one call; prints how long it takes to appear: many-queues.js ENDPOINT
import assert from 'node:assert/strict';
import { call, finish, follow, open, page, sees } from './browser.js';

const names = Array(10_000).keys();
await Promise.all(
  Array.from({ length: 64 }, async () => {
    for (const n of names) await call('Queue/CreateQueue', { queueName: `many-${n}` });
  }),
);

for (let turn = 0; turn < 4; turn++) {
  await open('keys');
  await page.waitForTimeout(5500); // until the node has dropped its last list
  const calls = [];
  page.on('request', (request) => /Overview|Queue/.test(request.url()) && calls.push(request));
  await page.evaluate(() => addEventListener('hashchange', () => performance.mark('asked'), { once: true }));
  await follow('Queues');
  const millis = await page.waitForFunction(
    () => document.querySelectorAll('tr').length > 100 && performance.measure('list', 'asked').duration,
  );
  assert.equal(calls.length, 1);
  await sees(/1 to 100 of 10,0\d\d/);
  console.log(`the list appeared after ${Math.round(await millis.jsonValue())} ms`);
}
await finish();
