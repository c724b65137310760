import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ServerCredentials } from '@grpc/grpc-js';
import { headersOf, transportOf } from '../dist/settings.js';
import { startFake } from './fake-node.mjs';

test('the authority system asks for TLS, and names no file', () => {
  assert.ok(transportOf({ tls: { ca: 'system' } })()._isSecure());
});

test('a file is read by its byte-order mark', (test) => {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'sluice-'));
  test.after(() => folder.remove());
  const tokenFile = join(folder.path, 'token');
  const saved = (encoding) => Buffer.from('\ufeffa.b.c\r\n', encoding);
  for (const content of [saved('utf8'), saved('utf16le'), saved('utf16le').swap16()]) {
    writeFileSync(tokenFile, content);
    assert.deepEqual(headersOf({ tokenFile })().get('authorization'), ['Bearer a.b.c']);
  }
  writeFileSync(tokenFile, 'a.b.\xfcc', 'latin1');
  assert.throws(() => headersOf({ tokenFile }), /token does not hold a JWT/);
});

async function sendToNodeWithCertificate(test, names, timeoutMs) {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'sluice-'));
  test.after(() => folder.remove());
  const [key, ca] = ['key.pem', 'ca.pem'].map((name) => join(folder.path, name));
  const request = ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-subj', '/CN=node', '-keyout', key, '-out', ca];
  execFileSync('openssl', [...request, '-addext', `subjectAltName=${names}`], { stdio: 'ignore' });
  const pair = { private_key: readFileSync(key), cert_chain: readFileSync(ca) };
  const { client } = await startFake(test, { tls: { ca }, timeoutMs }, ServerCredentials.createSsl(null, [pair]));
  return client.queues.sendMessageBatch({ entries: [{ id: '0', messageBody: 'a' }] });
}

test('TLS reaches a node by its IP address', async (test) => {
  assert.equal((await sendToNodeWithCertificate(test, 'IP:127.0.0.1')).successful.length, 1);
});

test('a certificate must name that IP address', async (test) => {
  await assert.rejects(
    sendToNodeWithCertificate(test, 'IP:127.0.0.2,DNS:ip.invalid', 5_000),
    /does not match certificate/,
  );
});
