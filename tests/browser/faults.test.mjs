// A fault is an object: its block is moved and stretched, its amounts are edited, and the run is made again.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { slowTest } from './slow.mjs';
import { CLI, shot, skip, suite } from './support.mjs';
import { choose, expandTimeline, menuItem, nodeMenu, openDetails, openSettings, runMenu } from './workbench.mjs';

const site = suite();

const block = (page) => page.locator('button[data-fault="0"]');
/** From and until when the first fault is, in seconds, as its name says. */
const times = async (page) => (await block(page).getAttribute('aria-label')).match(/from ([\d.]+) s(?: to ([\d.]+) s)?/).slice(1).map(Number);
const hash = (page) => page.locator('[data-hash]').first().getAttribute('data-hash');
const timesAre = async (page, check, why) => {
  for (let at = 0; at < 40; at += 1) {
    const now = await times(page);
    if (check(now)) return now;
    await page.waitForTimeout(50);
  }
  return assert.fail(`${why}: ${await times(page)}`);
};

test('a block is moved and stretched by the pointer, and undone to the very hash', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await expandTimeline(page);
  await skip(page, 40);
  await page.waitForFunction(() => Number(document.querySelector('[data-time]').dataset.time) >= 5.9e9);
  const first = await times(page);
  const before = await hash(page);
  const box = await block(page).boundingBox();
  const drag = async (from, to) => {
    // The lane of branches may have come below it.
    const { y: top, height } = await block(page).boundingBox();
    const y = top + height / 2;
    await page.mouse.move(from, y);
    await page.mouse.down();
    await page.mouse.move((from + to) / 2, y, { steps: 3 });
    await page.mouse.move(to, y, { steps: 3 });
    await shot(page, 'block-in-hand');
    await page.mouse.up();
  };
  await drag(box.x + box.width / 2, box.x + box.width / 2 - 90);
  const moved = await timesAre(page, (now) => now[0] < first[0] - 0.5, 'moved');
  assert.ok(Math.abs((moved[1] - moved[0]) - (first[1] - first[0])) < 0.02, 'as long as before');
  await page.waitForFunction((value) => document.querySelector('[data-hash]').dataset.hash !== value, before);
  const other = await block(page).boundingBox();
  await drag(other.x + other.width - 2, other.x + other.width - 100);
  const shorter = await timesAre(page, (now) => now[1] < moved[1] - 0.5, 'shorter');
  assert.equal(shorter[0], moved[0]);
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await page.waitForFunction((value) => document.querySelector('[data-hash]').dataset.hash === value, before);
  assert.deepEqual(await times(page), first);
  errors.none();
});

slowTest('by keys: moved, stretched, looked into, edited and taken out', async () => {
  const { page, errors } = await site.open('?scenario=slow-backend&autoplay=0');
  await expandTimeline(page);
  const first = await times(page);
  await block(page).focus();
  await page.keyboard.press('ArrowRight');
  const moved = await timesAre(page, (now) => now[0] > first[0], 'moved');
  await page.keyboard.press('Shift+ArrowLeft');
  await timesAre(page, (now) => now[1] < moved[1] && now[0] === moved[0], 'stretched');
  await page.keyboard.press('Enter');
  const panel = page.getByRole('tabpanel', { name: 'Inspector' });
  const from = panel.getByRole('textbox', { name: 'Start', exact: true });
  await from.fill('4s');
  await from.press('Tab');
  await timesAre(page, (now) => now[0] === 4, 'typed');
  const factor = panel.getByRole('textbox').nth(2);
  const before = await factor.inputValue();
  await factor.fill('3');
  await factor.press('Tab');
  await page.waitForFunction((was) => document.querySelectorAll('#panel input')[2].value !== was, before);
  await shot(page, 'fault-inspector');
  // Nonsense changes nothing.
  await from.fill('soon');
  await from.press('Tab');
  assert.equal((await times(page))[0], 4);
  await block(page).focus();
  await page.keyboard.press('Delete');
  await page.waitForFunction(() => !document.querySelector('button[data-fault]'));
  errors.none();
});

slowTest('servers join and leave from a node\'s menu, and faults without an effect are only in the dialog, with a warning', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  const time = () => page.locator('[data-time]').first().getAttribute('data-time').then(Number);
  const on = async (seconds) => {
    const goal = await time() + seconds * 1e9;
    await page.getByRole('slider', { name: 'Timeline' }).focus();
    while (await time() < goal) await page.keyboard.press('Shift+ArrowRight');
  };
  assert.equal(await page.locator('.nodes [data-name=n6]').count(), 0);
  await choose(page, 'n1', 'Add a server');
  await on(0.5);
  await page.locator('.nodes [data-name=n6]').waitFor();
  await choose(page, 'n5', 'Remove server');
  await on(1);
  await openDetails(page, 'Events');
  await page.getByRole('tabpanel').getByText(/^Remove server n5$/).first().waitFor();

  // Nobody reads a wall clock in Raft, and its clients wait for their answers.
  await choose(page, 'n1', 'More faults');
  await menuItem(page, 'Clock drift').waitFor();
  assert.equal(await page.locator('[data-tool=clock_offset]').count(), 0);
  await menuItem(page, 'All faults').click();
  await page.locator('[data-kind=traffic_spike]').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/^This fault has no effect here\. These clients wait/).waitFor();
  await dialog.getByRole('button', { name: 'Inject now' }).click();
  // It is not in force: at most the story's own partition is.
  await page.locator('.toast').getByText(/Traffic spike/).waitFor();
  await page.locator('.status-summary').click();
  await page.locator('.guarantees').waitFor();
  assert.doesNotMatch(await page.locator('.guarantees').innerText(), /traffic spike/i);
  await page.keyboard.press('Escape');

  // Where none can join, the field for their number says why.
  await runMenu(page, 'Switch system', 'Single leader');
  await openSettings(page);
  await page.getByText(/so none can join during a run\.$/).waitFor();
  await nodeMenu(page, 'n1');
  assert.equal(await page.getByRole('menuitem', { name: /^(Add|Remove)/ }).count(), 0);
  errors.none();
});

const linkTo = (scenario) => {
  const link = execFileSync(CLI, ['link', 'encode', '-'], { input: JSON.stringify(scenario), encoding: 'utf8' }).trim();
  return `?autoplay=0${link.slice(link.indexOf('#'))}`;
};

slowTest('after a power cut HDFS asks for a failover, and the button performs it', async () => {
  const { page, errors } = await site.open(linkTo({ system: 'hdfs', duration: '20s' }));
  await choose(page, 'nn1', 'Power cut');
  await page.locator('.toast').getByText('Power cut nn1').waitFor();
  await skip(page, 20);
  const notice = page.locator('.notice');
  await notice.getByText(/An operator has to fail over to nn2/).waitFor();
  await notice.getByRole('button').click();
  await skip(page, 80);
  await notice.waitFor({ state: 'detached' });
  errors.none();
});

slowTest('a stuck system keeps its notice at the end of the run', async () => {
  const faults = [{ at: '3s', for: '1s', kind: 'crash', node: 'nn1' }];
  const { page, errors } = await site.open(linkTo({ system: 'hdfs', duration: '6s', faults }));
  await skip(page, 80);
  await page.locator('.notice button:disabled').waitFor();
  errors.none();
});

slowTest('conflicting settings get a warning, and the model says what it leaves out', async () => {
  const { page, errors } = await site.open(linkTo({ system: { algorithm: 'mongodb', params: { member: 'arbiter' } } }));
  await page.locator('.notice').getByText(/arbiter/).first().waitFor();
  const [manual] = await Promise.all([page.context().waitForEvent('page'), runMenu(page, 'About this model')]);
  await manual.getByRole('heading', { name: 'What it leaves out' }).waitFor();
  assert.match(manual.url(), /manual\/systems\/mongodb\/$/);
  await manual.close();
  errors.none();
});
