// Simulated time beside wall time: the same run at every speed, no jump after a hidden tab, and memory over a long run.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { veil } from './sparing.mjs';
import { slowTest } from './slow.mjs';
import { CLI, story, suite } from './support.mjs';

const site = suite();
const time = (page) => page.locator('[data-time]').first().getAttribute('data-time').then(Number);

/** A link to a scenario of the gallery with changes. */
function link(id, change) {
  const scenario = { ...JSON.parse(readFileSync(story(id), 'utf8')), ...change };
  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'scenario.json');
  writeFileSync(file, JSON.stringify(scenario));
  return '#' + execFileSync(CLI, ['link', 'encode', file]).toString().trim().split('#')[1];
}

slowTest('the hash is the same at every speed', async () => {
  const native = JSON.parse(execFileSync(CLI, ['run', 'gallery:minority-leader', '--json']).toString());
  for (const speed of [3, 20, 100]) {
    const { page, errors } = await site.open(`?scenario=minority-leader&speed=${speed}`);
    // It plays to its end, picture by picture.
    await page.waitForFunction((end) => Number(document.querySelector('[data-time]').dataset.time) >= end, native.time_ns, { timeout: 30_000 });
    await page.locator('.play[aria-label="Play"]').waitFor();
    await page.waitForFunction((hash) => document.querySelector('[data-hash]').dataset.hash === hash, native.trace_hash, { timeout: 5000 })
      .catch(async () => assert.equal(await page.locator('[data-hash]').getAttribute('data-hash'), native.trace_hash, `speed ${speed}`));
    errors.none();
    await page.close();
  }
});

slowTest('a tab that was hidden goes on where it was', async () => {
  const { page, errors } = await site.page({ fluent: true });
  // A browser asks for no pictures of a tab that nobody sees, and goes on with the wall's time.
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    const waiting = [];
    let hidden = false;
    window.requestAnimationFrame = (call) => (hidden ? waiting.push(call) : request(call));
    window.hide = (yes) => {
      hidden = yes;
      if (!yes) waiting.splice(0).forEach(request);
    };
  });
  await page.goto(`${site.server.url}?scenario=minority-leader&speed=1`);
  await page.locator('.play[aria-label="Pause"]').waitFor();
  await page.waitForTimeout(300);
  await page.evaluate(() => window.hide(true));
  await page.waitForTimeout(200);
  const before = await time(page);
  await page.waitForTimeout(2500);
  assert.equal(await time(page), before);
  await page.evaluate(() => window.hide(false));
  await page.waitForTimeout(100);
  const after = await time(page);
  // A picture stands for a quarter of a second at most.
  assert.ok(after - before < 1e9, `${(after - before) / 1e9} s of the run passed while nobody looked`);
  await page.waitForFunction((was) => Number(document.querySelector('[data-time]').dataset.time) > was, after);
  errors.none();
});

const LONG = [
  // Half an hour of Raft, and three minutes of 320 requests a second among sixteen backends.
  ['minority-leader', { duration: '30m' }, 1500e9],
  ['two-choices', { duration: '10m' }, 600e9],
];

for (const [id, change, until] of LONG) {
  slowTest(`memory over a long run of ${id}`, async (t) => {
    const { page, context, errors } = await site.page({ fluent: true });
    // What the browser paints takes none of the page's memory.
    await page.addInitScript(veil);
    await page.addInitScript(() => {
      const instantiate = WebAssembly.instantiateStreaming;
      WebAssembly.instantiateStreaming = async (...args) => {
        const made = await instantiate(...args);
        globalThis.wasmMemory = made.instance.exports.memory;
        globalThis.initialBytes = globalThis.wasmMemory.buffer.byteLength;
        return made;
      };
    });
    await page.goto(`${site.server.url}?speed=100${link(id, change)}`);
    await page.locator('.play[aria-label="Play"], .play[aria-label="Pause"]').first().waitFor();
    if (await page.locator('.play').getAttribute('aria-label') === 'Play') await page.locator('.play').click();
    const session = await context.newCDPSession(page);
    const samples = [];
    for (;;) {
      await session.send('HeapProfiler.collectGarbage');
      const { usedSize } = await session.send('Runtime.getHeapUsage');
      // Exclude the stack and the static data, which grows with every system that is added.
      const wasm = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength - globalThis.initialBytes);
      const at = await time(page);
      samples.push({ at, wasm, heap: usedSize });
      if (at >= until || samples.length > 300) break;
      await page.waitForTimeout(200);
    }
    const last = samples.at(-1);
    assert.ok(last.at >= until, `it came to ${last.at / 1e9} s only`);
    // The memory grows in steps of several MiB, so a line through only two samples would depend on when they were taken.
    const late = samples.filter((sample) => sample.at >= last.at / 2);
    const mean = (valueOf) => late.reduce((sum, sample) => sum + valueOf(sample), 0) / late.length;
    const middle = mean((sample) => sample.at);
    const minutes = (sample) => (sample.at - middle) / 60e9;
    const slope = (what) => mean((sample) => minutes(sample) * sample[what]) / mean((sample) => minutes(sample) ** 2) / 2 ** 20;
    t.diagnostic(`${(last.at / 60e9).toFixed(1)} min: WebAssembly ${(last.wasm / 2 ** 20).toFixed(1)} MiB, ${slope('wasm').toFixed(2)} MiB more a minute; `
      + `JavaScript ${(last.heap / 2 ** 20).toFixed(1)} MiB, ${slope('heap').toFixed(2)} MiB more a minute`);
    // The limit is the budget for snapshots, trace and series, plus allowances for other allocations and for the status
    // line's check of the whole history.
    // The last sample may be a minute or more past `until`, so subtract the growth since then.
    const wasmAtLimit = last.wasm - slope('wasm') * 2 ** 20 * (last.at - until) / 60e9;
    assert.ok(wasmAtLimit < (64 + 16 + 6) * 2 ** 20, `${wasmAtLimit} bytes`);
    assert.ok(last.heap < 32 * 2 ** 20, `${last.heap} bytes`);
    // What remains to grow is the history of operations.
    assert.ok(slope('wasm') < 1.8, `${slope('wasm')} MiB a minute`);
    assert.ok(slope('heap') < 0.5, `${slope('heap')} MiB a minute`);
    errors.none();
  });
}
