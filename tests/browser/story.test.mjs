// A story: its own pace, its moments, and its end; by pointer, by keys, on a phone, without motion.

import assert from 'node:assert/strict';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { gallery, shot, suite } from './support.mjs';
import { expandTimeline, runMenu } from './workbench.mjs';

const site = suite();
const STORY = { story: true };
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const now = (page) => page.locator('[data-time]').first().getAttribute('data-time').then(Number);
const reached = (page, time) => page.waitForFunction((time) => Number(document.querySelector('[data-time]').dataset.time) >= time, time, { timeout: 30_000 });
const audit = async (page) => (await axe(page)).map((found) => found.id);
/** A link to the story without its ending, so that its end card is the latency chart. */
const withoutEnding = () => `?autoplay=0${linkTo({ ...gallery().find(({ id }) => id === 'leader-crash'), id: undefined, ending: undefined })}`;

slowTest('a story opens just before its first moment, which comes within five seconds', async () => {
  const { page, errors } = await site.open('?scenario=leader-crash&autoplay=0', STORY);
  await page.locator('.moments').getByText('6 moments').waitFor();
  const opens = await now(page);
  assert.ok(opens >= 2.7e9 && opens < 3.7e9, String(opens));
  const told = page.getByRole('region', { name: 'Story' });
  await told.getByRole('heading', { name: 'About to happen' }).waitFor();
  assert.ok((await told.getByRole('status').innerText()).length > 20);
  assert.equal(await page.locator('.tool-row, .drawer').count(), 0, 'nothing but the story');
  assert.deepEqual(await audit(page), []);
  await shot(page, 'story');
  const start = Date.now();
  await page.keyboard.press('Space');
  await reached(page, 3.7e9);
  assert.ok(Date.now() - start < 8_000, `${Date.now() - start} ms on a busy machine`);
  await page.locator('.pacing').filter({ hasText: /^Paused for reading/ }).waitFor();
  await told.getByRole('heading', { name: 'What just happened' }).waitFor();
  await shot(page, 'story-slow');
  errors.none();
});

slowTest('one goes from moment to moment, and the end says what clients lived through', async () => {
  const { page, errors } = await site.open(withoutEnding(), STORY);
  const next = page.getByRole('button', { name: 'Next moment' });
  for (const at of [1, 2, 3, 4, 5, 6]) {
    await next.focus();
    await page.keyboard.press('Enter');
    await page.locator('.moments').getByText(`Moment ${at} of 6`).waitFor();
  }
  await page.getByRole('button', { name: 'Previous moment' }).click();
  await page.locator('.moments').getByText('Moment 5 of 6').waitFor();
  await next.click();
  await page.locator('.moments').getByText('Moment 6 of 6').waitFor();
  await next.click();
  const end = page.getByRole('region', { name: 'Impact on clients' });
  await end.getByRole('heading', { name: /^No request succeeded for .+ No acknowledged writes were lost\.$/ }).waitFor();
  // Beside the stage, never over it.
  const [card, stage] = [await end.boundingBox(), await page.locator('.stage').boundingBox()];
  assert.ok(card.x + card.width <= stage.x + 1, JSON.stringify({ card, stage }));
  assert.deepEqual(await audit(page), []);
  await shot(page, 'story-end');
  await end.getByRole('button', { name: 'Watch again' }).click();
  await page.locator('.moments').getByText('6 moments').waitFor();
  assert.equal(await end.count(), 0);
  errors.none();
});

slowTest('the workbench is one click away, and stays for who wants it', async () => {
  const { page, errors } = await site.open('?scenario=leader-crash&autoplay=0', STORY);
  await page.getByRole('button', { name: 'Open the workbench' }).click();
  await expandTimeline(page);
  assert.equal(await page.locator('.line-area .smark').count(), 6, 'the moments are on the time line');
  await page.reload();
  await page.locator('.tool-row').waitFor();
  await runMenu(page, 'Watch as a story');
  await page.getByRole('region', { name: 'Story' }).waitFor();
  errors.none();
});

slowTest('who sets the speed has it, and can give it back', async () => {
  const { page, errors } = await site.open('?scenario=leader-crash&autoplay=0', STORY);
  const own = page.getByRole('menuitemradio', { name: 'Story speed' });
  const speed = page.getByRole('button', { name: /^Speed: / });
  await speed.click();
  assert.equal(await own.getAttribute('aria-checked'), 'true');
  await page.keyboard.press('Escape');
  await own.waitFor({ state: 'detached' });
  await page.keyboard.press(']');
  await page.locator('.pacing').filter({ hasText: /^Manual speed/ }).waitFor();
  await speed.click();
  assert.equal(await own.getAttribute('aria-checked'), 'false');
  await own.click();
  await page.locator('.pacing').filter({ hasText: /^Manual speed/ }).waitFor({ state: 'detached' });
  // An address that names a speed keeps it.
  await page.goto(`${site.server.url}?scenario=leader-crash&autoplay=0&speed=0.5`);
  await page.locator('.pacing').filter({ hasText: /^Manual speed/ }).waitFor();
  errors.none();
});

slowTest('a phone has the sentence, the moments and the end as well', async () => {
  const { page, errors } = await site.open(withoutEnding(), { ...STORY, ...PHONE, colorScheme: 'light' });
  await page.locator('.moments').getByText('6 moments').waitFor();
  await shot(page, 'story-phone');
  const next = page.getByRole('button', { name: 'Next moment' });
  const box = await next.boundingBox();
  assert.ok(box.width >= 44 && box.height >= 44, JSON.stringify(box));
  for (let at = 1; at <= 6; at += 1) {
    await next.tap();
    await page.locator('.moments').getByText(`Moment ${at} of 6`).waitFor();
  }
  await next.tap();
  await page.getByRole('region', { name: 'Impact on clients' }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
  await shot(page, 'story-end-phone');
  errors.none();
});

slowTest('without motion the pace becomes steps', async () => {
  const { page, errors } = await site.open('?scenario=leader-crash&autoplay=0', { ...STORY, reducedMotion: 'reduce' });
  await page.locator('.moments').getByText('6 moments').waitFor();
  const seen = new Set([await now(page)]);
  await page.keyboard.press('Space');
  for (let look = 0; look < 30; look += 1) {
    seen.add(await now(page));
    await page.waitForTimeout(100);
  }
  assert.ok(seen.size > 1 && seen.size < 20, `${seen.size} pictures in three seconds`);
  await reached(page, 3.7e9);
  errors.none();
});
