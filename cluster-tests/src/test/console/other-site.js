// A page of another site, against a node in development mode: other-site.js ENDPOINT
import assert from 'node:assert/strict';
import { call, endpoint, finish, open, page, sees, serve } from './browser.js';

await call('Queue/CreateQueue', { queueName: 'private' });
const rebound = endpoint.replace('127.0.0.1', 'rebound.test');
await page.goto(`http://other.test:${await serve((_request, response) => response.end('another site'))}`);
await page.evaluate(
  async (nodes) => {
    for (const node of nodes) {
      const [json, query] = [`${node}/sluice.api.v1.QueueService/DeleteQueue`, 'Action=DeleteQueue&QueueUrl=private'];
      const post = { method: 'POST', body: '{"queueUrl": "private"}', headers: { 'content-type': 'application/json' } };
      await Promise.allSettled([
        fetch(json, post),
        fetch(json, { ...post, mode: 'no-cors' }),
        fetch(node, { method: 'POST', mode: 'no-cors', body: new URLSearchParams(query) }),
        Object.assign(new Image(), { src: `${node}/?${query}` }).decode(),
      ]);
    }
  },
  [endpoint, rebound],
);

// The site's own name now leads to the node.
await page.goto(rebound);
await sees('open the console by localhost');
for (const path of ['/?Action=ListQueues', '/metrics']) {
  assert.equal(await page.evaluate(async (url) => (await fetch(url)).status, path), 403);
  assert.equal((await fetch(endpoint + path)).status, 200);
}
assert.match(await (await fetch(endpoint)).text(), /UnknownOperationException/);

await open('queues');
await sees('private');
await finish();
