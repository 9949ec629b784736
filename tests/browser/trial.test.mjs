// Replays with the settings of a "What if" card: trials on saved work, and comparisons with the old settings.

import assert from 'node:assert/strict';
import { axe } from './axe.mjs';
import { button, EDITORS } from './editors.mjs';
import { documentOf, linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { drawn, linkToGallery, ready, shot, suite } from './support.mjs';

const site = suite();
const notice = (page) => page.locator('.notice.trial');
const savedDesigns = (page) => page.evaluate(() => Object.entries(localStorage)
  .filter(([key]) => key.includes('design-')).map(([, item]) => JSON.parse(item)));
/** The load balancer has no settings of its own before the trial. */
const hasFix = (item) => Object.keys(documentOf(item.link).systems.find(({ name }) => name === 'lb').params ?? {}).length > 0;

async function replay(page, name = /^Replay with/) {
  await button(page, 'What happened').click();
  await page.getByRole('button', { name }).first().click({ timeout: 120_000 });
  await page.locator('.explanation').waitFor({ state: 'detached' });
}

/** Saves a design with a crash under the name "Mine", and starts a trial on it. */
async function startTrial() {
  const opened = await site.open(linkToGallery('job-pipeline', [{ at: '3s', kind: 'crash', node: 'uploads.n1' }], '6.5s'));
  const { page } = opened;
  await page.locator('[data-time="6500000000"]').waitFor({ state: 'attached' });
  await EDITORS.Designs.write(page, 'Mine');
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Saved' }).waitFor();
  const before = await savedDesigns(page);
  assert.equal(before.length, 1);
  await replay(page);
  await notice(page).getByText(/^Trial with “HAProxy: /).waitFor();
  return { ...opened, before };
}

slowTest('a trial changes no saved design until it is kept', async () => {
  const { page, errors, before } = await startTrial();
  await page.getByRole('heading', { name: 'Mine', exact: true }).waitFor();
  await page.getByRole('link', { name: 'Saved' }).waitFor({ state: 'hidden' });
  await shot(page, 'trial');
  assert.notEqual(await notice(page).evaluate((banner) => getComputedStyle(banner).marginBottom), '0px');
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);

  await button(page, 'Compare').click();
  await page.locator('.app.two').waitFor();
  assert.match(await page.locator('.run-bar .sub').innerText(), /HAProxy: .* vs\./);
  await page.keyboard.press('m');
  await page.locator('.app.two').waitFor({ state: 'detached' });
  await button(page, 'Discard').click();
  await notice(page).waitFor({ state: 'detached' });
  await page.keyboard.press('Control+z');
  await notice(page).waitFor();
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await page.locator('.app[inert]').waitFor({ state: 'attached' });
  await page.getByRole('link', { name: 'Build', exact: true }).filter({ visible: true }).last().click();
  await button(page, 'Keep').click({ trial: true });
  assert.deepEqual(await savedDesigns(page), before);

  await button(page, 'Keep').click();
  await page.getByRole('link', { name: 'Saved' }).waitFor();
  const after = await savedDesigns(page);
  assert.deepEqual(after.map(({ title }) => title), ['Mine']);
  assert.equal(hasFix(after[0]), true);
  assert.equal(hasFix(before[0]), false);
  await page.reload();
  await ready(page);
  await page.getByRole('heading', { name: 'Mine', exact: true }).waitFor();
  assert.equal(await notice(page).count(), 0);
  errors.none();
});

slowTest('a trial comes back after a reload and after Back, with its moment and its undo steps', async () => {
  const { page, errors, before } = await startTrial();
  await page.locator('.time svg[role=slider]').press('End');
  await page.locator('[data-playing=false]').waitFor({ state: 'attached' });
  const moment = await page.locator('[data-time]').first().getAttribute('data-time');
  assert.notEqual(moment, '0');
  const visitAnotherRun = async () => {
    await page.evaluate(() => { location.hash = '#scenario=five-servers'; });
    await notice(page).waitFor({ state: 'detached' });
    await page.goBack();
  };
  for (const comeBack of [() => page.reload(), visitAnotherRun]) {
    await comeBack();
    await notice(page).getByText(/^Trial with “HAProxy: .* The new settings are not saved/).waitFor();
    await page.locator(`[data-time="${moment}"]`).waitFor({ state: 'attached' });
    await page.keyboard.press('Control+z');
    await notice(page).waitFor({ state: 'detached' });
    await page.keyboard.press('Control+Shift+z');
    await notice(page).waitFor();
    assert.deepEqual(await savedDesigns(page), before);
  }
  await page.setViewportSize({ width: 390, height: 844 });
  await shot(page, 'trial-phone');
  await button(page, 'Discard').click();
  await notice(page).waitFor({ state: 'detached' });
  assert.deepEqual(await savedDesigns(page), before);
  await page.keyboard.press('Control+z');
  await notice(page).waitFor();
  await page.reload();
  await button(page, 'Keep').click();
  await notice(page).waitFor({ state: 'detached' });
  assert.deepEqual((await savedDesigns(page)).map(hasFix), [true]);
  errors.none();
});

slowTest('an edit during a trial keeps it, in the same design', async () => {
  const { page, errors } = await startTrial();
  await EDITORS.Designs.write(page, 'Still mine');
  await notice(page).waitFor({ state: 'detached' });
  assert.deepEqual((await savedDesigns(page)).map((item) => [item.title, hasFix(item)]), [['Still mine', true]]);
  errors.none();
});

slowTest("a trial in a review's run is kept in the design under review", async () => {
  const { page, errors } = await site.open(linkTo({
    version: 1,
    title: 'Shop',
    systems: [
      { name: 'users', system: 'users', params: { rate: 10 }, calls: 'proxy' },
      { name: 'proxy', system: 'haproxy', params: { retries: 0 }, calls: 'shop' },
      { name: 'shop', system: 'service', nodes: 2, params: { workers: 1, work: '50ms' } },
    ],
  }));
  await button(page, 'Review').click();
  await page.locator('.review tr', { hasText: /^shop/i }).locator('button.review-result').first().click({ timeout: 120_000 });
  await button(page, 'Back to the review').waitFor();
  await page.locator('.time svg[role=slider]').press('End');
  await page.locator('[data-playing=false]').waitFor({ state: 'attached' });
  await replay(page);
  await notice(page).waitFor();
  assert.deepEqual(await savedDesigns(page), []);
  await button(page, 'Keep').click();
  await notice(page).waitFor({ state: 'detached' });
  await drawn(page);
  const designs = await savedDesigns(page);
  assert.deepEqual(designs.map((item) => [item.title, documentOf(item.link).faults ?? []]), [['Shop', []]]);
  errors.none();
});

slowTest('Compare after a replay has the old value in run B', async () => {
  const partition = { at: '2s', for: '6s', kind: 'partition', groups: [['n1']] };
  const { page, errors } = await site.open(linkToGallery('one-primary', [partition], '10s'));
  await page.locator('[data-time="10000000000"]').waitFor({ state: 'attached' });
  await replay(page, /^Replay with .*timeout/i);
  assert.equal(await notice(page).count(), 0);
  await button(page, 'Compare').click();
  await page.locator('.app.two').waitFor();
  assert.match(await page.locator('.run-bar .sub').innerText(), /Failover timeout = 300\sms vs\. 3\ss/);
  errors.none();
});
