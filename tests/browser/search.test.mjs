// "Try to break it" and "Simplify this run": finding, shrinking, watching and sharing a violation, and finding none.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { ready, shot, suite, workersEnded } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const SLOW = { timeout: 90_000 };

/** Three Raft nodes with this kind of reads. The run is short and busy, so that a search ends soon. */
const raft = (reads, fields = {}) => ({
  version: 1,
  title: 'My run',
  seed: 4,
  duration: '3s',
  workload: { clients: 4, mode: 'open', rate: 40, keys: 1, timeout: '300ms' },
  system: { algorithm: 'raft', nodes: 3, params: { reads } },
  ...fields,
});
/** A partition that causes a stale read, between two faults that do not matter. */
const BY_HAND = { faults: [
  { at: '500ms', for: '100ms', kind: 'slow', node: 'n2' },
  { at: '1s', for: '1500ms', kind: 'partition', groups: [['leader', 'c1']] },
  { at: '2800ms', for: '100ms', kind: 'pause', node: 'n3' },
] };

const sheet = (page) => page.getByRole('dialog');
const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const heading = (page, name) => sheet(page).getByRole('status').getByRole('heading', { name });
const title = (page) => page.getByRole('heading', { level: 1 });
const audit = async (page) => assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id} ${nodes[0].html}`), []);

async function open(scenario, options = {}, query = '') {
  const opened = await site.open(`?autoplay=0${query}${linkTo(scenario)}`, options);
  await title(opened.page).getByText('My run').waitFor();
  return opened;
}

test('a stale read is found, shrunk, watched and shared', async () => {
  const { page, context, errors } = await open(raft('leader_local'), { viewport: { width: 1366, height: 768 } });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, 'Try to break it').click();
  await sheet(page).getByRole('radio', { name: /Reads are never stale.*not guaranteed/ }).check();
  await audit(page);
  const worker = page.waitForEvent('worker');
  await button(page, 'Start the search').click();
  await worker;
  await heading(page, /stale read/).waitFor(SLOW);
  await workersEnded(page);
  const headline = await heading(page).innerText();
  assert.match(await sheet(page).innerText(), /of 10,000 runs tried[^]*First failing run[^]*and this run passes/);
  assert.match(await sheet(page).getByRole('img').getAttribute('aria-label'), /^Faults: .* Clients: /);
  await audit(page);
  await shot(page, 'search-found');

  await button(page, 'Copy link').click();
  await page.getByText('Copied.').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());

  const waysBack = [
    () => page.goBack(),
    () => page.keyboard.press('Control+z'),
    () => button(page, 'Back to your run').first().click(),
  ];
  for (const goBack of waysBack) {
    await button(page, 'Watch it').click();
    await page.locator('.app.story').getByRole('heading', { level: 1, name: headline }).waitFor();
    const watched = await site.open(new URL(page.url()).hash);
    await watched.page.locator('.app.story').getByRole('heading', { level: 1, name: headline }).waitFor();
    await watched.page.close();
    await goBack();
    await page.locator('.app:not(.story)').getByRole('heading', { level: 1, name: 'My run' }).waitFor();
    assert.match(page.url(), /#s=/);
    // The result is still there.
    await page.keyboard.press('y');
  }

  const shared = await site.open(copied.slice(copied.indexOf('#')));
  await shared.page.locator('.app.story').getByRole('heading', { level: 1, name: headline }).waitFor();
  errors.none();
  shared.errors.none();
});

slowTest('"Find another" continues after the failing run, and a changed form marks the result as previous', async () => {
  const { page, errors } = await open(raft('leader_local'));
  const runsTried = async () => Number(await sheet(page).getByRole('progressbar').getAttribute('aria-valuenow'));
  await page.keyboard.press('y');
  const staleReads = sheet(page).getByRole('radio', { name: /Reads are never stale/ });
  await staleReads.check();
  await button(page, 'Start the search').click();
  await button(page, 'Find another').waitFor(SLOW);
  const firstCount = await runsTried();
  await button(page, 'Find another').click();
  await sheet(page).getByText('Next failing run').waitFor(SLOW);
  assert.ok(await runsTried() > firstCount);
  assert.match(await sheet(page).innerText(), /Stopped at violation number 2/);

  const previous = sheet(page).getByText('Previous search: Reads are never stale');
  await sheet(page).getByRole('radio', { name: /No acknowledged write is lost/ }).check();
  await previous.waitFor();
  await button(page, 'Start the search').waitFor();
  await staleReads.check();
  await button(page, 'Find another').waitFor();
  assert.equal(await previous.count(), 0);
  errors.none();
});

slowTest('a search can be stopped, continued and closed, and says what it has not tested', async () => {
  const { page, errors } = await open(raft('read_index', { duration: '2s', workload: {} }), { colorScheme: 'light' });
  await page.keyboard.press('y');
  await sheet(page).getByRole('checkbox', { name: /Disk loss/ }).check();
  await sheet(page).getByText('a violation may not be a bug').waitFor();
  await sheet(page).getByRole('checkbox', { name: /Disk loss/ }).uncheck();
  await sheet(page).getByLabel('Stop after').selectOption('100000');
  await button(page, 'Start the search').press('Enter');
  await sheet(page).getByText(/^[1-9][\d,]* of 100,000 runs/).waitFor(SLOW);
  // The same button now says "Stop".
  await page.keyboard.press('Enter');
  await heading(page, 'Stopped. No violation found so far').waitFor();
  await workersEnded(page);

  const worker = page.waitForEvent('worker');
  await button(page, 'Continue the search').click();
  await worker;
  await page.keyboard.press('Escape');
  await workersEnded(page);

  await page.keyboard.press('y');
  await sheet(page).getByLabel('Stop after').selectOption('100');
  await button(page, 'Search again').click();
  await heading(page, /^No violation found$/).waitFor(SLOW);
  const text = await sheet(page).innerText();
  assert.match(text, /100 of 100 runs[^]*not proof[^]*Not tested[^]*Disk loss[^]*Allow all faults\s+Try 1,000 runs/);
  await audit(page);
  await shot(page, 'search-nothing');
  errors.none();
});

slowTest('"Show why" offers to simplify the run, which works without workers too', async () => {
  const { page, errors } = await site.page(PHONE);
  await page.addInitScript(() => {
    window.Worker = class { constructor() { throw new DOMException('not here', 'SecurityError'); } };
  });
  await page.goto(`${site.server.url}?speed=100${linkTo(raft('leader_local', BY_HAND))}`);
  await ready(page);
  await page.locator('.status-result:is(.alarm,.warned) .status-summary').click(SLOW);
  await page.getByRole('menuitem', { name: /Show why$/ }).first().click();
  await button(page, 'Simplify this run').click();
  await heading(page, /stale read/).waitFor(SLOW);
  assert.match(await sheet(page).innerText(), /Original run\s+3 faults in 3 s\s+2 faults turned out not to matter/);
  assert.equal(await sheet(page).locator('.find-result').evaluate((pane) => pane.scrollWidth - pane.clientWidth), 0);
  await audit(page);
  await shot(page, 'search-phone');
  errors.none();
});

slowTest('an embedded lesson unlocks the tools, and its step survives watching the result', async () => {
  const answers = [{ text: 'One', right: true, why: 'It is the partition.' }, { text: 'Three', why: 'Only one matters.' }];
  const question = { text: 'How many faults remain?', answers };
  const steps = [{ title: 'Shrinking', text: 'Simplify the run.', tools: ['simplify'], question }];
  const lesson = raft('leader_local', { ...BY_HAND, lesson: { steps } });
  const { page, errors } = await open(lesson, { viewport: { width: 720, height: 640 } }, '&embed=1');
  await page.getByRole('radio', { name: 'One' }).check();
  assert.equal(await button(page, 'Try to break it').count(), 0);
  await page.locator('.play').press('y');
  await page.getByText('This step does not allow that.').waitFor();
  await button(page, 'Simplify this run').click();
  await button(page, 'Watch it').click(SLOW);
  await title(page).getByText(/stale read/).waitFor();
  await page.locator('.narration').waitFor();
  await button(page, 'Back to the lesson').first().click();
  assert.ok(await page.getByRole('radio', { name: 'One' }).isChecked());
  errors.none();
});
