// German and Spanish have longer words: nothing of the page is cut for them, or lies over something else.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { gallery, suite } from './support.mjs';

const site = suite();
const DESKTOP = { viewport: { width: 1440, height: 900 } };
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

/** What is written in elements that are wider inside than outside. */
const cut = (page, selector) => page.locator(selector).evaluateAll((all) => all
  .filter((one) => one.checkVisibility() && one.clientWidth > 0 && one.scrollWidth > one.clientWidth + 1)
  .map((one) => one.textContent.slice(0, 60)));

/** Whether two elements share some of the window. */
const meet = (page, first, second) => page.evaluate(([first, second]) => {
  const [a, b] = [first, second].map((selector) => document.querySelector(selector).getBoundingClientRect());
  return a.left < b.right && a.right > b.left && a.top < b.bottom && a.bottom > b.top;
}, [first, second]);

/** Titles that the run's bar has no room for. */
const untitled = (page, titles) => page.evaluate((titles) => {
  const [title, bar] = ['.title h1', '.run-bar'].map((selector) => document.querySelector(selector));
  const said = title.textContent;
  const cut = titles.filter((text) => {
    title.textContent = text;
    const [inner, outer] = [title, bar].map((element) => element.getBoundingClientRect());
    return title.scrollWidth > title.clientWidth + 1 || title.scrollHeight > title.clientHeight + 1
      || inner.top < outer.top || inner.bottom > outer.bottom;
  });
  title.textContent = said;
  return cut;
}, titles);

for (const lang of ['de', 'en', 'es']) {
  slowTest(`every title has room in ${lang}`, async () => {
    const titles = gallery(lang).map((scenario) => scenario.title);
    const { page, errors } = await site.open(`?scenario=minority-leader&autoplay=0&lang=${lang}`, { ...DESKTOP, story: true });
    for (const face of ['.app.story', '.app:not(.story)']) {
      await page.locator(face).waitFor();
      for (const [width, height] of [[1440, 900], [1280, 720], [1024, 768], [900, 700], [768, 1024], [600, 900], [390, 844], [320, 640]]) {
        await page.setViewportSize({ width, height });
        assert.deepEqual(await untitled(page, titles), [], `${face} at ${width}`);
      }
      await page.keyboard.press('1');
    }
    errors.none();
  });
}

for (const lang of ['de', 'es']) {
  for (const [name, options] of [['desktop', DESKTOP], ['laptop', LAPTOP], ['phone', PHONE]]) {
    slowTest(`tools, verdict and the dialog that hands a run on have room in ${lang}: ${name}`, async () => {
      const { page, errors } = await site.open(`?scenario=minority-leader&autoplay=0&lang=${lang}`, options);
      await page.locator('.verdict b').first().waitFor();
      assert.deepEqual(await cut(page, '.tool-row .btn, .setting-chip b, .run-bar .btn, .verdict :is(b, p), .ctrl .btn'), []);
      // On a phone, the row of chips scrolls.
      if (name !== 'phone') assert.deepEqual(await cut(page, '.key-settings'), []);
      await page.locator('.run-bar .btn.line:has([href="#i-share"])').click();
      await page.locator('.sharing [role=tab]').nth(2).click();
      await page.locator('.embedding .places').waitFor();
      assert.deepEqual(await cut(page, '.sharing .tabs, .embedding, .embedding .seg button'), []);
      errors.none();
    });
  }

  slowTest(`the home page's introduction ends before its workbench button in ${lang}`, async () => {
    const { page, errors } = await site.open(`?lang=${lang}`, { ...LAPTOP, first: true });
    await page.locator('[data-pattern=leader_election]').click();
    await page.locator('[data-pattern=leader_election][aria-selected=true]').waitFor();
    assert.equal(await meet(page, '.live-intro p', '.live-workbench'), false);
    errors.none();
  });
}
