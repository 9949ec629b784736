// How soon a first visit has its picture, sees it move, and is answered when it presses the button.
//
//   node start.mjs [DIST…]     (or `cargo xtask start`, which builds the page first)
//
// Each visit is in a fresh profile, on a processor slowed down fourfold, with files compressed as a good host does.
// Several folders are visited in turn, so that whatever else the machine does strikes all of them alike. Two columns do not
// depend on it: what the main thread worked until the picture moved, and what was fetched.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, resolve } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { DIST, TYPES, startBrowser } from './support.mjs';

/** Networks: name, bits a second, time for a question and its answer (ms). */
const NETWORKS = [
  ['20 Mbit/s', 20e6, 20],
  ['5 Mbit/s', 5e6, 40],
];
const VISITS = Number(process.env.VISITS ?? 7);
const SLOWDOWN = Number(process.env.SLOW ?? 4);
/** Longest time for one visit (ms). */
const PATIENCE = 120_000;

/** Serves a folder compressed; each file is compressed once. */
async function serve(folder) {
  const known = new Map();
  const pack = async (path) => {
    const body = await readFile(join(folder, path));
    const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_SIZE_HINT]: body.length };
    return /\.(png|woff2)$/.test(path) ? { body } : { body: brotliCompressSync(body, { params }), packed: true };
  };
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, 'http://localhost');
    const path = pathname.endsWith('/') ? `${pathname}index.html` : pathname;
    try {
      if (!known.has(path)) known.set(path, pack(path));
      const { body, packed } = await known.get(path);
      response.writeHead(200, {
        'Content-Type': TYPES[extname(path)] ?? 'application/octet-stream',
        'Content-Length': body.length,
        ...(packed && { 'Content-Encoding': 'br' }),
      }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((ready) => { server.listen(0, '127.0.0.1', ready); });
  const close = () => {
    server.closeAllConnections();
    return new Promise((done) => { server.close(done); });
  };
  return { url: `http://127.0.0.1:${server.address().port}/`, close };
}

/** In the page, before anything else: notes when the nodes are seen, and when the figure's picture first changes. */
function watch() {
  const seen = { picture: 0, moves: 0 };
  globalThis.netsplitSeen = seen;
  const note = (name) => {
    if (seen[name]) return;
    seen[name] = performance.now();
    console.debug(`netsplit: ${name}`);
  };
  const look = () => {
    if (document.querySelector('.still')?.checkVisibility()) requestAnimationFrame(() => note('picture'));
    const picture = document.querySelector('#app netsplit-figure')?.shadowRoot?.querySelector('svg[viewBox]');
    if (picture) new MutationObserver(() => note('moves')).observe(picture, { childList: true, subtree: true });
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

async function visit(browser, url, [, bits, latency]) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(watch);
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  let fetched = 0;
  session.on('Network.loadingFinished', ({ encodedDataLength }) => { fetched += encodedDataLength / 1000; });
  const speed = bits / 8;
  await session.send('Network.emulateNetworkConditions',
    { offline: false, latency, downloadThroughput: speed, uploadThroughput: speed });
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  // The page tells: to ask it, Playwright would run a large script of its own on the slow processor.
  const moves = page.waitForEvent('console', { predicate: (said) => said.text() === 'netsplit: moves', timeout: PATIENCE });
  await page.goto(url, { waitUntil: 'commit' });
  await moves;
  const seen = await page.evaluate(() => globalThis.netsplitSeen);
  const { metrics } = await session.send('Performance.getMetrics');
  const work = metrics.find(({ name }) => name === 'TaskDuration').value * 1000;
  const size = fetched;
  const press = await page.evaluate(() => new Promise((done) => {
    const [button, start] = [document.querySelector('#app netsplit-figure').shadowRoot.querySelector('.action'), performance.now()];
    const look = () => (button.matches('.again') ? done(performance.now() - start) : requestAnimationFrame(look));
    button.click();
    look();
  }));
  await context.close();
  return { ...seen, press, work, fetched: size };
}

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
const COLUMNS = ['picture', 'moves', 'press', 'work', 'fetched'];

const folders = process.argv.slice(2).map((folder) => resolve(folder));
if (folders.length === 0) folders.push(DIST);
const browser = await startBrowser();
const hosts = await Promise.all(folders.map(serve));
try {
  for (const { url } of hosts) await visit(browser, url, ['', 1e9, 0]);
  console.log(`a first visit, processor slowed down ${SLOWDOWN} times: medians of ${VISITS} visits (ms, and kB fetched)\n`);
  for (const network of NETWORKS) {
    const visits = hosts.map(() => []);
    for (let round = 0; round < VISITS; round += 1) {
      for (const [at, { url }] of hosts.entries()) visits[at].push(await visit(browser, url, network));
    }
    console.log(`${network[0].padEnd(10)} ${COLUMNS.map((name) => name.padStart(8)).join('')}`);
    let first;
    for (const [at, folder] of folders.entries()) {
      const found = COLUMNS.map((name) => median(visits[at].map((one) => one[name])));
      first ??= found;
      const ratios = at > 0 ? `  times the first: ${found.map((value, column) => (value / first[column]).toFixed(2)).join(' ')}` : '';
      console.log(`${' '.repeat(11)}${found.map((value) => value.toFixed(0).padStart(8)).join('')}  ${folder}${ratios}`);
    }
  }
} finally {
  await browser.close();
  await Promise.all(hosts.map((host) => host.close()));
}
