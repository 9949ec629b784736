// The status line, the stop at a violation, and why it is one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { gallery, shot, suite } from './support.mjs';
import { expandTimeline, inspect, showEvidence } from './workbench.mjs';

const site = suite();
const NO_VIOLATION = /^(Both guarantees hold|No violations so far)$/;
const audit = async (page) => assert.deepEqual((await axe(page)).map((found) => found.id), []);
const stopped = (page) => page.locator('.clock small').filter({ hasText: 'paused at a violation' }).waitFor({ timeout: 30_000 });
/** To the first mark on the lane of violations, once the whole run is there. */
const first = async (page) => {
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await page.locator('.clock small').filter({ hasText: 'end of the run' }).waitFor({ timeout: 30_000 });
  await expandTimeline(page);
  await page.locator('.vbtn').first().click();
  await stopped(page);
};
const time = (page) => page.locator('[data-time]').first().getAttribute('data-time').then(Number);

slowTest('a stale read that nobody ruled out does not stop the run; it is explained, and travels in the link', async () => {
  // n1 is cut off by hand together with a client, and goes on acknowledging; n2 takes over.
  const { page, context, errors } = await site.open('?scenario=acknowledged-then-gone&autoplay=0');
  const verdict = page.getByRole('region', { name: 'Verdict' });
  await verdict.getByText(NO_VIOLATION).waitFor();
  await expandTimeline(page);
  await page.locator('.speed').click();
  await page.getByRole('slider', { name: 'Speed' }).fill('860');
  await page.keyboard.press('Escape');
  await page.locator('.play').click();
  await page.locator('.clock small').filter({ hasText: 'end of the run' }).waitFor({ timeout: 30_000 });
  // What the story is about is told, in sober colours: none of it was promised.
  await verdict.getByText('Acknowledged writes were lost').waitFor();
  await verdict.getByText('Not guaranteed with these settings').waitFor();
  assert.equal(await page.locator('.verdict .alarm').count(), 0);
  assert.equal(await page.locator('.vmark:not(.never)').count(), 0);
  assert.ok(await page.locator('.vmark.never').count() > 1);
  await first(page);
  const at = await time(page);
  await verdict.getByText(/^Stale read at/).waitFor();

  // Why, by keys alone.
  await verdict.getByRole('button', { name: 'Show why' }).focus();
  await page.keyboard.press('Enter');
  await showEvidence(page);
  const why = page.getByRole('region', { name: 'Why is this a violation?' });
  await why.locator('.chain li').first().waitFor();
  const steps = await why.locator('.chain li').allInnerTexts();
  assert.ok(steps.length >= 3, steps.join());
  assert.match(steps.at(-2), /(read|started a read .* and got) \w+ = /);
  assert.match(steps.at(-1), /^Operation \d+ started after operation \d+ had finished, but it returned an older value/);
  assert.equal(await page.getByRole('button', { name: 'Back to the run' }).evaluate((back) => back === document.activeElement), true);
  const drawing = page.getByRole('region', { name: 'Operations around the violation' });
  assert.equal(await drawing.getByRole('img').count(), 1);
  assert.equal(await drawing.getByRole('button').count(), steps.length - 1);
  await shot(page, 'witness');
  await audit(page);

  // Its marks lead to its operations, on the drawing, in the sentences and on the time line; back leads back.
  await drawing.getByRole('button').first().click();
  await page.waitForFunction((at) => Number(document.querySelector('[data-time]').dataset.time) < at, at);
  const begun = await time(page);
  await verdict.getByText(NO_VIOLATION).waitFor();
  await page.locator('.wbtn').nth(1).click();
  await page.waitForFunction((begun) => Number(document.querySelector('[data-time]').dataset.time) > begun, begun);
  await why.getByRole('button', { name: /^Go to operation 1 at / }).click();
  await page.waitForFunction((begun) => Number(document.querySelector('[data-time]').dataset.time) === begun, begun);
  await page.getByRole('button', { name: /^Jump to \d/ }).click();
  await page.waitForFunction((at) => Number(document.querySelector('[data-time]').dataset.time) === at, at);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Show why' }).waitFor();
  assert.equal(await why.count(), 0);

  // Back before it there was nothing to explain; the mark on the time line leads there again.
  await page.getByRole('slider', { name: 'Timeline' }).focus();
  await page.keyboard.press('Home');
  await verdict.getByText(NO_VIOLATION).waitFor();
  await page.locator('.vbtn').first().click();
  await page.waitForFunction((at) => Number(document.querySelector('[data-time]').dataset.time) === at, at);
  await verdict.getByText(/^Stale read at/).waitFor();

  // Whoever opens the link sees the same verdict at the same moment.
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  const other = await context.newPage();
  await other.goto(link);
  await other.getByRole('region', { name: 'Verdict' }).getByText(/^Stale read at/).waitFor();
  assert.equal(await time(other), at);
  errors.none();
});

slowTest('the run stops once for a kind of violation that was ruled out, and goes on', async () => {
  const { page, errors } = await site.open('?scenario=broken-log-not-persisted&speed=5');
  await stopped(page);
  const at = await time(page);
  await page.locator('body').press('Space');
  await page.waitForFunction((at) => Number(document.querySelector('[data-time]').dataset.time) > at, at);
  errors.none();
});

slowTest('taking the cause out makes the run, and its verdict, anew', async () => {
  const { page, errors } = await site.open('?scenario=acknowledged-then-gone&autoplay=0');
  await first(page);
  await page.locator('.fbtn').first().focus();
  await page.keyboard.press('Delete');
  const verdict = page.getByRole('region', { name: 'Verdict' });
  await verdict.getByText(NO_VIOLATION).waitFor();
  assert.equal(await page.locator('.vbtn').count(), 0);
  await page.keyboard.press('Control+z');
  await verdict.getByText(/^Stale read at/).waitFor();
  errors.none();
});

slowTest('on a phone the reason opens as a sheet', async () => {
  const { page, errors } = await site.open('?scenario=fast-clock&speed=10', { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, colorScheme: 'light' });
  await page.locator('.status-result:is(.alarm,.warned)').waitFor({ timeout: 30_000 });
  // What a fast clock excuses does not stop the run: there may be more by now.
  assert.ok(await page.locator('.strip .vmark').count() >= 1, 'the strip shows when it was');
  await page.locator('.status-summary').tap();
  await page.getByRole('menuitem', { name: /Show why$/ }).first().tap();
  await showEvidence(page);
  await page.getByRole('heading', { name: 'Why is this a violation?' }).waitFor();
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.equal(wide, 0);
  await shot(page, 'witness-phone');
  await audit(page);
  errors.none();
});

slowTest('what is typed at one node is read at another, and travels in the link', async () => {
  const { page, context, errors } = await site.open('?scenario=drift-apart&autoplay=0');
  const at = async (node, line) => {
    await inspect(page, node);
    await page.getByRole('textbox', { name: new RegExp(`^Command for ${node}:`) }).fill(line);
    await page.keyboard.press('Enter');
  };
  const play = async (seconds) => {
    const goal = await time(page) + seconds * 1e9;
    await page.getByRole('slider', { name: 'Timeline' }).focus();
    while (await time(page) < goal) await page.keyboard.press('ArrowRight');
  };
  await at('n1', 'put x 1');
  await play(1);
  const answers = page.getByRole('list', { name: /^Responses/ });
  await answers.getByText(/^c\d wrote x = 1, acknowledged$/).waitFor();
  await at('n1', 'get x');
  await play(1);
  await answers.getByText(/^c\d read x = 1$/).waitFor();
  // Anti-entropy brings it to the others.
  await play(4);
  await at('n3', 'get x');
  await play(1);
  await page.waitForFunction(() => document.querySelectorAll('.console li').length === 3);
  await shot(page, 'console');
  await audit(page);

  await at('n3', 'drop table');
  await page.getByText(/^Unknown command\. Try put x 1/).waitFor();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  const other = await context.newPage();
  await other.goto(link);
  await inspect(other, 'n1');
  await other.waitForFunction(() => document.querySelectorAll('.console li').length === 3);
  errors.none();
});

slowTest('on a phone the menu has what the status line leaves out, and a scenario says at first what it is about', async () => {
  // A story has its captions instead.
  const scenario = { ...gallery().find(({ id }) => id === 'minority-leader'), id: undefined, moments: [], ending: undefined };
  const { page, errors } = await site.open(`?autoplay=0${linkTo(scenario)}`, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  const notes = page.getByRole('note', { name: 'Notes' });
  assert.match(await notes.innerText(), /^At 5 s a network partition/);
  await notes.getByRole('button', { name: 'Close the notes' }).tap();
  await notes.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'All 3 guarantees hold' }).tap();
  const menu = page.getByRole('dialog', { name: 'Guarantees' });
  await menu.getByText('Highest term').waitFor();
  assert.equal(await menu.getByText('Holds', { exact: true }).count(), 3);
  await audit(page);
  assert.equal((await page.locator('.verdict').boundingBox()).height, 44);
  errors.none();
});

test('the status line names a violation, its grade and the faults, and its menu explains them', async () => {
  const { page, errors } = await site.open('?scenario=disk-loss&autoplay=0');
  const verdict = page.getByRole('region', { name: 'Verdict' });
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await verdict.getByText('Assumption not met: a disk failed').waitFor();
  await verdict.getByText('n1 and n2 are down').waitFor({ state: 'attached' });
  assert.equal((await verdict.boundingBox()).height, 40);
  await verdict.getByRole('button', { name: 'An acknowledged write was lost' }).click();
  const menu = page.getByRole('dialog', { name: 'Guarantees' });
  await menu.getByRole('menuitem', { name: /^No total outage lasts.*Holds$/ }).waitFor();
  await audit(page);
  await menu.getByRole('menuitem', { name: /^Every read sees every write.*Show why$/ }).click();
  await showEvidence(page);
  await page.getByRole('region', { name: 'Why is this a violation?' }).waitFor();
  errors.none();
});

slowTest('faults that start together share a label on the timeline', async () => {
  const { page, errors } = await site.open('?scenario=etcd-no-quorum&autoplay=0');
  await page.getByRole('slider', { name: 'Timeline' }).getByText('Crash n1 and 2 more').waitFor();
  errors.none();
});

slowTest('an unmet assumption names its cause, and a failing backend is an active fault', async () => {
  for (const [id, ...texts] of [
    ['etcd-no-quorum', 'Assumption not met: nodes crashed'],
    ['shallow-check', 'Assumption not met: health checks could not remove the backend', 'b3 is failing'],
  ]) {
    const { page, errors } = await site.open(`?scenario=${id}&autoplay=0`);
    await page.getByRole('slider', { name: 'Timeline' }).press('End');
    for (const text of texts) await page.getByRole('region', { name: 'Verdict' }).getByText(text).waitFor({ state: 'attached' });
    errors.none();
    await page.close();
  }
});
