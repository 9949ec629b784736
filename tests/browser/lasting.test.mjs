// A run that is over can go on for longer.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';

const site = suite();

slowTest('at its end a run goes on: the time line grows, what was stays', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  const line = page.getByRole('slider', { name: 'Timeline' });
  const longer = page.getByRole('button', { name: /^Run .+ longer/ });
  assert.equal(await longer.count(), 0);
  const end = Number(await line.getAttribute('aria-valuemax'));
  const faults = await page.locator('.strip .fblock').count();
  assert.equal(faults, 1);
  await line.focus();
  await page.keyboard.press('End');
  await longer.waitFor({ timeout: 20_000 });
  await longer.focus();
  await page.keyboard.press('Enter');
  await page.waitForFunction((end) => Number(document.querySelector('[role=slider]').ariaValueNow) > end, end, { timeout: 20_000 });
  assert.equal(Number(await line.getAttribute('aria-valuemax')), end * 2);
  assert.equal(await page.locator('.strip .fblock').count(), faults);
  errors.none();
});
