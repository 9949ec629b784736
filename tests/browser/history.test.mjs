// Reload, Back and Forward keep the run and what hands did to it.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { button, EDITORS, field, SHOP } from './editors.mjs';
import { slowTest } from './slow.mjs';
import { CLI, drawn, ready, skip, story, suite } from './support.mjs';
import { choose, runMenu, siteMenu, switchSystem } from './workbench.mjs';

const site = suite({}, { serviceWorker: true });

const root = (page) => page.locator('[data-hash]').first();
const hash = (page) => root(page).getAttribute('data-hash');
const hashIs = (page, want) => page.waitForFunction((value) => document.querySelector('[data-hash]')?.dataset.hash === value, want);
const faults = (page) => page.locator('.time .fblock').count();
const crash = (page, name) => choose(page, name, 'Crash');

slowTest('a crash by hand is still there after a reload, and after going elsewhere and back', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  const before = await faults(page);
  await crash(page, 'n3');
  await page.keyboard.press('Shift+ArrowRight');
  assert.equal(await faults(page), before + 1);
  await page.waitForTimeout(400);
  await drawn(page);
  const broken = await hash(page);
  await page.reload();
  await ready(page);
  await hashIs(page, broken);
  assert.equal(await faults(page), before + 1);
  // Another scenario of the gallery is another entry; Back leads to the run that was left.
  await page.evaluate(() => { location.hash = '#gallery'; });
  await page.locator('[data-scenario=hot-key]').click();
  await page.waitForFunction(() => location.search === '?scenario=hot-key');
  const title = await page.title();
  // Past the gallery, which is a page of its own.
  await page.goBack();
  await page.goBack();
  await hashIs(page, broken);
  assert.equal(await faults(page), before + 1);
  await page.goForward();
  await page.goForward();
  await page.waitForFunction((want) => document.title === want, title);
  // Away from the page, and back again.
  await page.goBack();
  await page.goBack();
  await hashIs(page, broken);
  await drawn(page);
  await page.goto('about:blank');
  await page.goBack();
  await ready(page);
  await hashIs(page, broken);
  errors.none();
});

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

slowTest('a run is kept past the gallery, and from a first visit on', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  const before = await faults(page);
  await crash(page, 'n3');
  await page.evaluate(() => { location.hash = '#gallery'; });
  await heading(page, 'Explore');
  await page.keyboard.press('Escape');
  await heading(page, 'Two leaders at once');
  await page.reload();
  await ready(page);
  assert.equal(await faults(page), before + 1);
  errors.none();

  const visitor = await site.open('', { first: true });
  await visitor.page.getByRole('button', { name: 'Slow b4 down' }).click();
  await button(visitor.page, 'Start over').waitFor();
  await visitor.page.getByRole('button', { name: 'Open the workbench' }).click();
  await visitor.page.locator('.tool-row').waitFor();
  await visitor.page.reload();
  await ready(visitor.page);
  await heading(visitor.page, 'Six servers share the work');
  assert.equal(await faults(visitor.page), 1);
  visitor.errors.none();
});

test('Back leads to the run before, whichever way the next one was opened, and to where a first visit began', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await crash(page, 'n3');
  await page.waitForTimeout(300);
  const broken = await faults(page);
  // By an address that somebody types.
  const file = story('hot-key');
  const link = execFileSync(CLI, ['link', 'encode', file]).toString().trim().split('#')[1];
  await page.evaluate((hash) => { location.hash = hash; }, link);
  await heading(page, 'Another node does not help with a hot key');
  await page.goBack();
  await heading(page, 'Two leaders at once');
  await page.waitForFunction((want) => document.querySelectorAll('.time .fblock').length === want, broken);
  errors.none();

  const visitor = await site.open('', { first: true });
  await visitor.page.getByRole('heading', { level: 2, name: 'Six servers share the work' }).waitFor();
  await visitor.page.getByRole('link', { name: 'Explore', exact: true }).click();
  await visitor.page.locator('[data-scenario=hot-key]').click();
  await heading(visitor.page, 'Another node does not help with a hot key');
  await visitor.page.goBack();
  await heading(visitor.page, 'Explore');
  await visitor.page.goBack();
  await visitor.page.getByRole('button', { name: 'Slow b4 down' }).waitFor();
  visitor.errors.none();
});

slowTest('a save that is still queued when Back is pressed stays out of the earlier entry', async () => {
  const { page, errors } = await site.page();
  // A busy page handles its messages late. To make that certain, the timer of the delayed save fires just before Back.
  await page.addInitScript(() => {
    const { setTimeout, addEventListener } = window;
    window.setTimeout = (run, delay, ...rest) => {
      if (delay !== 400 || !window.holdsSave) return setTimeout(run, delay, ...rest);
      window.heldSave = run;
      return 0;
    };
    window.addEventListener = (type, listener, ...rest) => addEventListener(type, type !== 'popstate' ? listener : (event) => {
      window.heldSave?.();
      listener(event);
    }, ...rest);
  });
  await page.goto(`${site.server.url}?scenario=minority-leader&autoplay=0`);
  await crash(page, 'n3');
  await page.evaluate(() => { location.hash = '#scenario=hot-key'; });
  await heading(page, 'Another node does not help with a hot key');
  await page.evaluate(() => { window.holdsSave = true; });
  // The speed is part of the saved run.
  await page.keyboard.press(']');
  await page.waitForFunction(() => window.heldSave);
  await page.goBack();
  await heading(page, 'Two leaders at once');
  errors.none();
});

slowTest('a story stays a story after a reload, and an embed keeps its run where a word is clicked', async () => {
  const { page, errors } = await site.open('?scenario=leader-crash', { story: true });
  await page.locator('.narration').waitFor();
  await page.reload();
  await ready(page);
  await page.locator('.narration').waitFor();
  errors.none();

  const embed = await site.open('?embed=1&scenario=minority-leader&autoplay=0', { viewport: { width: 1000, height: 700 } });
  const was = await hash(embed.page);
  await embed.page.keyboard.press('Tab');
  await embed.page.evaluate(() => { location.hash = '#glossary/heartbeat'; });
  await embed.page.waitForTimeout(500);
  assert.equal(await hash(embed.page), was);
  assert.equal(await embed.page.locator('.embed').count(), 1);
  embed.errors.none();
});

const SECOND = 1e9;
/** An edit moves the cursor on by a nanosecond. */
const timeIs = (page, want) => page.waitForFunction((want) => Math.abs(document.querySelector('[data-time]')?.dataset.time - want) < 10, want);
const faultsAre = (page, want) => page.waitForFunction((want) => document.querySelectorAll('.time .fblock').length === want, want);
const undo = (page) => page.keyboard.press('Control+z');

/** Pauses, and moves the cursor to a whole second. */
async function goTo(page, seconds) {
  await page.evaluate(() => document.activeElement.blur());
  await skip(page, 1);
  await page.keyboard.press('Home');
  await timeIs(page, 0);
  await skip(page, seconds * 10);
  await timeIs(page, seconds * SECOND);
}

slowTest('after Back to the home page and Forward, undo takes back the crash and goes no further', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.getByRole('tab', { name: 'Leader election' }).click();
  await button(page, 'Crash the leader').waitFor();
  await button(page, 'Open the workbench').click();
  await page.locator('.tool-row').waitFor();
  const title = await page.locator('.run-bar h1').textContent();
  await crash(page, 'n4');
  await page.goBack();
  await button(page, 'Open the workbench').waitFor();
  await page.goForward();
  await faultsAre(page, 1);
  await undo(page);
  await faultsAre(page, 0);
  await undo(page);
  await drawn(page);
  await heading(page, title);
  errors.none();
});

slowTest('a reload of the home page leaves the moment of the next entry alone', async () => {
  const { page, errors } = await site.open('', { first: true });
  await button(page, 'Open the workbench').click();
  await page.locator('.tool-row').waitFor();
  await goTo(page, 6);
  await page.goBack();
  await button(page, 'Open the workbench').waitFor();
  await page.reload();
  await ready(page);
  await page.goForward();
  await page.locator('.tool-row').waitFor();
  await page.locator('[data-playing=false]').waitFor();
  await timeIs(page, 6 * SECOND);
  errors.none();
});

slowTest('the address follows the edits and the cursor after Share, and keeps its options', async () => {
  const { page, errors } = await site.open('?scenario=five-servers&story=0&theme=light');
  const opens = async (faultCount, seconds) => {
    const reader = await site.page();
    await reader.page.goto(page.url());
    await timeIs(reader.page, seconds * SECOND);
    await faultsAre(reader.page, faultCount);
    await reader.page.close();
  };
  const shareAt = async (seconds) => {
    await goTo(page, seconds);
    await button(page, 'Share').click();
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
  };
  await shareAt(1);
  const shared = page.url();
  await skip(page, 10);
  await page.waitForURL((url) => url.href !== shared);
  await opens(0, 2);
  await crash(page, 'n1');
  await shareAt(3);
  await goTo(page, 4);
  await crash(page, 'n2');
  await faultsAre(page, 2);
  await opens(2, 4);
  assert.equal(new URL(page.url()).search, '?theme=light&first=0');
  errors.none();
});

slowTest('after a reload, undo loads the design that another system has replaced, and returns to its item', async () => {
  const { page, errors } = await site.open(SHOP, { serviceWorker: false });
  await EDITORS.Designs.write(page, 'Mine');
  const address = new URL(page.url()).hash;
  await switchSystem(page, 'raft');
  await page.waitForURL(/#s=/);
  await page.reload();
  await ready(page);
  await undo(page);
  await heading(page, 'Mine');
  assert.equal(new URL(page.url()).hash, address);
  await undo(page);
  await heading(page, 'Shop');
  errors.none();
});

slowTest('a pasted script is a new item, and undo returns to the saved one even after a reload', async () => {
  const { page, errors } = await site.open('?scenario=isolation-two-sessions&story=0');
  const shows = (text) => page.locator('li', { hasText: `issued “${text}”` }).last().waitFor({ state: 'attached' });
  await field(page, 'Session A').fill('ROLLBACK');
  await field(page, 'Session A').press('Enter');
  await siteMenu(page, 'Your work');
  await button(page, 'Rename').click();
  await page.getByRole('textbox').fill('Homework');
  await page.keyboard.press('Enter');
  await page.locator('.work-link').click();
  await heading(page, 'Homework');
  const address = new URL(page.url()).hash;
  await button(page, 'Paste script').click();
  await field(page, 'Script').fill('CREATE TABLE pots (id int PRIMARY KEY);\nSELECT * FROM pots; -- T1\nDELETE FROM pots; -- T2');
  await button(page, 'Run the script').click();
  await page.getByText('The pasted text is a new script.').waitFor();
  await page.reload();
  await shows('DELETE FROM pots');
  assert.notEqual(new URL(page.url()).hash, address);
  await runMenu(page, 'Undo');
  await heading(page, 'Homework');
  await shows('ROLLBACK');
  assert.equal(new URL(page.url()).hash, address);
  await button(page, 'Paste script').click();
  assert.equal(await field(page, 'Script').inputValue(), '');
  await page.keyboard.press('Escape');
  await siteMenu(page, 'Your work');
  await page.locator('.work').waitFor();
  const titles = await page.locator('.work-link b').allTextContents();
  assert.deepEqual(titles.map((title) => title === 'Homework').sort(), [false, true]);
  errors.none();
});

slowTest('a cluster from an unrelated manifest is a new item, and an edited manifest is not', async () => {
  const { page, errors } = await site.open(EDITORS['Kubernetes manifests'].address);
  const start = async (name, replicas) => {
    await button(page, 'kubectl').click();
    await page.getByRole('menuitem', { name: /^Paste YAML/ }).click();
    const labels = { app: name };
    await page.locator('.manifest textarea').fill(`apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector: ${JSON.stringify({ matchLabels: labels })}
  template: ${JSON.stringify({ metadata: { labels }, spec: { containers: [{ name: 'app', image: 'app:1' }] } })}
`);
    await button(page, 'Start a new cluster').click();
    await page.locator('.manifest').waitFor({ state: 'detached' });
    await drawn(page);
    return new URL(page.url()).hash;
  };
  const first = await start('shop', 2);
  assert.equal(await start('shop', 3), first);
  assert.notEqual(await start('blog', 1), first);
  await runMenu(page, 'Undo');
  await page.waitForURL((url) => url.hash === first);
  assert.match(await EDITORS['Kubernetes manifests'].read(page), /name: shop[^]*replicas: 3/);
  await siteMenu(page, 'Your work');
  await page.locator('.work').waitFor();
  const summaries = await page.locator('.work-link span').allTextContents();
  assert.deepEqual(summaries.map((summary) => summary.split(' ').at(-1)).sort(), ['blog', 'shop']);
  errors.none();
});
