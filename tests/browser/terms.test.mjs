// Words that explain themselves: by pointer, by keyboard and by touch; dismissible, hoverable, persistent (WCAG 1.4.13).

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { drawn, shot, suite } from './support.mjs';
import { inspect } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const RAFT = '?scenario=minority-leader&autoplay=0';
const GLOSSARY = JSON.parse(readFileSync(new URL('../../static/glossary.json', import.meta.url), 'utf8'));

const definition = (id) => GLOSSARY.find((term) => term.id === id).text;
const said = (page) => page.locator('.explained');
const gone = (page) => said(page).waitFor({ state: 'detached' });

/** Opens a paused run at a moment when the legend has this term. During playback, the legend's entries come and go. */
async function openWithTerm(term, options) {
  const { page, errors } = await site.open(RAFT, options);
  const word = page.locator(`.legend [data-term=${term}]`);
  for (let steps = 0; await word.count() === 0; steps += 1) {
    assert.ok(steps < 200, `the legend never lists ${term}`);
    await page.keyboard.press('ArrowRight');
    await drawn(page);
  }
  return { page, errors, word };
}

slowTest('under a pointer: it stays while the pointer is on it, and Escape takes it away alone', async () => {
  const { page, errors, word } = await openWithTerm('heartbeat');
  await word.hover();
  await said(page).getByText(definition('heartbeat')).waitFor();
  await page.locator('.legend [data-term=heartbeat][aria-describedby=explained]').waitFor();
  await said(page).hover();
  await page.waitForTimeout(700);
  assert.equal(await said(page).count(), 1);
  const violations = await axe(page, { within: ['.explained', '.legend'] });
  assert.deepEqual(violations.map(({ id }) => id), []);
  await shot(page, 'term');
  await page.mouse.move(700, 500);
  await gone(page);
  await inspect(page, 'n1');
  await word.hover();
  await said(page).waitFor();
  await page.keyboard.press('Escape');
  await gone(page);
  assert.ok(await page.locator('.nodes [aria-pressed=true]').count(), 'the node is still selected');
  errors.none();
});

slowTest('with the focus it is said as well, and Enter leads into the glossary', async () => {
  const { page, errors, word } = await openWithTerm('heartbeat');
  await word.focus();
  await said(page).getByText(definition('heartbeat')).waitFor();
  assert.equal(await page.locator('#explained').textContent(), definition('heartbeat'));
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement.id === 'glossary/heartbeat');
  await gone(page);
  await page.keyboard.press('Escape');
  await page.getByRole('heading', { level: 1, name: 'Two leaders at once' }).waitFor();
  errors.none();
});

slowTest('the first touch explains, the second one leads on', async () => {
  const { page, errors, word } = await openWithTerm('heartbeat', PHONE);
  await word.tap();
  await said(page).getByText(definition('heartbeat')).waitFor();
  const box = await said(page).boundingBox();
  assert.ok(box.x >= 0 && box.x + box.width <= 390 && box.y >= 0 && box.y + box.height <= 844, JSON.stringify(box));
  await page.locator('.clock').tap();
  await gone(page);
  await word.tap();
  await said(page).getByRole('link', { name: 'Open in the glossary' }).tap();
  await page.getByRole('heading', { level: 1, name: 'Glossary' }).waitFor();
  errors.none();
});
