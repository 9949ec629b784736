// The glossary: a page of its own with every term of the page.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { shot, suite } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

test('a term has an address, is found by its other names, and leads to what shows it', async () => {
  const { page, errors } = await site.open('#glossary/quorum');
  await page.getByRole('heading', { level: 1, name: 'Glossary' }).waitFor();
  await page.waitForFunction(() => document.activeElement.id === 'glossary/quorum');
  await page.keyboard.press('/');
  await page.keyboard.type('majorty');
  await page.waitForFunction(() => document.querySelectorAll('.termcard').length < 40);
  await page.locator('.termcard').first().getByRole('heading', { name: 'Quorum', exact: true }).waitFor();
  await page.locator('[id="glossary/quorum"] li a').first().click();
  await page.getByRole('heading', { level: 1, name: /Three of five servers crash/ }).waitFor();
  await page.goBack();
  await page.getByRole('heading', { level: 1, name: 'Glossary' }).waitFor();
  errors.none();
});

for (const [name, options] of [['dark', { colorScheme: 'dark' }], ['light', { colorScheme: 'light' }], ['phone', PHONE]]) {
  slowTest(`axe finds nothing, and all of it fits: ${name}`, async () => {
    const { page, errors } = await site.open('#glossary', options);
    await page.locator('.termcard').first().waitFor();
    // "#gallery&find=…" leads to another page, not past something on this one, for which axe takes it.
    const violations = await axe(page, { without: ['skip-link'] });
    assert.deepEqual(violations.map(({ id, nodes }) => `${id} ${nodes[0].html.slice(0, 200)}`), []);
    assert.equal(await page.evaluate(() => document.querySelector('.pages').scrollWidth - innerWidth), 0);
    await shot(page, `glossary-${name}`);
    errors.none();
  });
}
