// The review of a design: its workers, its replays, its sizing and its exports.

import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { ready, suite, workersEnded } from './support.mjs';

const site = suite();
const SHOP = {
  version: 1,
  title: 'Shop',
  systems: [
    { name: 'users', system: 'users', params: { rate: 10 }, calls: 'shop' },
    { name: 'shop', title: '<i>shop', system: 'service', nodes: 1, params: { workers: 1, work: '50ms' } },
  ],
  objectives: ['p50 < 400ms', 'errors < 20%'],
};

test('a review replays its results, exports them, and follows the design', async () => {
  const { page, errors } = await site.page({ reducedMotion: 'reduce' });
  let workers = 0;
  page.on('worker', () => { workers += 1; });
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const answer = () => page.locator('.review-answer:has(.review-basis) .review-headline').first().innerText();
  const sizes = (hasText) => page.locator('.review-sizes', { hasText }).waitFor();
  await page.goto(site.server.url + linkTo(SHOP));
  await ready(page);
  assert.equal(await page.evaluate('netsplitParts.ready("review")'), false);

  await click('Review');
  await page.getByLabel('Target load').fill('40');
  await page.keyboard.press('Enter');
  await sizes('2 more than now');
  const original = await answer();
  assert.match(original, /<i>shop saturates first/);
  assert.ok(workers > 0);
  assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

  workers = 0;
  await page.locator('button.review-result').first().press('Enter');
  await page.getByRole('heading', { name: '<i>shop: One instance killed' }).waitFor();
  await click('Back to the review');
  await page.locator('.review-result:focus').waitFor();
  await page.locator('[data-point]').first().click();
  await page.getByRole('heading', { name: 'The design at' }).waitFor();
  await page.goBack();
  assert.deepEqual([await answer(), workers], [original, 0]);

  const [download] = await Promise.all([page.waitForEvent('download'), click('JSON')]);
  assert.equal((await json(await download.createReadStream())).headlines[0].text, original);

  await page.locator('button.review-result').first().click();
  await page.getByRole('button', { name: 'Back to the review' }).waitFor();
  await page.getByRole('link', { name: 'Build', exact: true }).click();
  await page.locator('.review-open').waitFor();
  assert.equal(await page.locator('.build-card').count(), 2, 'Build returns from a replay to the design');
  await click('Review');
  assert.equal(await answer(), original);

  await click('Apply');
  await sizes('as now');
  assert.notEqual(await answer(), original);
  await page.keyboard.press('Control+z');
  await sizes('2 more than now');
  await page.keyboard.press('Escape');
  await page.locator('.review-open:focus').waitFor();
  await workersEnded(page);
  errors.none();
});
