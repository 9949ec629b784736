// Making a server Byzantine from its menu.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { skip, suite } from './support.mjs';
import { choose, menuItem, nodeMenu } from './workbench.mjs';

const site = suite();

/** The sentences about several faults are too long for the status line, so only its menu has them. */
async function waitForActiveFault(page, sentence) {
  await page.locator('.status-summary').click();
  await page.locator('.guarantees').getByText(sentence).waitFor();
  await page.keyboard.press('Escape');
}

slowTest('a Byzantine server gets a twin that breaks Raft, and one undo removes it', async () => {
  const { page, errors } = await site.open('?scenario=five-servers&autoplay=0');
  const twin = page.locator('.nodes [data-name="n1\'"]');
  await choose(page, 'n1', 'Make Byzantine');
  await twin.waitFor();
  await skip(page, 50);
  await page.getByText('too many Byzantine servers').first().waitFor();

  // A second one replaces the partition, which leaves the past as it was.
  await choose(page, 'n2', 'Make Byzantine');
  await page.locator('.toast', { hasText: 'Fault injected: Byzantine n2' }).waitFor();
  await waitForActiveFault(page, 'n1 and n2 are Byzantine');
  await page.getByRole('button', { name: 'Heal all' }).click();
  await page.locator('.toast', { hasText: 'stays Byzantine' }).waitFor();
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await waitForActiveFault(page, 'n1 is Byzantine');

  await nodeMenu(page, "n1'");
  assert.equal(await menuItem(page, 'Make Byzantine').count(), 0);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await twin.waitFor({ state: 'detached' });
  errors.none();
});
