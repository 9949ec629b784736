// The trace of a request: reaching it from the timeline, choosing another request, and finding a fix.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { drawn, shot, story, suite } from './support.mjs';
import { expandTimeline, showEvidence } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
/** Without the map's dots. An audit waits for animations to end, and those of a paused run never do. */
const STILL = { reducedMotion: 'reduce' };

/** The story of the double charge, without its narration, paused after the provider has recovered. */
const { systems, faults, network } = JSON.parse(readFileSync(story('orders-double-charge'), 'utf8'));
const RUN = { version: 1, duration: '12s', network, systems, faults, view: { cursor: { time: '11s', events: 0 } } };
const ORDERS = linkTo(RUN);

const button = (page, name) => page.getByRole('button', { name, exact: true });
const headline = (page, name) => page.locator('.build-trace').getByRole('heading', { name }).waitFor();
const total = (page, label) => page.locator('.build-counts dl>div', { hasText: label }).locator('dd');
const noViolations = async (page) => assert.deepEqual(
  (await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

/** Returns the position on the screen of the first dot for an end-to-end problem. */
async function flaggedDot(page) {
  // The dots move until the run has reached the link's cursor and the timeline has been drawn at its new size.
  await page.locator('[data-time="11000000000"] .timeline-toggle[aria-expanded=true]').waitFor();
  await drawn(page);
  return page.locator('.build-requests .flagged[d^=M]').evaluate((path) => {
    const { x, y } = path.getPointAtLength(0).matrixTransform(path.getScreenCTM());
    return [x, y];
  });
}

test('a dot in the timeline opens its trace, from which any other request can be reached', async () => {
  const { page, errors } = await site.open(ORDERS, STILL);
  await expandTimeline(page);
  await page.mouse.click(...await flaggedDot(page));
  await headline(page, /orders were charged twice/);
  await page.locator('.build-waterfall').getByText('Checkout gives up here').first().waitFor();
  await page.locator('.build-waterfall').getByText('Charged again').waitFor();
  await shot(page, 'build-trace');
  await noViolations(page);

  const field = page.getByRole('textbox', { name: 'Request' });
  await field.fill('99999');
  await field.press('Enter');
  await page.locator('.toast', { hasText: '99999' }).waitFor();
  await field.fill('7');
  await field.press('Enter');
  await headline(page, /^Request 7 was answered/);
  await button(page, 'Next request').click();
  await headline(page, /^Request 8 was answered/);

  await page.keyboard.press('Escape');
  await button(page, 'Trace the request nearest to the playhead').press('Enter');
  await page.getByText(/It was sent 10\.\d+\ss into the run/).waitFor();
  errors.none();
});

slowTest('a request can be followed into the replication of its database, where a message can be dropped', async () => {
  const checkout = { name: 'checkout', system: 'service', nodes: 1, steps: [{ do: 'write', to: 'db' }] };
  const users = { name: 'users', system: 'users', params: { rate: 20 }, calls: 'checkout' };
  const db = { name: 'db', title: 'PostgreSQL', system: 'postgresql', nodes: 3 };
  const view = { cursor: { time: '3s', events: 0 } };
  const { page, errors } = await site.open(linkTo({ version: 1, duration: '5s', systems: [users, checkout, db], view }), STILL);
  await expandTimeline(page);
  await button(page, 'Trace the request nearest to the playhead').press('Enter');
  await button(page, 'Previous request').click();
  await page.locator('.build-waterfall').getByRole('button', { name: 'PostgreSQL' }).click();
  await page.locator('.causes').getByText(/^users\./).first().waitFor();
  await page.locator('.causes [aria-current=true]', { hasText: 'db.n1' }).waitFor();
  await page.locator('.effects').getByRole('button', { name: /db\.n2.*Replicate/ }).first().click();
  await shot(page, 'build-follow');
  await noViolations(page);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Trace (JSON Lines)').click()]);
  assert.match(readFileSync(await download.path(), 'utf8'), /"instance":"db".*"message":"Replicate"/);
  await button(page, 'Inspect this message').click();
  await button(page, 'Drop').click();
  await page.getByText('TCP sends the message again').waitFor();
  errors.none();
});

slowTest('a trace opens the explanation, which replays the run with a fix', async () => {
  const { page, errors } = await site.open(ORDERS, STILL);
  await button(page, 'Show why').click();
  await showEvidence(page);
  await button(page, 'Find a fix').click();
  await page.locator('.build-trace').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: /^Replay with .*Idempotency key/ }).click();
  await page.getByText('No customer was charged twice').first().waitFor();
  errors.none();
});

slowTest('a compared setting shows its effect on the totals, and can be kept and undone', async () => {
  const compare = { params: { 'checkout.1.idempotency_key': true } };
  const { page, errors } = await site.open(linkTo({ ...RUN, compare, view: { ...RUN.view, compare: true } }), STILL);
  await page.locator('[data-time="11000000000"]').first().waitFor();
  await total(page, 'Orders charged more than once').filter({ hasText: /^A[1-9]/ }).waitFor();
  await total(page, 'Orders charged more than once').filter({ hasText: /^B0$/ }).waitFor();
  await shot(page, 'build-fork');
  await noViolations(page);

  await total(page, 'Orders charged more than once').getByRole('button').click();
  await button(page, 'B').click();
  await page.locator('.build-waterfall').getByText('Recognized as a retry').waitFor();

  await button(page, 'Keep B').click();
  await page.waitForFunction(() => Number(document.querySelector('[data-time]').dataset.time) >= 11e9);
  await page.getByText('No customer was charged twice').waitFor();
  await page.keyboard.press('Control+z');
  await total(page, 'Orders charged more than once').filter({ hasText: /^A[1-9]/ }).waitFor();
  errors.none();
});

slowTest('a phone traces a request from the tool row, or by tapping its dot', async () => {
  const { page, errors } = await site.open(ORDERS, PHONE);
  await button(page, 'Trace a request').tap();
  await page.locator('.build-waterfall').waitFor();
  await page.keyboard.press('Escape');
  await expandTimeline(page);
  await page.touchscreen.tap(...await flaggedDot(page));
  await headline(page, /orders were charged twice/);
  assert.ok(await page.locator('.build-trace').evaluate((trace) => trace.scrollWidth <= trace.clientWidth));
  await shot(page, 'build-trace-phone');
  errors.none();
});
