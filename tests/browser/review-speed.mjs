// Measures a design's review in the page: the time to its first answer, its total time and its peak memory. It needs Linux.
//
//   node review-speed.mjs [DESIGN.json]
//
// It uses an existing build: NETSPLIT_DIST (default: dist). The targets are for the default design on two cores.

import { readFileSync } from 'node:fs';
import { tabUsage } from './code-benchmarks.mjs';
import { linkTo } from './links.mjs';
import { ready, startBrowser, startServer } from './support.mjs';

const design = JSON.parse(readFileSync(process.argv[2] ?? new URL('review-shop.json', import.meta.url), 'utf8'));
const [server, browser] = [await startServer(), await startBrowser()];
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.goto(`${server.url}?autoplay=0${linkTo({ version: 1, ...design })}`);
  await ready(page);
  const start = performance.now();
  /** @param {string} selector */
  const secondsUntil = async (selector) => {
    await page.waitForFunction((wanted) => document.querySelector(wanted), selector, { polling: 100, timeout: 900_000 });
    return ((performance.now() - start) / 1000).toFixed(1);
  };
  await page.locator('.review-open').click();
  // The first answer says whether the design meets its objectives at today's load. Only findings have bold text.
  console.log(`First answer: ${await secondsUntil('.review-headline b')} s (target: 5 s)`);
  const workers = page.workers().length;
  console.log(`Whole review: ${await secondsUntil('.review-basis')} s (target: 12 s)`);
  // Workers are threads of the tab's process.
  const { megabytes, cpuSeconds } = await tabUsage(browser);
  console.log(`Peak memory: ${Math.round(megabytes)} MB (target: 500 MB)`);
  console.log(`Workers: ${workers}, CPU time: ${cpuSeconds.toFixed(1)} s\n`);
  console.log(await page.locator('.review-answer').innerText());
} finally {
  await browser.close();
  await server.close();
}
