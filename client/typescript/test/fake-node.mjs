// A node in the test's process, which stores what it is sent unless it is told to misbehave.
import { Metadata, Server, ServerCredentials, status } from '@grpc/grpc-js';
import { api } from '../dist/contracts.js';
import { Client } from '../dist/index.js';

function refusal(code, name) {
  const metadata = new Metadata();
  metadata.set('sluice-error-code', name);
  return { code, details: 'refused', metadata };
}

export async function startFake(test, settings, transport = ServerCredentials.createInsecure()) {
  const node = { stored: [], calls: [], pushed: [], releases: [], deleted: [], sent: [], refuses: () => undefined };
  const server = new Server();
  server.addService(api.QueueService.service, {
    sendMessageBatch(call, answer) {
      const { entries, requestId } = call.request;
      node.calls.push({ requestId, size: entries.length, peer: call.getPeer(), headers: call.metadata.getMap() });
      if (node.refuses(call.getPeer())) return answer(refusal(status.UNAVAILABLE, node.refuses(call.getPeer())));
      if (entries.some(({ messageBody }) => messageBody === 'invalid')) {
        return answer(refusal(status.INVALID_ARGUMENT, 'InvalidParameterValue'));
      }
      node.stored.push(...entries);
      answer(null, { successful: entries.map(({ id }) => ({ id })) });
    },
    // Pushes the messages of the test whatever its credit is, and confirms every request.
    consume(call) {
      call.write({ started: {} });
      call.write({ messages: { messages: node.pushed } });
      call.on('end', () => call.end());
      call.on('data', ({ acknowledge, release, extend, deleteAndSend }) => {
        if (deleteAndSend && node.isOld) {
          const details = 'A step of the stream has no content.';
          return call.emit('error', { ...refusal(status.INVALID_ARGUMENT, 'InvalidParameterValue'), details });
        }
        node.sent.push(...(deleteAndSend?.entries ?? []));
        node.deleted.push(...(acknowledge?.receiptHandles ?? []));
        if (release) node.releases.push(release);
        call.write({ outcome: { tag: (acknowledge ?? release ?? extend ?? deleteAndSend)?.tag } });
      });
    },
  });
  const port = await new Promise((bound) => server.bindAsync('127.0.0.1:0', transport, (error, port) => bound(port)));
  const client = new Client({ ...settings, endpoints: [`127.0.0.1:${port}`] });
  test.after(async () => {
    await client.close().catch(() => {}); // a test that expects this has checked it
    server.forceShutdown();
  });
  return { node, client };
}
