// Measures how soon a built-in scorecard appears, and how fast an edited one of 25 cells and five seeds fills in.
//
//   node scorecard-speed.mjs     (after `cargo xtask build`)

import { startBrowser, startServer } from './support.mjs';

const VISITS = 5;
/** These two have five rows and five columns, once the given row is gone. @type {[string, string | null][]} */
const TABLES = [['replication', 'Fully synchronous'], ['sharding', null]];

/** In the page: changes the runs' length, and returns the times until the first and the last cell (ms). */
function timeEdit() {
  const view = /** @type {HTMLElement} */ (document.querySelector('netsplit-scorecard'));
  const label = [...document.querySelectorAll('label')].find((it) => it.textContent === 'Length of a run');
  const field = /** @type {HTMLInputElement} */ (label?.querySelector('input'));
  return new Promise((resolve) => {
    const start = performance.now();
    let first = 0;
    new MutationObserver(() => {
      /** @type {unknown[]} */
      const cells = JSON.parse(view.getAttribute('table') ?? '').cells;
      if (cells.some(Boolean)) first ||= performance.now() - start;
      if (cells.every(Boolean)) resolve([first, performance.now() - start]);
    }).observe(view, { attributeFilter: ['table'] });
    field.value = `${parseInt(field.value, 10) + 1}s`;
    field.dispatchEvent(new Event('change', { bubbles: true }));
  });
}

const [browser, server] = [await startBrowser(), await startServer()];
for (const [id, surplus] of TABLES) {
  /** @type {number[][]} */
  const visits = [];
  while (visits.length < VISITS) {
    const page = await browser.newPage();
    await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
    await page.goto(`${server.url}#scorecard/${id}`);
    const shown = await page.locator('netsplit-scorecard td > button').last().evaluate(() => performance.now());
    await page.getByRole('button', { name: 'Change this table' }).click();
    if (surplus) await page.getByRole('button', { name: `Remove “${surplus}”` }).click();
    // The page prefetches other parts at first.
    await page.waitForTimeout(3000);
    visits.push([shown, ...await page.evaluate(timeEdit)]);
    await page.close();
  }
  const [shown, first, last] = [0, 1, 2].map((index) => Math.round(visits.map((it) => it[index]).sort((a, b) => a - b)[VISITS >> 1]));
  console.log(`${id}: shown after ${shown} ms; edited, first cell after ${first} ms and last after ${last} ms`);
}
await Promise.all([browser.close(), server.close()]);
