// Legend, tools and toasts have places of their own: they cover no node.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { shot, suite } from './support.mjs';

const site = suite();

/** Names of nodes of which some part lies under one of these. */
const covered = (page) => page.evaluate(() => {
  const over = [...document.querySelectorAll('.legend,.tool-row,.toast,.look')].filter((one) => one.checkVisibility());
  const boxes = over.map((one) => one.getBoundingClientRect()).filter((box) => box.width > 0);
  const meets = (a, b) => a.left < b.right && a.right > b.left && a.top < b.bottom && a.bottom > b.top;
  return [...document.querySelectorAll('.nodes button')].filter((node) => boxes.some((box) => meets(node.getBoundingClientRect(), box))).map((node) => node.dataset.name);
});

/** Nothing does, once what has just appeared has its place and the nodes have theirs: what takes room moves them. */
const clear = async (page, what) => {
  for (let tries = 0; tries < 60 && (await covered(page)).length > 0; tries += 1) await page.waitForTimeout(100);
  assert.deepEqual(await covered(page), [], what);
};

const SIZES = [[1024, 576], [1280, 720], [1440, 900], [700, 600], [390, 844]];

for (const [width, height] of SIZES) {
  slowTest(`nothing lies over a node at ${width} × ${height}`, async () => {
    const { page, errors } = await site.open('?scenario=minority-leader', { viewport: { width, height } });
    await page.waitForTimeout(800);
    await clear(page, 'legend and tools');
    if (width >= 1024) {
      await page.keyboard.press('p');
      await page.locator('.aimbar').waitFor();
      await clear(page, 'the instructions for a partition');
      await page.keyboard.press('Escape');
      await page.keyboard.press('f');
      await page.locator('.toast').waitFor();
      await clear(page, 'a toast');
    }
    await shot(page, `places-${width}`);
    errors.none();
  });
}

slowTest('the legend has the kinds of message that are on the stage', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  const entries = () => page.locator('.bar .legend li:not(:has(.sample))').allInnerTexts();
  await page.keyboard.press('Home');
  await page.waitForFunction(() => document.querySelector('[data-time]').dataset.time === '0');
  await page.waitForFunction(() => document.querySelector('[data-messages]').dataset.messages === '0');
  assert.deepEqual(await entries(), []);
  await page.keyboard.press('Space');
  await page.waitForFunction(() => document.querySelectorAll('.bar .legend li:not(:has(.sample))').length > 0);
  errors.none();
});

slowTest('two stages side by side have room for their names', async () => {
  for (const [width, height] of SIZES.slice(0, 3)) {
    const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0', { viewport: { width, height } });
    await page.keyboard.press('m');
    await page.locator('.half+.half .nodes button').first().waitFor();
    const cut = await page.locator('.sh select').evaluateAll((all) => all.map((select) => {
      const ruler = document.createElement('canvas').getContext('2d');
      const style = getComputedStyle(select);
      ruler.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
      const words = select.selectedOptions[0].textContent;
      const room = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
      return ruler.measureText(words).width > room + 1 ? words : '';
    }).filter(Boolean));
    await shot(page, `two-${width}`);
    assert.deepEqual(cut, [], `${width} × ${height}`);
    errors.none();
  }
});
