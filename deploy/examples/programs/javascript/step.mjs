// Turns each charge into one event and one receipt, also if it is killed. Ends at SIGINT or SIGTERM.
import { Client, Reject, work } from 'sluice-client';

/**
 * @param {import('sluice-client').api.Message} message
 * @param {import('sluice-client').HandlerContext} step
 */
function book({ body }, step) {
  if (!/^\d+$/.test(body)) throw new Reject(`not an amount: ${body}`); // a dead letter at once
  step.publish('booked', { messageBody: body }); // sent if, and only if, this delivery deletes the message
  step.send('receipts', { messageBody: `received ${body} cents` });
}

const stopping = new AbortController();
for (const name of ['SIGINT', 'SIGTERM']) process.once(name, () => stopping.abort());

const client = new Client();
await work(client, 'charges', book, { concurrency: 4, signal: stopping.signal });
await client.close();
