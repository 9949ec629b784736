// Measures how long JavaScript nodes can block the page. It needs Linux.
//
//   node code-stalls.mjs [PATTERN]
//
// For each case whose name matches PATTERN, it prints the CPU time of the longest task on the main thread, and the
// tab's peak resident memory so far. It uses an existing build: NETSPLIT_DIST (default: dist).

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { broadcastScenario, tabUsage } from './code-benchmarks.mjs';
import { linkTo } from './links.mjs';
import { startBrowser, startServer } from './support.mjs';

const HOSTILE = JSON.parse(readFileSync(new URL('../../crates/interpreter/tests/vm/hostile.json', import.meta.url), 'utf8'));
const ENDLESS = HOSTILE.Fuel['endless loop'];
/** Uses most of the computation that one event may do. */
const SLOW = 'for (let i = 0; i < 1e6; i++);';
/** How long each link plays. */
const PLAY_MS = 2_000;

const inHandler = (code) => `node.on('echo', (request) => { ${code}; node.reply(request, { echo: request.body.echo }); });`;
const echo = (nodes, code, fields) => ({
  version: 1,
  seed: 1,
  duration: '10s',
  system: { pattern: 'code', algorithm: 'code_echo', nodes, code },
  workload: { clients: nodes, rate: 4 * nodes },
  ...fields,
});
/** Runs each program at the top level of its own node. */
const onePerNode = (programs) => echo(programs.length, programs.map((code, i) => `if (node.id === 'n${i}') { ${code} }`).join('\n'));
const cursorAt = (time) => ({ cursor: { time, events: 0 } });
const names = (count) => Array.from({ length: count }, (_, i) => `n${i}`);
const rewriteMemory = (megabytes) => `const a = new Uint8Array(${megabytes}e6); setInterval(() => a.fill(a[0] + 1), 200); ${inHandler('')}`;

const LINKS = {
  'ordinary program, 1 node': echo(1, inHandler('')),
  'endless loop in a handler, 1 node': echo(1, inHandler(ENDLESS)),
  'endless loop at the top level, 100 nodes': echo(100, ENDLESS),
  'slow built-ins, 10 nodes': onePerNode(Object.values(HOSTILE.Fuel)),
  'runaway recursion, 18 nodes': onePerNode(Object.values(HOSTILE.Stack)),
  'memory bomb, 25 nodes': echo(25, HOSTILE.Memory['many buffers that catch errors']),
  'memory just under the limit, 25 nodes': echo(25, rewriteMemory(7)),
  'memory just under the limit, 100 nodes': echo(100, rewriteMemory(1), { view: cursorAt('5s') }),
  'handler just under the limit, 25 nodes': echo(25, inHandler(SLOW), { view: { ...cursorAt('100ms'), selection: 'n0' } }),
  'flood of messages and logs, 25 nodes': echo(25, `node.on('x', () => {}); ${inHandler('')}
    setInterval(() => { for (let i = 0; i < 400; i++) { node.send(node.peers[0], { type: 'x' }); console.log(i); } }, 100);`),
  'restart into an endless loop, 25 nodes': echo(25, `if (Date.now() % 1000) ${ENDLESS} ${inHandler('')}`, {
    faults: [{ at: '1ms', for: '1ms', kind: 'crash', nodes: names(25) }],
  }),
  'leader fault at time 0, 25 nodes': echo(25, ENDLESS, { faults: [{ at: '0s', kind: 'crash', node: 'leader' }] }),
};

/** Runs that are explored by keyboard and mouse. */
const RUNS = {
  'broadcast, 25 nodes': broadcastScenario('tree4', 20),
  'slow handlers, 25 nodes': echo(25, inHandler(SLOW), { duration: '31s', workload: { clients: 25, rate: 2, stop: '20s' } }),
};

const pattern = new RegExp(process.argv[2] ?? '');
const server = await startServer();

/** Calls `use` with a tab in a new browser, so that each case has its own peak memory. */
async function withPage(name, use) {
  // Overflowing QuickJS's own stack is an out-of-bounds access.
  const browser = await startBrowser({ traps: name.includes('recursion') });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
    page.setDefaultTimeout(180_000);
    await use(page);
  } finally {
    await browser.close();
  }
}

async function measure(page, name, action) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ['toplevel'] });
  await action();
  // Let the current task finish.
  await page.evaluate(() => new Promise((done) => { requestAnimationFrame(done); }));
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const threads = traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(({ tid }) => tid);
  const tasks = traceEvents.filter(({ tid, tdur }) => tdur && threads.includes(tid));
  const longestMs = tasks.reduce((longest, { tdur }) => Math.max(longest, tdur / 1000), 0);
  const { megabytes } = await tabUsage(browser);
  console.log(`${name.padEnd(50)}${longestMs.toFixed(0).padStart(6)} ms${megabytes.toFixed(0).padStart(6)} MB`);
}

async function open(page, scenario, autoplay) {
  await page.goto(`${server.url}?autoplay=${Number(autoplay)}${linkTo(scenario)}`);
  await page.locator('.cm-editor').waitFor();
}

/** Waits until any seek has finished. While it is traced, even an idle tab can use a tenth of a core. */
async function settle(page) {
  const cpuSeconds = async () => (await tabUsage(page.context().browser())).cpuSeconds;
  let before;
  do {
    before = await cpuSeconds();
    await sleep(400);
  } while (await cpuSeconds() - before > 0.1);
}

async function explore(page, title, scenario) {
  const step = (name, action) => measure(page, `${title}: ${name}`, () => action().then(() => settle(page)));
  const timeline = page.getByRole('slider', { name: 'Timeline' });
  const seek = async (fraction) => timeline.click({ position: { x: (await timeline.boundingBox()).width * fraction, y: 4 } });
  const diagram = page.locator('.spacetime:not([data-shown="0"])');
  const faults = [{ at: '2s', for: '16s', kind: 'pause', node: 'n24' }];

  await step('open, seek and rewind', async () => {
    await open(page, { ...scenario, faults }, false);
    await timeline.press('End');
    await settle(page);
    await seek(0.55);
  });
  await step('step back', () => timeline.blur().then(() => page.keyboard.press('ArrowLeft')));
  await page.keyboard.press('4');
  await step('select an event', () => diagram.press('ArrowLeft').then(() => page.locator('.causes').waitFor()));
  await page.keyboard.press('1');
  await step('fork in the past', () => page.keyboard.press('f'));
  await seek(0.4);
  await settle(page);
  await step('heal a fault in the past', () => page.keyboard.press('h'));
}

try {
  for (const [name, scenario] of Object.entries(LINKS)) {
    if (!pattern.test(name)) continue;
    await withPage(name, (page) => measure(page, name, async () => {
      await open(page, scenario, !scenario.view);
      await sleep(PLAY_MS);
    }));
  }
  for (const [name, scenario] of Object.entries(RUNS)) {
    if (pattern.test(name)) await withPage(name, (page) => explore(page, name, scenario));
  }
} finally {
  await server.close();
}
