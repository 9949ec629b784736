// The gallery: a page of its own over the run, found by words, walked by keys, left again without a trace on the run.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { ready, shot, suite } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();
const cards = (page) => page.locator('.scene');
const ids = (page) => cards(page).evaluateAll((all) => all.map((card) => card.dataset.scenario));

slowTest('what students say finds what shows it, and the list stays in the address', async () => {
  const { page, errors } = await site.open('');
  await page.evaluate(() => { location.hash = '#gallery'; });
  await heading(page, 'Explore');
  await page.waitForFunction(() => document.activeElement.type === 'search');
  const all = await cards(page).count();
  for (const [words, shown] of [['sharding', 'one-more-shard'], ['split brain', 'minority-leader'], ['two leaders', 'minority-leader'],
    ['retries', 'outage-outlives-cause'], ['CAP', 'drift-apart'], ['stlae', 'deposed-leader-reads'], ['lag', 'try-a-copy'],
    ['what happens when the leader crashes', 'leader-crash']]) {
    await page.locator('.pagefind').fill(words);
    await page.waitForFunction((id) => document.querySelector(`[data-scenario=${id}]`), shown);
    assert.ok((await ids(page)).slice(0, 8).includes(shown), `${words}: ${await ids(page)}`);
  }
  assert.match(page.url(), /#gallery&find=what\+happens/);
  await page.locator('.pagefind').fill('xyzzy');
  await page.getByText('No scenarios match.').waitFor();
  await page.keyboard.press('Escape');
  await page.waitForFunction((all) => document.querySelectorAll('.scene').length === all, all);
  errors.none();
});

slowTest('every card has a picture of its own cluster', async () => {
  const { page, errors } = await site.open('#gallery&pattern=leader_election');
  await page.locator('.scene .pic').first().waitFor();
  const pictures = await page.locator('.scene .frame').evaluateAll((all) => all.map((frame) => frame.innerHTML));
  assert.ok(pictures.length > 20 && pictures.every((picture) => /<(path|rect)/.test(picture)));
  assert.ok(new Set(pictures).size > pictures.length * 0.6, 'they differ');
  errors.none();
});

slowTest('mistakes stand apart, systems and patterns narrow the list', async () => {
  const { page, errors } = await site.open('#gallery');
  const group = page.getByRole('group', { name: 'Pattern' });
  await group.getByRole('button', { name: /^Shard/ }).click();
  assert.ok((await ids(page)).includes('hot-key'));
  await group.getByRole('button', { name: /^Planted bugs/ }).click();
  assert.ok((await ids(page)).every((id) => id.startsWith('broken-')));
  await group.getByRole('button', { name: /^All scenarios/ }).click();
  await page.getByRole('combobox', { name: 'System' }).selectOption('zookeeper');
  const found = await ids(page);
  const first = found.findIndex((id) => id.startsWith('broken-'));
  assert.ok(first > 0 && found.slice(first).every((id) => id.startsWith('broken-')), found.join());
  errors.none();
});

test('Escape and Back return to the run as it was, a card opens another one', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader');
  await page.getByRole('contentinfo').getByRole('button', { name: 'Pause', exact: true }).click();
  const at = () => page.locator('[data-time]').first().getAttribute('data-time');
  const before = await at();
  const title = page.getByRole('heading', { level: 1, name: 'Two leaders at once' });
  await page.getByRole('link', { name: 'Explore', exact: true }).click();
  await heading(page, 'Explore');
  assert.equal(await page.title(), 'Explore · netsplit');
  await page.keyboard.press('Escape');
  await title.waitFor();
  assert.equal(await at(), before);
  assert.match(page.url(), /\?scenario=minority-leader&first=0$/);
  assert.match(await page.title(), /^Two leaders/);
  await page.goBack();
  await heading(page, 'Explore');
  await page.goBack();
  await title.waitFor();
  assert.equal(await at(), before);
  await page.goForward();
  await heading(page, 'Explore');
  await page.locator('.pagefind').fill('hot key');
  await page.locator('[data-scenario=hot-key]').click();
  await heading(page, 'Another node does not help with a hot key');
  assert.match(page.url(), /\?scenario=hot-key$/);
  // The way back leads to what had been found.
  await page.goBack();
  await heading(page, 'Explore');
  assert.equal(await page.locator('.pagefind').inputValue(), 'hot key');
  errors.none();
});

slowTest('by keys alone: find, walk, open', async () => {
  const { page, errors } = await site.open('');
  await page.evaluate(() => { location.hash = '#gallery'; });
  await page.waitForFunction(() => document.activeElement.type === 'search');
  await page.keyboard.press('ArrowDown');
  const here = () => page.evaluate(() => document.activeElement.dataset.scenario);
  const list = await ids(page);
  assert.equal(await here(), list[0]);
  await page.keyboard.press('ArrowRight');
  assert.equal(await here(), list[1]);
  await page.keyboard.press('ArrowDown');
  const below = await here();
  assert.ok(list.indexOf(below) > 2, below);
  await page.keyboard.press('ArrowUp');
  assert.equal(await here(), list[1]);
  await page.keyboard.press('/');
  await page.keyboard.type('failover');
  await page.waitForFunction(() => /failover/.test(location.hash));
  await page.keyboard.press('ArrowDown');
  const title = await page.evaluate(() => document.activeElement.querySelector('b').textContent);
  await page.keyboard.press('Enter');
  await heading(page, title);
  errors.none();
});

for (const [name, options] of [['dark', { colorScheme: 'dark' }], ['light', { colorScheme: 'light' }], ['phone', PHONE]]) {
  slowTest(`axe finds nothing, and all of it fits: ${name}`, async () => {
    const { page, errors } = await site.open('#gallery', options);
    await page.locator('.scene .pic').first().waitFor();
    for (const where of ['', '&find=retries', '&pattern=mistakes']) {
      await page.evaluate((hash) => { location.hash = hash; }, `#gallery${where}`);
      await page.waitForTimeout(300);
      const violations = await axe(page);
      assert.deepEqual(violations.map(({ id, nodes }) => `${where} ${id} ${nodes[0].html.slice(0, 200)}`), []);
      assert.equal(await page.evaluate(() => document.querySelector('.pages').scrollWidth - innerWidth), 0);
    }
    await page.evaluate(() => { location.hash = '#gallery'; });
    await page.waitForTimeout(200);
    await shot(page, `gallery-${name}`);
    errors.none();
  });
}

slowTest('a first visit may begin here, and an embed has no such page', async () => {
  const { page, errors } = await site.open('#gallery', { first: true });
  await heading(page, 'Explore');
  await page.keyboard.press('Escape');
  await page.getByRole('heading', { level: 2, name: 'Six servers share the work' }).waitFor();
  const embed = await site.open('?embed=1&scenario=slow-backend#gallery');
  await ready(embed.page);
  assert.equal(await embed.page.locator('.pages').count(), 0);
  errors.none();
});
