// A service of ClientHostsTest, which runs as a bundle: service PORT QUEUE. It answers a POST once its body is stored,
// and moves the messages on to QUEUE-done, each under its own idempotency key.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { Client, Sender, work } from 'sluice-client';

const [port, queue] = process.argv.slice(2);
const client = new Client();
const [sender, done] = [new Sender(client, queue), new Sender(client, `${queue}-done`)];
const store = async (to, entry) => (await to.add(entry)).stored;
const stop = new AbortController();
process.on('SIGTERM', () => stop.abort());

const server = createServer(async (request, response) => {
  await store(sender, { messageBody: await text(request) }).catch(() => (response.statusCode = 503));
  response.end();
}).listen(port, '127.0.0.1');

const moveOn = ({ body, messageId }) => store(done, { messageBody: body, idempotencyKey: messageId });
work(client, queue, moveOn, { concurrency: 8, signal: stop.signal }).then(() => server.close(() => client.close()));
