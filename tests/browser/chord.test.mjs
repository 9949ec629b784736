// The node menu asks for an action's number: a key to look up, or the identifier of a new node.
// The board beside the ring can be switched.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { skip, suite } from './support.mjs';
import { choose } from './workbench.mjs';

const site = suite();

slowTest('the user looks up a key, adds a node with an identifier, and chooses a board', async () => {
  const { page, errors } = await site.open('?scenario=chord-stabilization&autoplay=0');
  const field = page.locator('.menu input');
  const submit = async (number) => {
    await field.fill(number);
    await field.press('Enter');
  };

  await choose(page, 'n8', 'Inspect');
  await page.getByRole('button', { name: 'Look up a key' }).click();
  await page.locator('.menu input:focus').waitFor();
  await submit('-1');
  assert.equal(await field.inputValue(), '-1');
  await submit('54');
  await field.waitFor({ state: 'detached' });
  await skip(page, 3);
  await page.locator('.board-text', { hasText: 'n51 names its successor n56' }).waitFor({ state: 'attached' });

  await choose(page, 'n8', 'Add a node');
  await page.locator('.menu option[value="60"]').waitFor({ state: 'attached' });
  await submit('60');
  await field.waitFor({ state: 'detached' });
  await skip(page, 3);
  await page.locator('.nodes [data-name=n60]').waitFor({ state: 'attached' });

  for (const board of ['key_space', 'views']) {
    await page.getByRole('combobox', { name: 'Board to show' }).selectOption(board);
    await page.locator(`.stage[data-board=${board}]`).waitFor();
  }
  errors.none();
});
