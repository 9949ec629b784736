// The live caption, the service state, and "What happened".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { linkToGallery, suite } from './support.mjs';
import { switchSystem } from './workbench.mjs';

const site = suite();

/** Kafka's leader crashes at 4 s. */
const failover = (time) => linkTo({
  version: 1,
  duration: '30s',
  system: { algorithm: 'kafka' },
  faults: [{ at: '4s', kind: 'crash', node: 'leader' }],
  view: { cursor: { time } },
});
const reaches = (page, seconds) => page.locator(`[data-time="${seconds * 1e9}"]`).waitFor({ state: 'attached' });

test('the caption names the wait and its setting, and "What happened" leads to a shorter outage', async () => {
  const { page, errors } = await site.open(failover('16s'));
  await reaches(page, 16);
  const [caption, verdict] = [page.locator('.live-caption'), page.getByRole('region', { name: 'Verdict' })];
  await verdict.getByText('Serving').waitFor();
  await caption.getByRole('button', { name: 'What happened' }).click();
  const report = page.getByRole('region', { name: 'What happened' });
  await report.getByRole('heading', { name: /^No request succeeded for [\d.]+ s$/ }).waitFor();
  await report.getByText(/Requests were back to normal [\d.]+ s after the fault/).waitFor();
  await report.getByRole('row', { name: /Slowest request/ }).waitFor();
  const replay = report.getByRole('button', { name: /^Replay with/ }).first();
  await replay.waitFor();
  assert.deepEqual((await axe(page)).map((found) => found.id), []);

  await report.getByRole('button', { name: /Waiting\./ }).first().click();
  await reaches(page, 4);
  await caption.getByText(/session to expire/).waitFor();
  await caption.getByRole('button', { name: 'broker.session.timeout.ms' }).click();
  await page.locator('.drawer [data-param] :focus').waitFor();
  errors.none();
});

slowTest('an outage is Down, and a phone has room for the whole caption', async () => {
  const { page, errors } = await site.open(failover('8s'), { viewport: { width: 390, height: 844 } });
  await reaches(page, 8);
  await page.locator('.service').getByText('Down').waitFor();
  await page.getByRole('button', { name: 'Heal all' }).waitFor();
  assert.ok(await page.locator('.live-lines').evaluate((text) => text.scrollHeight <= text.clientHeight + 1));
  errors.none();
});

slowTest('a phone offers Partition during a fault', async () => {
  const { page, errors } = await site.open(failover('8s'), { viewport: { width: 390, height: 844 } });
  await page.locator('.service').getByText('Down').waitFor();
  await page.getByRole('button', { name: 'Heal all' }).click({ trial: true });
  await page.getByRole('button', { name: 'Partition', exact: true }).click();
  await page.locator('.aimbar').waitFor();
  errors.none();
});

slowTest('the counters stay beside a violation on a laptop', async () => {
  const partition = { at: '2s', for: '6s', kind: 'partition', groups: [['n1', 'c1']] };
  const { page, errors } = await site.open(linkToGallery('one-primary', [partition], '10s'));
  await page.locator('.service + .warned').waitFor();
  for (const width of [1440, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await page.locator('.verdict .counter', { hasText: 'Writes lost' }).waitFor();
    assert.ok(await page.locator('.verdict').evaluate((line) => line.scrollWidth <= line.clientWidth));
  }
  await page.setViewportSize({ width: 1024, height: 900 });
  await page.getByRole('button', { name: 'Partition', exact: true }).waitFor();
  assert.ok(await page.locator('.key-settings').evaluate((row) => row.scrollWidth <= row.clientWidth), 'All settings fits');
  errors.none();
});

slowTest('a healthy run has no red mark for a property that was never promised', async () => {
  const { page, errors } = await site.open('');
  await switchSystem(page, 'broadcast');
  const mark = page.locator('.live-text', { hasText: 'first.' }).locator('xpath=preceding-sibling::i');
  await mark.waitFor();
  assert.equal(await mark.locator('.c-bad').count(), 0);
  errors.none();
});

slowTest('an embed links to its moment, and an embedded story downloads no narration', async () => {
  const { page, errors } = await site.open(`?embed=1${failover('8s')}`);
  const link = page.getByRole('link', { name: 'What happened' });
  await link.focus();
  await page.locator('.what-happened[href*="#s="]').waitFor();
  errors.none();

  const story = await site.open('?embed=1&scenario=minority-leader');
  const names = () => performance.getEntriesByType('resource').map(({ name }) => name);
  // The text for screen readers is requested at the same time as the narration would be.
  await story.page.waitForFunction(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('speech')));
  assert.deepEqual((await story.page.evaluate(names)).filter((name) => name.includes('narration')), []);
  story.errors.none();
});

slowTest('a story about a fault starts with the steps of its report', async () => {
  const { page, errors } = await site.open(failover('16s'));
  await reaches(page, 16);
  await page.getByRole('button', { name: 'Make a story' }).click();
  await page.locator('#app').getByText(/The controller fences b/).first().waitFor({ state: 'attached' });
  errors.none();
});
