// Runs one piece of work through the command, the npm package or the page, and measures it. It needs Linux and GNU time.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tabUsage } from '../code-benchmarks.mjs';
import { DIST, startBrowser, startServer } from '../support.mjs';
import { PAGE_STEPS } from './page-steps.mjs';

/**
 * @typedef {import('./jobs.mjs').Work} Work
 * @typedef {object} Cost
 * @property {number} seconds CPU time, or for the page the time until the result is shown. It is infinite after the limit
 * @property {number} megabytes peak resident memory
 * @property {number} [events] the number of simulated events, if the output has it
 * @property {number} [blockedSeconds] the longest task on the page's main thread
 * @typedef {(feature: string, work: Work) => Promise<Cost | undefined>} Interface returns nothing if it lacks the feature
 */

export const CLI = process.env.NETSPLIT_CLI ?? join(import.meta.dirname, '../../../target/release/netsplit');
export const LIMIT_SECONDS = Number(process.env.LIMIT ?? 60);

/**
 * Writes the input to a temporary folder, and returns the paths that `IN` and `OUT` stand for.
 * @param {Work} work
 * @returns {{ paths: Record<string, string> } & Disposable}
 */
function writeInput({ input, extension = 'json' }) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-speed-'));
  const paths = { IN: join(folder, `in.${extension}`), OUT: join(folder, 'out') };
  writeFileSync(paths.IN, typeof input === 'string' ? input : JSON.stringify(input));
  return { paths, [Symbol.dispose]: () => rmSync(folder, { recursive: true }) };
}

/**
 * @param {string[]} command in which `IN` and `OUT` stand for paths
 * @param {Work} work
 * @returns {Cost}
 */
function timeProcess(command, work) {
  using files = writeInput(work);
  const args = ['--format', '%U %S %M', 'timeout', `${LIMIT_SECONDS}`, ...command.map((word) => files.paths[word] ?? word)];
  const { status, stdout, stderr } = spawnSync('/usr/bin/time', args, { encoding: 'utf8', maxBuffer: Infinity });
  // Status 2 is a mistake in the input. The others below 124 report a verdict.
  if (status === 2 || Number(status) > 124) throw new Error(stderr.split('\n').slice(0, 2).join(' '));
  const [user, system, kilobytes] = String(stderr.trim().split('\n').at(-1)).split(' ').map(Number);
  const events = /([\d,]+) events/.exec(stdout)?.[1].replaceAll(',', '');
  return { seconds: status === 124 ? Infinity : user + system, megabytes: kilobytes / 1024, events: events ? Number(events) : undefined };
}

/**
 * Returns the lowest cost of three runs, or of one if that takes a second.
 * @param {string[]} command
 * @param {Work} work
 */
function lowestCost(command, work) {
  const first = timeProcess(command, work);
  const costs = first.seconds < 1 ? [first, timeProcess(command, work), timeProcess(command, work)] : [first];
  return costs.reduce((best, cost) => (cost.seconds < best.seconds ? cost : best));
}

/** @type {Interface} */
const command = async (_, work) => lowestCost([CLI, ...work.args], work);

/** The package's call for each feature. `last` is the command's last argument. @type {Record<string, (last: string) => string>} */
const PACKAGE_CALLS = {
  run: () => 'const lab = new api.Lab(input); lab.seek(lab.duration); lab.report(); console.log(lab.events, "events")',
  explain: () => 'api.explain(input, { fault: 1 })',
  find: (runs) => `api.find(input, { runs: ${runs} })`,
  shrink: (promise) => `api.shrink(input, { promise: '${promise}' })`,
  export: () => 'const lab = new api.Lab(input); lab.seek(lab.duration); lab.exportAs("jsonl")',
};

/** @type {Interface} */
async function npmPackage(feature, work) {
  const call = PACKAGE_CALLS[feature]?.(String(work.args.at(-1)));
  const program = `import * as api from ${JSON.stringify(join(DIST, 'api/node.js'))}; import { readFileSync } from 'node:fs';
    const input = JSON.parse(readFileSync(process.argv[1], 'utf8')); try { ${call} } catch (error) { console.error(error.message); process.exit(2) }`;
  return call ? lowestCost([process.execPath, '--input-type=module', '--eval', program, 'IN'], work) : undefined;
}

/** @type {Interface} */
async function page(feature, work) {
  if (!PAGE_STEPS[feature]) return undefined;
  using files = writeInput(work);
  // A browser of its own keeps earlier jobs out of the peak memory.
  const [server, browser] = [await startServer(), await startBrowser()];
  try {
    const tab = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
    tab.setDefaultTimeout(LIMIT_SECONDS * 1000);
    await tab.addInitScript(() => new PerformanceObserver((tasks) => {
      Reflect.set(window, 'longestTask', Math.max(Reflect.get(window, 'longestTask') ?? 0, ...tasks.getEntries().map((task) => task.duration)));
    }).observe({ type: 'longtask' }));
    const start = performance.now();
    const steps = PAGE_STEPS[feature]({ page: tab, server, input: work.input, file: files.paths.IN, args: work.args });
    const seconds = await steps.then(() => (performance.now() - start) / 1000, (error) => {
      if (error.name !== 'TimeoutError') throw error;
      return Infinity;
    });
    const blockedSeconds = await tab.evaluate(() => (Reflect.get(window, 'longestTask') ?? 0) / 1000);
    return { seconds, megabytes: (await tabUsage(browser))?.megabytes ?? NaN, blockedSeconds };
  } finally {
    await Promise.all([browser.close(), server.close()]);
  }
}

/** @type {Record<string, Interface>} */
export const INTERFACES = { command, npm: npmPackage, page };
