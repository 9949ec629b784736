// Selecting an element of a board, and pressing its buttons.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { slowTest } from './slow.mjs';
import { skip, suite } from './support.mjs';
import { choose } from './workbench.mjs';

const site = suite();
const event = (page, id) => page.locator(`[data-target][data-id=${id}]`);
const isNamed = (page, name) => page.getByRole('button', { name }).waitFor();

test('a message that the user sends arrives at once, and its events can be selected', async () => {
  const { page, errors } = await site.open('?scenario=lamport-clocks&autoplay=0');
  await skip(page, 12);
  await event(page, 'C2').click();
  await isNamed(page, 'A3, Concurrent');

  await page.getByRole('button', { name: 'Send to B from A' }).click();
  await event(page, 'B3').press('Space');
  await isNamed(page, 'A3, Happened before');
  await event(page, 'B3').press('Enter');
  await isNamed(page, '(A3)');

  // At the end of the run, a button extends it.
  await skip(page, 10);
  await page.locator('[data-time="2000000000"]').first().waitFor();
  await page.getByRole('button', { name: 'Add event on C' }).click();
  await event(page, 'C3').waitFor();

  await choose(page, 'n1', 'Crash');
  await page.getByRole('button', { name: 'Add event on A' }).waitFor({ state: 'detached' });

  await page.getByRole('button', { name: 'Present' }).click();
  await page.locator('.presenting [data-id=C2]').click();
  await isNamed(page, 'A3, Concurrent');
  errors.none();
});

slowTest('a tap selects an event in an embed, which has no buttons', async () => {
  const phone = { viewport: { width: 390, height: 700 }, isMobile: true, hasTouch: true };
  const { page, errors } = await site.open('?scenario=vector-clocks&embed=1&autoplay=0', { story: true, ...phone });
  await page.getByRole('button', { name: 'Next moment' }).first().tap();
  await event(page, 'B1').tap();
  await isNamed(page, 'A1, Concurrent');
  assert.equal(await page.getByRole('button', { name: 'Add event' }).count(), 0);
  errors.none();
});

slowTest('the user chooses the recipient and the amount of a transfer', async () => {
  const { page, errors } = await site.open('?scenario=snapshots-introduction&autoplay=0');
  await skip(page, 1);
  await choose(page, 'n1', 'Transfer money');
  await page.locator('.menu select:focus').waitFor();
  await page.getByLabel('Recipient').selectOption('n3');
  await page.getByLabel('Amount in dollars').fill('37');
  await page.keyboard.press('Enter');
  await page.locator('.board-text', { hasText: /n1 to n3[^$]{0,30}\$37/ }).waitFor({ state: 'attached' });
  errors.none();
});

slowTest('the user can leave a board that fills the stage', async () => {
  const { page, errors } = await site.open('?scenario=broken-small-quorum&autoplay=0');
  for (const board of ['space_time', 'views']) {
    await page.getByRole('combobox', { name: 'Board to show' }).selectOption(board);
    await page.locator(`.stage[data-board=${board}]`).waitFor();
  }
  errors.none();
});
