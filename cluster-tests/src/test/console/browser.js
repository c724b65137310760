// Chromium and the API, for the tasks. PICTURES names a folder that gets a picture of each checked page.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { createServer } from 'node:http';
import { once } from 'node:events';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

export const [endpoint] = process.argv.slice(2);
export const key = { id: process.env.AWS_ACCESS_KEY_ID, secret: process.env.AWS_SECRET_ACCESS_KEY };

const browser = await chromium.launch({
  executablePath: execSync('command -v chromium').toString().trim(),
  args: ['--disable-gpu', '--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
export const page = await browser.newPage({ viewport: { width: 1440, height: 860 } });
page.setDefaultTimeout(60_000);

const troubles = [];
page.on('pageerror', (error) => troubles.push(error.stack));
page.on('console', (message) => /Content Security|Trusted/.test(message.text()) && troubles.push(message.text()));

export async function finish() {
  await browser.close();
  assert.deepEqual(troubles, []);
  console.log('all held');
}

export async function call(method, request, { id, secret } = key) {
  const response = await fetch(`${endpoint}/sluice.api.v1.${method.replace('/', 'Service/')}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${id}:${secret}` },
    body: JSON.stringify(request),
  });
  const answer = await response.json();
  assert.ok(response.ok, `${method}: ${response.status} ${answer.message}`);
  return answer;
}

/** Returns the port of a server on loopback. */
export async function serve(handler) {
  const server = createServer(handler).listen(0, '127.0.0.1').unref();
  await once(server, 'listening');
  return server.address().port;
}

/** Or the next step could find a button of the same name on the view before. */
const drawn = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));

export const open = (view) => page.goto(`${endpoint}/#/${view}`).then(drawn);
export const follow = (name) => page.getByRole('link', { name }).first().click().then(drawn);
export const row = (hasText) => page.getByRole('row').filter({ hasText });
export const press = (name, within = page) => within.getByRole('button', { name, exact: true }).first().click();
export const sees = (text) =>
  page
    .getByText(text)
    .first()
    .waitFor()
    .catch(async () => assert.fail(`no ${text} in: ${await page.innerText('body')}`));

export async function fill(values) {
  for (const [name, value] of Object.entries(values)) await page.locator(`[name=${name}]`).last().fill(value);
}

/** Goes through a dialog, which must tell the effect and the result if they are given. */
export async function act(name, { within, values, effect, result }) {
  const dialog = page.getByRole('dialog');
  await press(name, within);
  await fill(values ?? {});
  if (values && effect) await press('Preview', dialog);
  if (effect) await sees(effect);
  await press(name, dialog);
  if (result) await sees(result).then(() => press('Close', dialog));
  await dialog.waitFor({ state: 'hidden' }).catch(async () => assert.fail(await dialog.innerText()));
}

export async function signIn(credentials) {
  await fill(credentials);
  await page.keyboard.press('Enter');
  await sees('Sign out');
}

/** Checks accessibility, light and wide as well as dark and narrow. */
export async function check(name) {
  await page.locator('[aria-busy]').first().waitFor({ state: 'detached' });
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  for (const [colorScheme, width] of [
    ['dark', 390],
    ['light', 1440],
  ]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 860 });
    const { violations } = await page.evaluate(() => window.axe.run({ preload: false, resultTypes: ['violations'] }));
    troubles.push(
      ...violations.map(({ id, nodes }) => `${name}, ${colorScheme}: ${id} at ${nodes[0].html.slice(0, 100)}`),
    );
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
      troubles.push(`${name} is wider than ${width}`);
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${name}-${colorScheme}.png` });
  }
}
