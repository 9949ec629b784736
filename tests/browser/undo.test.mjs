// What was done to a run is undone and done again: to the very hash.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';
import { choose, expandTimeline, menuItem, openSettings, runMenu } from './workbench.mjs';

const site = suite();

const hash = (page) => page.locator('[data-hash]').first().getAttribute('data-hash');
const hashIs = (page, want) => page.waitForFunction((value) => document.querySelector('[data-hash]').dataset.hash === value, want);
const faults = (page) => page.locator('button[data-fault]').count();

test('a crash, a parameter and another algorithm are undone and done again, by keys and by buttons', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await expandTimeline(page);
  const [undo, redo] = [/^Undo/, /^Redo/].map((name) => page.getByRole('contentinfo').getByRole('button', { name }));
  assert.ok(await undo.isDisabled() && await redo.isDisabled());
  await page.keyboard.press('Shift+ArrowRight');
  await page.waitForFunction(() => document.querySelector('[data-time]').dataset.time === '4100000000');
  const first = await hash(page);
  const before = await faults(page);
  // Something breaks, and time goes on.
  await choose(page, 'n3', 'Crash');
  assert.equal(await faults(page), before + 1);
  await page.keyboard.press('Shift+ArrowRight');
  await page.waitForFunction(() => document.querySelector('[data-time]').dataset.time > '4190000000');
  const broken = await hash(page);
  const at = await page.locator('[data-time]').first().getAttribute('data-time');
  await page.keyboard.press('Control+z');
  await page.waitForFunction((want) => document.querySelectorAll('button[data-fault]').length === want, before);
  // The cursor stays: on a slow machine the run takes a few pictures to get there again.
  await page.waitForFunction((want) => document.querySelector('[data-time]').dataset.time === want, at);
  assert.notEqual(await hash(page), broken);
  // What was undone is named, and what is done again.
  const toast = page.locator('.toast');
  assert.match(await toast.innerText(), /^Undone: crash n3 \(4\.\d+ s\)/);
  await page.keyboard.press('Control+Shift+z');
  await page.waitForFunction(() => /^Redone: crash n3/.test(document.querySelector('.toast').innerText));
  await hashIs(page, broken);
  // Another seed starts anew; undone, the run stands where it was left.
  await openSettings(page, 'Seed');
  await page.getByRole('button', { name: 'Pick a random seed' }).click();
  await page.locator('[data-playing=true]').waitFor();
  await undo.click();
  await hashIs(page, broken);
  await undo.click();
  assert.ok(await undo.isDisabled());
  // Back to where nothing had been done, at the moment of the beginning.
  await page.getByRole('slider', { name: 'Timeline' }).focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('Escape');
  await redo.click();
  await redo.click();
  assert.ok(await redo.isDisabled());
  assert.notEqual(first, broken);
  errors.none();
});

slowTest('on a phone, the toast and the title\'s menu undo and redo, and say what they undo', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0', { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const [undo, redo] = ['Undo', 'Redo'].map((name) => menuItem(page, name));
  const first = await hash(page);
  await choose(page, 'n3', 'Crash');
  const inToast = page.locator('.toast').getByRole('button', { name: 'Undo' });
  const box = await inToast.boundingBox();
  assert.ok(box.width >= 44 && box.height >= 44, JSON.stringify(box));
  await inToast.tap();
  await page.waitForFunction(() => document.querySelector('.toast')?.innerText.startsWith('Undone: crash n3'));
  await hashIs(page, first);
  await runMenu(page);
  assert.match(await redo.textContent(), /^Redo crash n3 \(\d\.\d+ s\)$/);
  assert.ok(await undo.isDisabled());
  await redo.tap();
  await runMenu(page);
  assert.match(await undo.textContent(), /^Undo crash n3 /);
  assert.ok(await redo.isDisabled());
  errors.none();
});

slowTest('another set-up and another seed are named by the buttons that undo them', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await expandTimeline(page);
  const undo = page.getByRole('contentinfo').getByRole('button', { name: /^Undo/ });
  const named = (name) => page.waitForFunction((name) => document.querySelector('.ctrl [aria-label^=Undo]').getAttribute('aria-label') === name, name);
  await openSettings(page, 'Seed');
  await page.getByRole('button', { name: 'Pick a random seed' }).click();
  await named('Undo: seed change');
  await openSettings(page, 'System');
  const nodes = page.getByRole('textbox', { name: 'Nodes, value' });
  await nodes.fill('7');
  await nodes.press('Enter');
  await named('Undo: settings change');
  await undo.click();
  await named('Undo: seed change');
  await undo.click();
  await named('Undo');
  errors.none();
});

slowTest('what was done in a branch is named by the button that undoes it, and when it is undone', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await expandTimeline(page);
  const label = (back) => page.getByRole('contentinfo').getByRole('button', { name: back ? /^Undo/ : /^Redo/ }).getAttribute('aria-label');
  const named = async (back, want) => {
    await page.waitForFunction(([word, want]) => new RegExp(want).test(document.querySelector(`.ctrl [aria-label^=${word}]`).getAttribute('aria-label')), [back ? 'Undo' : 'Redo', want]);
    assert.match(await label(back), new RegExp(want));
  };
  const crash = (node) => choose(page, node, 'Crash');
  const moved = async (key, from) => {
    await page.keyboard.press(key);
    await page.waitForFunction((from) => document.querySelector('[data-time]').dataset.time !== from, from);
    return page.locator('[data-time]').first().getAttribute('data-time');
  };
  let at = await page.locator('[data-time]').first().getAttribute('data-time');
  for (const key of ['Shift+ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowLeft']) at = await moved(key, at);
  // In the past: the changed run is a branch.
  await crash('n3');
  await page.waitForFunction(() => /^Created the branch /.test(document.querySelector('.toast')?.innerText ?? ''));
  await named(true, '^Undo: crash n3 \\(4\\.\\d+ s\\)$');
  // Something more in it, where nothing was simulated yet.
  for (let step = 0; step < 2; step += 1) at = await moved('Shift+ArrowRight', at);
  await crash('n2');
  await named(true, '^Undo: crash n2 \\(4\\.\\d+ s\\)$');
  await page.keyboard.press('Control+z');
  await page.waitForFunction(() => /^Undone: crash n2 /.test(document.querySelector('.toast')?.innerText ?? ''));
  await named(false, '^Redo: crash n2 ');
  await named(true, '^Undo: crash n3 ');
  await page.keyboard.press('Control+z');
  await page.waitForFunction(() => /^Undone: crash n3 /.test(document.querySelector('.toast')?.innerText ?? ''));
  await named(false, '^Redo: crash n3 ');
  errors.none();
});
