// Measures a broadcast among 25 JavaScript nodes, on the command line and in the page. It needs Linux.
//
//   node code-speed.mjs [tree4|grid] [SECONDS]
//
// It uses existing builds: NETSPLIT_CLI (default: target/release/netsplit) and NETSPLIT_DIST (default: dist).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { broadcastScenario, tabUsage, usage } from './code-benchmarks.mjs';
import { linkTo } from './links.mjs';
import { ready, startBrowser, startServer } from './support.mjs';

const CLI = process.env.NETSPLIT_CLI ?? fileURLToPath(new URL('../../target/release/netsplit', import.meta.url));
const [topology = 'tree4', seconds = '20'] = process.argv.slice(2);
const scenario = broadcastScenario(topology, Number(seconds));

function print(name, start, { cpuSeconds, megabytes }) {
  const elapsed = (performance.now() - start) / 1000;
  console.log(`${name}: ${elapsed.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of CPU time, ${Math.round(megabytes)} MB`);
}

async function measureCommand() {
  const start = performance.now();
  const child = spawn(CLI, ['run', '-', '--json'], { stdio: ['pipe', 'pipe', 'inherit'] });
  child.stdin.end(JSON.stringify(scenario));
  let latest = usage(child.pid);
  const sampler = setInterval(() => { latest = usage(child.pid) ?? latest; }, 20);
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  clearInterval(sampler);
  if (status !== 0) throw new Error(`the command exited with ${status}`);
  print('Command line', start, latest);
  return JSON.parse(output);
}

/** Opens the link and jumps to the end, where the page must reach the command's trace hash. */
async function measurePage(hash) {
  const [server, browser] = [await startServer(), await startBrowser()];
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
    const start = performance.now();
    await page.goto(`${server.url}?autoplay=0${linkTo(scenario)}`);
    await ready(page);
    await page.getByRole('slider', { name: 'Timeline' }).press('End');
    await page.waitForFunction((wanted) => document.querySelector(`[data-hash="${wanted}"]`), hash, { timeout: 600_000 });
    print('Page', start, await tabUsage(browser));
  } finally {
    await browser.close();
    await server.close();
  }
}

const report = await measureCommand();
await measurePage(report.trace_hash);
console.log(`${topology}, ${seconds} s: ${report.metrics.operations.ok} operations, ${report.events} events`);
