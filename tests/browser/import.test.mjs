// Importing traces: from dropped files, through the questions, to a design whose guesses are marked.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { fileChooser, ready, suite, workersEnded } from './support.mjs';

const site = suite();
const DRAFT = { version: 1, title: 'My draft', systems: [{ name: 'api', system: 'service' }] };

/** Returns 50 Zipkin traces, one for each second from `start`. */
const traces = (start) => JSON.stringify(Array.from({ length: 50 }, (_, index) => ({
  traceId: `${start + index}`, id: '1', kind: 'SERVER', name: 'get /cart',
  timestamp: (start + index) * 1e6, duration: 5000, localEndpoint: { serviceName: '<i>shop' },
})));

const drop = (page, contents) => page.evaluate((files) => {
  const dataTransfer = new DataTransfer();
  for (const bytes of files) dataTransfer.items.add(new File([new Uint8Array(bytes)], 'traces'));
  dispatchEvent(new DragEvent('drop', { dataTransfer }));
}, contents.map((content) => [...Buffer.from(content)]));

test('traces become a design with marked guesses, and the open design survives', async () => {
  const { page, errors } = await site.page({ reducedMotion: 'reduce' });
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const sees = (selector, hasText) => page.locator(selector, { hasText }).waitFor();
  const field = (setting) => page.locator(`[data-field$="shop.${setting}"]`);
  await page.goto(site.server.url + linkTo(DRAFT));
  await ready(page);
  assert.equal(await page.evaluate('netsplitParts.ready("trace_import")'), false);

  await click('Import traces');
  const chooser = await fileChooser(page, () => click('Choose files'));
  await chooser.setFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('hello') });
  await sees('.import [role=alert]', 'is not JSON');
  await page.keyboard.press('Escape');
  await sees('.run-bar', 'My draft');

  await drop(page, [gzipSync(traces(100)), Buffer.from(`\ufeff${traces(150)}`, 'utf16le')]);
  await sees('.import-verdict', 'The endpoint matches');
  assert.match(await page.locator('.import-latency tbody').innerText(), /<i>shop\s+GET \/cart\s+100\s+5\sms\s+5\sms/);
  await sees('.import-map svg text', '<i>shop');
  await sees('.import-map svg text', /^Users$/);
  await sees('.import-notes', 'The design starts with the objectives');
  assert.equal(page.workers().length, 1);
  assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

  await field('nodes').fill('0');
  await click('Create the design');
  await sees('.import [aria-invalid=true]:focus');
  // A second instance needs a load balancer, which the worker has to download first.
  await field('nodes').fill('2');
  await page.locator('.import').focus();
  await sees('.import-map svg text', 'HAProxy');
  await sees('.import-map svg text', 'Guessed');
  await sees('.import-notes', 'HAProxy is a guess');

  // The answer survives both Escape and another file.
  await page.keyboard.press('Escape');
  await page.locator('.import').waitFor({ state: 'detached' });
  await drop(page, [traces(200)]);
  await sees('.import-map svg text', 'HAProxy');
  await click('Create the design');
  await sees('.run-bar', 'Design from traces');
  await sees('.build-card[data-part=lb]', /^HAProxy/);
  await workersEnded(page);

  await page.getByRole('button', { name: /^<i>shop/ }).first().click();
  await page.getByRole('menuitem').first().click();
  assert.equal(await field('nodes').inputValue(), '2');
  const guesses = page.locator('.build-short [data-guessed=Guessed]');
  assert.equal(await guesses.count(), 1);
  await field('workers').press('Enter');
  await guesses.waitFor({ state: 'detached' });

  await page.goBack();
  await sees('.run-bar', 'My draft');
  errors.none();
});

slowTest('compressed traces in UTF-16 are unpacked only up to the size limit', async () => {
  const { page } = await site.open('#gallery');
  // Each of these characters takes three bytes in UTF-8, which makes 300 MiB.
  const text = `\ufeff${traces(100)}${'€'.repeat(100 * 2 ** 20)}`;
  await page.evaluate(() => addEventListener('netsplit-file', ({ detail }) => { globalThis.traceBytes = detail[3][0].size; }));
  await drop(page, [gzipSync(Buffer.from(text, 'utf16le'))]);
  const bytes = await (await page.waitForFunction(() => globalThis.traceBytes)).jsonValue();
  assert.ok(bytes > 200 * 2 ** 20 && bytes < 250 * 2 ** 20, `${bytes}`);
  await page.close();
});
