// Reload, Back and Forward keep the run and what hands did to it.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { slowTest } from './slow.mjs';
import { CLI, drawn, ready, story, suite } from './support.mjs';
import { choose } from './workbench.mjs';

const site = suite({}, { serviceWorker: true });

const root = (page) => page.locator('[data-hash]').first();
const hash = (page) => root(page).getAttribute('data-hash');
const hashIs = (page, want) => page.waitForFunction((value) => document.querySelector('[data-hash]')?.dataset.hash === value, want);
const faults = (page) => page.locator('.time .fblock').count();
const crash = (page, name) => choose(page, name, 'Crash');

test('a crash by hand is still there after a reload, and after going elsewhere and back', async () => {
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
