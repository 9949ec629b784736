// Reports what first visits download before their picture moves, and the size of each part. Fails if one exceeds its limit.
//
//   node size.mjs [--no-fail]     (or `cargo xtask size`, which builds the page first)
//
// All sizes are in KB, with Brotli at quality 11.

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { DIST, startBrowser, startServer } from './support.mjs';

/** Each visit's name, address and limit. Load a new feature on demand instead of raising a limit. */
const VISITS = [
  ['The home page', '', 720],
  ['An embedded story: Raft', '?embed=1&autoplay=1&scenario=minority-leader', 865],
  ['An embedded story: Kafka', '?embed=1&autoplay=1&scenario=kafka-three-copies', 920],
  ['An embedded story: a design', '?embed=1&autoplay=1&scenario=orders-saga', 1425],
  ['The workbench', '?first=0', 1155],
];
/** The limit for a part with its texts, and for the JavaScript interpreter. */
const PART_LIMIT = 300;

const sizes = new Map();
function sizeOf(file) {
  if (!sizes.has(file)) sizes.set(file, brotliCompressSync(readFileSync(join(DIST, file))).length / 1000);
  return sizes.get(file);
}

/** Returns the files that a fresh profile requests until simulated time advances. */
async function filesOfVisit(browser, site, address) {
  const page = await browser.newPage();
  // Prefetching starts on a long timer, which a busy machine can reach before the picture moves.
  await page.addInitScript(() => {
    const start = window.setTimeout.bind(window);
    window.setTimeout = (run, delay, ...rest) => (delay > 200 ? 0 : start(run, delay, ...rest));
  });
  await page.goto(site + address, { waitUntil: 'commit' });
  const urls = await page.evaluate(async () => {
    const frame = () => new Promise((next) => { requestAnimationFrame(next); });
    const figure = () => document.querySelector('#app netsplit-figure')?.shadowRoot?.querySelector('svg[viewBox]')?.innerHTML;
    const time = () => figure() ?? document.querySelector('#app [data-time]')?.dataset.time;
    while (!time()) await frame();
    const [start, firstTime] = [await frame(), time()];
    while (time() === firstTime) await frame();
    return performance.getEntriesByType('resource').filter(({ startTime }) => startTime < start + 200).map(({ name }) => name);
  });
  await page.close();
  // A headless browser does not ask for the icon and the manifest.
  return [...new Set(['index.html', 'icon-64.png', 'manifest.webmanifest', ...urls.map((url) => url.slice(site.length).split('?')[0])])];
}

function report(name, files, limit) {
  const total = files.reduce((sum, file) => sum + sizeOf(file), 0);
  console.log(`${total.toFixed(0).padStart(6)} of ${String(limit).padStart(4)}  ${name}${total > limit ? '  (over the limit)' : ''}`);
  if (total > limit && !process.argv.includes('--no-fail')) process.exitCode = 1;
}

const [server, browser] = [await startServer(), await startBrowser()];
try {
  console.log('KB with Brotli, until the picture moves:\n');
  for (const [name, address, limit] of VISITS) {
    const files = await filesOfVisit(browser, server.url, address);
    report(name, files, limit);
    console.log(`${' '.repeat(16)}${files.map((file) => `${file.replace('netsplit-web_', '')} ${sizeOf(file).toFixed(0)}`).join(', ')}`);
  }
} finally {
  await browser.close();
  await server.close();
}

console.log('\nEach part, with its English texts:\n');
for (const file of readdirSync(DIST).filter((name) => /(?<!_bg)\.wasm$/.test(name))) {
  const name = file.replace(/^netsplit-web_|\.wasm$/g, '');
  report(name, [file, `words/en/${name}.txt`].filter((path) => existsSync(join(DIST, path))), PART_LIMIT);
}
