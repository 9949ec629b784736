// Follows the steps of docs/tutorials/ by their labels. To also rewrite the tutorials' pictures in docs/images/, run:
//
//   NETSPLIT_ALL=1 NETSPLIT_PICTURES=1 node --test tutorials.test.mjs

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { slowTest } from './slow.mjs';
import { CLI, clickNode, drawn, framed, ready, skip, suite } from './support.mjs';
import { choose, menuItem } from './workbench.mjs';

const site = suite();
const DOCS = new URL('../../docs/', import.meta.url);
const PICTURES = process.env.NETSPLIT_PICTURES === '1';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const press = (page, name) => button(page, name).click();
const verdict = (page) => page.getByRole('region', { name: 'Verdict' });
const statusSays = (page, text) => verdict(page).filter({ hasText: text }).waitFor({ timeout: 60_000 });
const traceHash = (page) => page.locator('[data-hash]').getAttribute('data-hash');

/** Returns the options for a reader's browser window. */
const reader = (width, height) => ({
  viewport: { width, height },
  colorScheme: 'light',
  story: true,
  permissions: ['clipboard-read', 'clipboard-write'],
  ...(PICTURES && { fluent: true, deviceScaleFactor: 1.5 }),
});

/** Returns the contents of a tutorial's code blocks for the file with this name. */
function fileBlocks(tutorial, name) {
  const text = readFileSync(new URL(`tutorials/${tutorial}.md`, DOCS), 'utf8');
  return [...text.matchAll(/^```\w+ file=(\S+)\n(.*?)^```/gms)].filter(([, file]) => file === name).map(([, , content]) => content);
}

/** Saves a picture of the rectangle around these elements, if pictures were requested. */
async function picture(page, name, elements, margin = 0) {
  if (!PICTURES) return;
  await page.mouse.move(0, 0);
  // The canvas has no event for the end of its transitions.
  await page.waitForTimeout(1000);
  const boxes = await Promise.all(elements.map((element) => element.boundingBox()));
  const x = Math.min(...boxes.map((box) => box.x)) - margin;
  const y = Math.min(...boxes.map((box) => box.y)) - margin;
  const width = Math.max(...boxes.map((box) => box.x + box.width)) + margin - x;
  const height = Math.max(...boxes.map((box) => box.y + box.height)) + margin - y;
  const png = await page.screenshot({ clip: { x, y, width, height } });
  const webp = await page.evaluate(async (base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))]));
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
    canvas.getContext('2d').drawImage(image, 0, 0);
    return canvas.toDataURL('image/webp', 0.5).split(',')[1];
  }, png.toString('base64'));
  writeFileSync(new URL(`images/${name}.webp`, DOCS), webp, 'base64');
}

async function openFromTutorial(name, title, options) {
  const opened = await site.page(options);
  await opened.page.goto(`${site.server.url}manual/tutorials/${name}/`);
  // The link would open a new tab.
  await opened.page.goto(await opened.page.getByRole('link', { name: title }).evaluate((link) => link.href));
  await opened.page.getByRole('heading', { name: title, level: 1 }).waitFor();
  return opened;
}

/** Presses a button that copies text, and returns the text. */
async function copyWith(page, name) {
  await press(page, name);
  return page.evaluate(() => navigator.clipboard.readText());
}

async function playUntil(page, status) {
  await press(page, 'Play');
  await statusSays(page, status);
  await press(page, 'Pause');
}

/** Follows the first two steps of "Break a cluster". */
async function cutOffLeader() {
  const { page, errors } = await openFromTutorial('break-a-cluster', 'One leader, two followers', reader(1000, 780));
  await press(page, 'Pause');
  await statusSays(page, 'Both guarantees hold');
  await press(page, /^Partition( the network)?$/);
  for (const node of [/^n1, Leader/, /^c1, Client/]) await clickNode(button(page, node));
  await press(page, 'Apply');
  await statusSays(page, 'n1 is cut off from n2 and n3');
  return { page, errors };
}

slowTest('tutorial: break a cluster', async () => {
  const { page, errors } = await cutOffLeader();
  await playUntil(page, 'Stale read');
  for (const node of [/^n1, Leader/, /^n2, Leader/]) await button(page, node).waitFor();
  const stage = [page.getByRole('group', { name: /^Cluster:/ }), verdict(page)];
  await picture(page, 'break-partition', stage);

  await press(page, 'Heal all');
  await playUntil(page, 'Acknowledged writes were lost');
  await statusSays(page, 'Not guaranteed with these settings');
  await button(page, /^n1, Follower/).waitFor();
  await picture(page, 'break-lost-writes', stage);

  await press(page, 'Show why');
  const why = page.getByRole('region', { name: 'Why did this happen?' });
  const replay = button(page, 'Replay with “Replication” set to “Synchronous”');
  await replay.waitFor();
  assert.match(await why.innerText(), /An acknowledged write is lost.*Cause.*“Partition”.*What if.*“Synchronous”/s);
  await page.setViewportSize({ width: 1280, height: 900 });
  await picture(page, 'break-why', [why.getByRole('heading').first(), why.getByRole('status')], 10);

  await press(page, 'Share');
  const link = await copyWith(page, 'Copy');
  const recipient = await site.page({ story: true });
  await recipient.page.goto(link);
  await ready(recipient.page);
  await statusSays(recipient.page, 'Acknowledged writes were lost');
  assert.equal(await traceHash(recipient.page), await traceHash(page));
  recipient.errors.none();
  await recipient.page.close();

  await press(page.getByRole('dialog'), 'Close');
  await replay.click();
  await button(page, 'c1, Client, write timed out').waitFor({ timeout: 60_000 });
  await skip(page, 400);
  await button(page, 'Run 40 s longer').waitFor();
  await statusSays(page, /Writes lost\s*0/);
  errors.none();
});

slowTest('tutorial: a reader who lets the run end can still break the cluster', async () => {
  const { page, errors } = await cutOffLeader();
  await skip(page, 400);
  await press(page, 'Run 40 s longer');
  await press(page, 'Pause');
  await press(page, 'Heal all');
  await playUntil(page, 'Acknowledged writes were lost');
  errors.none();
});

slowTest('tutorial: embed a story', async (t) => {
  const { page, errors } = await openFromTutorial('embed-a-story', 'Two leaders at once, and only one can commit', reader(1100, 758));
  await page.getByText('5 moments').waitFor();
  await press(page, 'Share');
  await page.getByRole('tab', { name: 'Embed' }).click();
  assert.equal(await button(page, 'HTML').getAttribute('aria-pressed'), 'true');
  await page.getByText('Start at this moment').click();
  await page.getByRole('switch', { name: 'Start at this moment', checked: false }).waitFor();
  await drawn(page);
  await button(page.frameLocator('.preview iframe'), /^n1, Leader/).waitFor();
  await page.frameLocator('.preview iframe').locator('[data-playing=false]').waitFor({ state: 'attached' });
  await picture(page, 'embed-dialog', [page.getByRole('dialog')]);
  const snippet = await copyWith(page, 'Copy snippet');
  for (const platform of ['Moodle', 'Canvas', 'Jupyter']) await press(page, platform);
  errors.none();
  await page.close();

  const folder = mkdtempSync(join(tmpdir(), 'netsplit-tutorial-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'week5.html');
  writeFileSync(file, fileBlocks('embed-a-story', 'week5.html')[0].replace(/<!--.*-->/, () => snippet));
  const course = await site.page(reader(736, 800));
  await course.page.goto(pathToFileURL(file).href);
  const frame = await framed(course.page);
  await press(frame, 'Play');
  await button(frame, /^n4, Leader/).waitFor({ timeout: 60_000 });
  await frame.getByRole('contentinfo').filter({ hasText: '00:09.' }).waitFor({ timeout: 60_000 });
  await frame.getByRole('region', { name: 'Story' }).filter({ hasText: /Leaders\s*2/ }).waitFor();
  await press(frame, 'Pause');
  await picture(course.page, 'embed-page', [course.page.locator('body')], 8);
  await choose(frame, 'n4', 'Crash');
  await button(frame, /^n4, .*(crashed|down)/i).waitFor();
  await course.page.reload();
  await button(await framed(course.page), /^n4, Follower/).waitFor();
  course.errors.none();
});

slowTest('tutorial: check a service in CI', async () => {
  const { page, errors } = await site.open('#build', reader(1440, 1200));
  const parts = page.getByRole('complementary', { name: 'Parts' });
  await press(page, 'Add Users');
  await press(parts, /^Service/);
  await press(page, 'Connect Users to Service');
  await press(parts, /^External API/);
  await press(page, 'Connect Service to External API');
  await statusSays(page, 'No customer was charged twice');

  const map = page.getByRole('group', { name: 'Architecture map' });
  await press(map, /^Service/);
  await menuItem(page, 'Edit settings and steps').click();
  await press(page, /Writes: Call External API/);
  for (const [name, value] of [['Timeout', '150ms'], ['Retries', '2']]) {
    await page.getByRole('textbox', { name, exact: true }).fill(value);
    await page.keyboard.press('Enter');
  }
  await statusSays(page, 'orders were charged twice');
  const step = [page.locator('.flow .open')];
  await picture(page, 'service-step', step, 4);
  await picture(page, 'service-double-charges', await map.locator('[data-part]').all(), 28);

  await press(page, 'Share');
  await page.getByRole('tab', { name: 'File' }).click();
  const row = page.getByRole('listitem').filter({ hasText: 'Scenario (JSON)' });
  const [download] = await Promise.all([page.waitForEvent('download'), press(row, 'Save')]);
  assert.equal(download.suggestedFilename(), 'scenario.json');
  const { view, semantics, ...design } = JSON.parse(readFileSync(await download.path(), 'utf8'));
  assert.ok(view && semantics);
  errors.none();

  const [failing, passing] = fileBlocks('check-a-service', 'checkout.json');
  design.expect = ['charged_once'];
  assert.deepEqual(JSON.parse(failing), design);
  design.systems[1].steps[0].idempotency_key = true;
  assert.deepEqual(JSON.parse(passing), design);
  const sweepStatus = (input) => spawnSync(CLI, ['sweep', '-', '--seeds', '0..2'], { input }).status;
  assert.deepEqual([failing, passing].map(sweepStatus), [1, 0]);
});
