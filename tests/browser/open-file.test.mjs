// Opening a scenario or lesson file from disk, with the picker or by drag and drop.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { fileChooser, gallery, ready, shot, suite } from './support.mjs';
import { menuItem } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true };
const RUN = '?scenario=minority-leader&autoplay=0';

const scenario = (title, fields = {}) => ({ version: 1, title, system: { pattern: 'leader_election', algorithm: 'bully' }, ...fields });
const json = (title, fields) => JSON.stringify(scenario(title, fields), null, 2);
const utf16 = (text) => Buffer.from(text, 'utf16le');
const heading = (page, name) => page.locator('.app > :is(.run-bar, .top)').getByRole('heading', { name, exact: true });
const traceHash = (page) => page.locator('[data-hash]').getAttribute('data-hash');

/** Opens the top bar's menu, and returns its item for opening a file. */
async function openFileItem(page) {
  await page.locator('.site > .btn:visible').last().click();
  return menuItem(page, 'Open file');
}

/** Clicks the button of an open error, or else the item in the top bar's menu. */
async function clickOpenFile(page) {
  const inError = page.getByRole('alertdialog').locator('[data-open-file]');
  await (await inError.count() ? inError : await openFileItem(page)).click();
}

/** Opens the picker with `trigger`, and chooses a file. */
async function pick(page, name, content, trigger = () => clickOpenFile(page)) {
  const chooser = await fileChooser(page, trigger);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });
}

/** Sends a drag event with these text files. Returns whether the page prevented the browser's default action. */
const drag = (page, type, files) => page.evaluate(([type, files]) => {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
  return !document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
}, [type, files]);

slowTest('a dropped file opens from the home page, the workbench, the gallery and the course', async () => {
  for (const where of ['?first=1', RUN, '#gallery', '#course']) {
    const { page, errors } = await site.open(where);
    const files = { 'mine.json': json('My run') };
    const hint = page.locator('.drop-hint');
    assert.ok(await drag(page, 'dragover', files), where);
    await hint.waitFor();
    await drag(page, 'dragleave', files);
    await hint.waitFor({ state: 'hidden' });
    await drag(page, 'dragover', files);
    assert.ok(await drag(page, 'drop', files), where);
    await heading(page, 'My run').waitFor();
    assert.ok(await hint.isHidden(), where);
    await page.reload();
    await heading(page, 'My run').waitFor();
    errors.none();
    await page.close();
  }
});

slowTest('the picker opens by keyboard and on a phone, and Back returns to the previous run', async () => {
  const { page, errors } = await site.open(RUN);
  const previousTitle = await page.locator('.run-bar h1').textContent();
  await pick(page, 'a.json', json('First'), () => page.keyboard.press('Control+o'));
  await heading(page, 'First').waitFor();
  await pick(page, 'a.json', json('Second'), async () => (await openFileItem(page)).press('Enter'));
  await heading(page, 'Second').waitFor();
  await page.goBack();
  await heading(page, 'First').waitFor();
  await page.goBack();
  await heading(page, previousTitle).waitFor();
  errors.none();

  for (const where of [RUN, '#gallery', '#course']) {
    const phone = await site.open(where, PHONE);
    await pick(phone.page, 'a.json', json('On a phone'));
    await heading(phone.page, 'On a phone').waitFor();
    await phone.page.close();
  }
});

test('files open in every form that the command line accepts', async () => {
  const { page, errors } = await site.open(RUN);
  const commented = (title) => `// See https://example.org/?scenario=x\n${json(title).replace(/\n}$/, ', /* end */\n}')}`;
  const forms = {
    'BOM': (title) => `\ufeff${json(title)}`,
    'comments': commented,
    'CRLF': (title) => commented(title).replaceAll('\n', '\r\n'),
    'CR': (title) => commented(title).replaceAll('\n', '\r'),
    'UTF-16LE': (title) => utf16(`\ufeff${json(title)}`),
    'UTF-16BE': (title) => utf16(`\ufeff${json(title)}`).swap16(),
    'gzip': (title) => gzipSync(utf16(`\ufeff${json(title)}`)),
    'link': (title) => `https://example.org/${linkTo(scenario(title))}\r\n`,
    'shortcut': (title) => `[InternetShortcut]\r\nURL=https://example.org/${linkTo(scenario(title))}\r\n`,
  };
  for (const [name, encode] of Object.entries(forms)) {
    await pick(page, 'run.txt', encode(`Größe: ${name}`));
    await heading(page, `Größe: ${name}`).waitFor();
  }
  errors.none();
});

slowTest('a design in YAML, a rule file and a manifest open as they are', async () => {
  const { page, errors } = await site.open(RUN);
  const pod = '{metadata: {labels: {app: shop}}, spec: {containers: [{name: shop, image: "shop:v1", args: [--qps=1.5]}]}}';
  const manifest = `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec:\n  selector: {matchLabels: {app: shop}}\n  template: ${pod}\n`;
  await drag(page, 'drop', { 'design.yaml': 'title: My design\nsystems:\n- {name: api, system: service}\n' });
  await heading(page, 'My design').waitFor();
  await drag(page, 'drop', { 'app.yaml': manifest });
  await heading(page, 'app.yaml').waitFor();
  // With a cluster open, only a manifest goes to the sheet that applies it.
  await drag(page, 'drop', { 'rules.yaml': 'groups:\n- name: shop\n  rules:\n  - {alert: Down, expr: up == 0}\n' });
  await heading(page, 'rules.yaml').waitFor();
  await page.goBack();
  await heading(page, 'app.yaml').waitFor();
  await drag(page, 'drop', { 'again.yaml': manifest });
  await page.getByLabel('YAML manifest').waitFor();
  errors.none();
});

slowTest('a lesson file opens as a lesson', async () => {
  const { id, ...lesson } = gallery().find((entry) => entry.id === 'lesson-leader-crashes');
  const { page, errors } = await site.open('?first=1');
  await pick(page, `${id}.json`, JSON.stringify({ ...lesson, title: 'My lesson' }));
  await heading(page, 'My lesson').waitFor();
  await page.locator('.app.taught').waitFor();
  errors.none();
});

slowTest('an error names the file and the cause, and keeps the open lesson', async () => {
  const { page, errors } = await site.open('?scenario=lesson-leader-crashes');
  const [hash, url] = [await traceHash(page), page.url()];
  const dialog = page.getByRole('alertdialog');
  const cases = [
    ['empty.json', ' \n', /is empty/],
    ['syntax.json', '{"version": 1,\n  "title" "x"}', /line 2/i],
    ['unknown.json', json('x', { system: { pattern: 'leader_election', algorithm: 'rafft' } }), /system\.algorithm/],
    ['node.json', json('x', { faults: [{ at: '1s', kind: 'crash', node: 'n99' }] }), /n99/],
    ['large.json', json('x') + ' '.repeat(8 * 2 ** 20), /too large/],
    ['huge.json', Buffer.alloc(2e7, ' '), /too large/],
    ['expands.json.gz', gzipSync(Buffer.alloc(2e7, ' ')), /too large/],
    ['cut.json.gz', gzipSync(json('x')).subarray(0, 40), /damaged/],
    ['photo.png', Buffer.from('89504e470d0a1a0a0000000d', 'hex'), /not UTF-8 text/],
    ['lesson.zip', 'PK\x03\x04', /archive/],
    ['ansi.json', Buffer.from(json('Größe'), 'latin1'), /UTF-8/],
    ['no-bom.json', utf16(json('x')), /UTF-8/],
    ['link.txt', 'https://example.org/', /no scenario/],
    ['<b>.json', 'Some notes', /not a scenario/],
    ['compose.yaml', 'services:\n  web:\n    image: nginx\n', /Docker Compose/],
  ];
  for (const [name, content, cause] of cases) {
    await pick(page, name, content);
    await dialog.getByRole('heading', { name }).waitFor();
    assert.match(await dialog.innerText(), cause, name);
    if (name === 'unknown.json') await shot(page, 'open-file-error');
  }
  await drag(page, 'drop', { 'a.json': json('A'), 'b.json': json('B') });
  await dialog.getByRole('heading', { name: 'a.json, b.json' }).waitFor();
  assert.match(await dialog.innerText(), /one file at a time/);
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  await page.locator('.app.taught').waitFor();
  assert.deepEqual([await traceHash(page), page.url()], [hash, url]);
  errors.none();
});

slowTest('closing an error returns to the gallery, and another file can be picked from the error', async () => {
  const { page, errors } = await site.open('#gallery');
  await pick(page, 'empty.json', '');
  await page.getByRole('alertdialog').locator('.btn.solid').click();
  await page.locator('.finder').waitFor();
  await pick(page, 'empty.json', '');
  await pick(page, 'good.json', json('Good'), () => page.getByRole('alertdialog').locator('[data-open-file]').click());
  await heading(page, 'Good').waitFor();
  assert.equal(new URL(page.url()).hash, '');
  errors.none();
});

slowTest('a file that is dropped while the app is loading opens once it has started', async () => {
  const { page, errors } = await site.page({ fluent: true });
  let release;
  const released = new Promise((resolve) => { release = resolve; });
  await page.route('**/words/**', (route) => released.then(() => route.continue()));
  await page.goto(site.server.url, { waitUntil: 'commit' });
  await page.waitForFunction(() => globalThis.netsplitProgram);
  assert.ok(await drag(page, 'drop', { 'early.json': json('Early') }));
  release();
  await ready(page);
  await heading(page, 'Early').waitFor();
  errors.none();
});

test('an embed ignores a dropped file and does not navigate to it', async () => {
  const { page, errors } = await site.open(`${RUN}&embed=1`);
  const files = { 'mine.json': json('My run') };
  assert.ok(await drag(page, 'dragover', files));
  assert.ok(await page.locator('.drop-hint').isHidden());
  assert.ok(await drag(page, 'drop', files));
  await page.waitForTimeout(300);
  assert.equal(await heading(page, 'My run').count(), 0);
  errors.none();
});

slowTest('a notice names the fields of a file that its run ignores', async () => {
  const { page, errors } = await site.open(RUN);
  await pick(page, 'a.json', json('Large values', { workload: { value_bytes: 1000000 } }));
  await heading(page, 'Large values').waitFor();
  await page.getByText('workload.value_bytes has no effect').first().waitFor();
  errors.none();
  await page.close();
});
