// The dashboard: adding Prometheus to a run, editing the query and the rules, and removing it again.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { gallery, suite } from './support.mjs';
import { menuItem, openDetails } from './workbench.mjs';

const site = suite();
const CRASH = linkTo({
  version: 1,
  duration: '20s',
  system: { pattern: 'leader_election', algorithm: 'raft', nodes: 3 },
  faults: [{ at: '3s', kind: 'crash', node: 'n1' }],
  view: { cursor: { time: '10s', events: 0 } },
});

test('Prometheus loads on demand, and its query and rules survive mistakes and a reload', async () => {
  const { page, errors } = await site.open(CRASH);
  const button = (name) => page.getByRole('button', { name });
  const query = page.getByRole('textbox', { name: 'PromQL query' });
  const twoTargets = page.getByRole('img', { name: /What your dashboard shows: 2(\. |$)/ });
  assert.equal(await page.evaluate(() => globalThis.netsplitParts.ready('prometheus')), false);
  await openDetails(page, 'Dashboard');
  await button('What would your dashboard have shown?').click();
  await page.locator('.alert-lane .alert-notified').first().waitFor();

  await query.fill('up');
  await query.press('Enter');
  await page.getByRole('list', { name: 'Chart legend' }).waitFor();
  assert.deepEqual(await axe(page, { within: '.dashboard' }), []);

  await query.fill('sum(up');
  await query.press('Enter');
  await page.locator('#query-error').waitFor();
  await query.press(')');
  await button('Run query').click();
  await twoTargets.waitFor();
  assert.deepEqual(await axe(page, { within: '.dashboard' }), []);

  await button('alert rules and settings').click();
  const expression = page.getByRole('textbox', { name: 'Expression' }).first();
  await page.getByRole('textbox', { name: 'Alert name' }).first().fill('NodeLost');
  await expression.fill('up ==');
  await button('Apply settings').click();
  await expression.and(page.locator('[aria-invalid=true]:focus')).fill('sum(up) < 3');
  await button('Apply settings').click();
  await twoTargets.waitFor();

  await page.reload();
  await page.locator('.alert-badge', { hasText: 'NodeLost' }).waitFor();
  assert.equal(await query.inputValue(), 'sum(up)');
  await button('alert rules and settings').click();
  await button('Add a rule').click();
  await page.locator('.alert-rule').nth(2).locator('input:focus').waitFor();
  await button('Remove Prometheus').click();
  await button('What would your dashboard have shown?').waitFor();
  errors.none();
});

slowTest('in a design, each job is in the legend, and Prometheus can be crashed and then removed', async () => {
  const { page, errors } = await site.open('?scenario=web-shop&story=0&autoplay=0');
  const button = (name) => page.getByRole('button', { name });
  await openDetails(page, 'Dashboard');
  await button('What would your dashboard have shown?').click();
  await button('am1').click();
  await menuItem(page, 'Crash').click();
  await button('am1 crashed').waitFor();

  const query = page.getByRole('textbox', { name: 'PromQL query' });
  await query.fill('sum by (job) (up)');
  await query.press('Enter');
  await page.getByRole('list', { name: 'Chart legend' }).getByText('checkout').waitFor();

  await button('alert rules and settings').click();
  await button('Remove Prometheus').click();
  await button('What would your dashboard have shown?').waitFor();
  await page.locator('.toast').getByRole('button', { name: 'Undo' }).click();
  await button('am1 crashed').waitFor();
  errors.none();
});

slowTest('on a phone, a lesson that asks for a query shows the editor, and Undo stays within the next step', async () => {
  const { id, ...document } = gallery().find((entry) => entry.id === 'lesson-monitoring');
  const step = document.lesson.steps.findIndex(({ title }) => title === 'Write a query') + 1;
  const phone = { viewport: { width: 390, height: 750 }, isMobile: true, hasTouch: true };
  const { page, errors } = await site.open(linkTo({ ...document, view: { step } }), phone);
  const query = page.getByRole('textbox', { name: 'PromQL query' });
  await query.fill('sum(http_requests_total)');
  await query.press('Enter');
  await page.getByRole('radio', { name: 'About 1,100' }).check();
  await page.getByRole('button', { name: 'Submit' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.getByRole('heading', { name: document.lesson.steps[step].title }).waitFor();
  // A lesson on a phone has no run bar.
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.run-bar .sub').click();
  assert.ok(await menuItem(page, 'Undo').isDisabled(), id);
  errors.none();
});
