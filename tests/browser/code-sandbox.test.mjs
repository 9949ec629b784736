// JavaScript nodes give the same run as on the command line wherever they run, and hostile code is stopped.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { CLI, DIST, SOAK, framed, ready, suite } from './support.mjs';

// One of the soak test's programs overflows QuickJS's own stack, which is an out-of-bounds access.
const site = suite({}, { traps: Boolean(SOAK) });
const SLOW = { timeout: 90_000 };
const HOSTILE = JSON.parse(readFileSync(new URL('../../crates/interpreter/tests/vm/hostile.json', import.meta.url), 'utf8'));

const scenarioWith = (code, nodes = 1) => ({
  version: 1,
  seed: 1,
  duration: '1s',
  system: { pattern: 'code', algorithm: 'code_unique_ids', nodes, code },
  workload: { clients: nodes, rate: 40, stop: '800ms' },
});

/** Its replies contain everything that might differ between two hosts. */
const CODE = `let count = 0;
  node.on('count', (message) => node.reply(message, { count: count += 1 }));
  node.on('generate', async (message) => {
    const { count } = await node.rpc(node.peers[0], { type: 'count' });
    await node.sleep(Math.random() * 50);
    const nanBits = [...new Uint8Array(Float64Array.of(Math.sqrt(-count)).buffer)];
    node.reply(message, { id: [node.id, count, Math.sin(count) ** 3, Math.random(), String(new Date()), nanBits] });
  });`;
const SCENARIO = scenarioWith(CODE, 3);

function command(scenario, name, ...flags) {
  const { stdout, stderr } = spawnSync(CLI, [name, '-', '--json', ...flags], { input: JSON.stringify(scenario), encoding: 'utf8' });
  assert.ok(stdout, stderr);
  return JSON.parse(stdout);
}

const open = (scenario, options) => site.open(`?autoplay=0${linkTo(scenario)}`, options);
const timeline = (page) => page.getByRole('slider', { name: 'Timeline' });

async function endsLikeTheCommand(page, scenario) {
  await timeline(page).press('End');
  await page.locator(`[data-hash="${command(scenario, 'run').trace_hash}"]`).waitFor({ state: 'attached', ...SLOW });
}

test('a link gives the same run as the command line, also with more nodes than instances', async () => {
  const scenario = scenarioWith(CODE, 40);
  assert.ok(command(scenario, 'run').metrics.operations.ok > 10);
  const { page, errors } = await open(scenario);
  await endsLikeTheCommand(page, scenario);
  errors.none();
});

for (const [limit, sample, message] of [
  ['Fuel', 'backtracking regular expression', /ran for too long/],
  ['Stack', 'recursion that catches errors', /too deep/],
  ['Memory', 'many buffers that catch errors', /out of memory/],
]) {
  for (const name of SOAK ? Object.keys(HOSTILE[limit]) : [sample]) {
    test(`a hostile link stops with a message, and the page still responds: ${name}`, async () => {
      const scenario = scenarioWith(`node.on('generate', () => { ${HOSTILE[limit][name]} });`);
      const { page, errors } = await open(scenario);
      await endsLikeTheCommand(page, scenario);
      await page.getByText(message).first().waitFor();
      await page.getByRole('button', { name: 'Share' }).click();
      await page.locator('#share-link').waitFor();
      errors.none();
    });
  }
}

slowTest('a sandboxed embed loads the interpreter', async () => {
  site.server.extra['/course'] = `<!doctype html><title>Course</title>
    <iframe sandbox="allow-scripts" src="${site.server.url}?embed=1&autoplay=0${linkTo(SCENARIO)}" width="900" height="600"></iframe>`;
  const { page, errors } = await site.page();
  await page.goto(`${site.server.origin}/course`);
  await endsLikeTheCommand(await framed(page), SCENARIO);
  errors.none(/sandbox/);
});

slowTest('a sweep runs in workers, whose stack is large enough for the depth limit', async () => {
  // Recursion through a getter takes the most stack in V8.
  const scenario = scenarioWith(`let depth = 130; ({ get a() { return depth-- && this.a; } }).a; ${CODE}`, 2);
  scenario.workload.rate = 8;
  const { page, errors } = await open(scenario);
  await page.keyboard.press('n');
  await page.getByRole('combobox', { name: 'Number of seeds' }).selectOption('50');
  await page.getByRole('button', { name: 'Run sweep' }).click();
  await page.getByText(/Finished all 50 runs.*using \d+ workers?$/).waitFor(SLOW);
  await page.getByRole('combobox', { name: 'Metric' }).selectOption('operations.ok');
  const { median } = command(scenario, 'sweep', '--seeds', '1..51').spreads['operations.ok'];
  assert.ok(median > 2);
  assert.equal(Number(await page.locator('.figures > div', { hasText: 'Median' }).locator('dd').first().innerText()), median);
  errors.none();
});

slowTest('the interpreter is downloaded only for code, and then works offline', async () => {
  const { page, context, errors } = await site.open('?autoplay=0', { serviceWorker: true });
  const isCached = () => page.evaluate(() => caches.match('interpreter.wasm', { ignoreSearch: true }).then(Boolean));
  await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, SLOW);
  assert.equal(await isCached(), false);

  await page.evaluate((fragment) => { location.hash = fragment; }, linkTo(SCENARIO));
  await page.locator('.cm-editor').waitFor();
  await page.evaluate(async () => {
    for (const { name } of performance.getEntriesByType('resource')) {
      // The cache has the whole language bundle instead of its excerpts.
      while (name.includes('?v=') && !name.includes('/words/') && !await caches.match(name)) await new Promise((next) => { setTimeout(next, 50); });
    }
  });
  assert.equal(await isCached(), true);
  await context.setOffline(true);
  await page.reload();
  await ready(page);
  await endsLikeTheCommand(page, SCENARIO);
  errors.none();
});

slowTest('a run that is saved as one file includes the interpreter', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-code-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const { page, errors } = await open(SCENARIO);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'File' }).click();
  const [download] = await Promise.all([page.waitForEvent('download', SLOW), page.locator('[data-save=page]').click()]);
  await download.saveAs(join(folder, 'run.html'));
  await page.goto(pathToFileURL(join(folder, 'run.html')).href);
  await ready(page);
  await endsLikeTheCommand(page, SCENARIO);
  errors.none();
});

slowTest('the JavaScript API runs and rewinds code in Node.js and in a browser', async () => {
  const finalHash = async ([url, scenario]) => {
    const { Lab, loadInterpreter } = await import(url);
    await loadInterpreter();
    const lab = new Lab(scenario);
    for (const time of [lab.duration, lab.duration / 2, lab.duration]) lab.seek(time);
    return lab.traceHash;
  };
  const expected = command(SCENARIO, 'run').trace_hash;
  assert.equal(await finalHash([pathToFileURL(join(DIST, 'api/node.js')).href, SCENARIO]), expected);

  site.server.extra['/blank'] = '<!doctype html><title>Blank</title>';
  const { page } = await site.page();
  await page.goto(`${site.server.origin}/blank`);
  assert.equal(await page.evaluate(finalHash, [`${site.server.url}api/index.js`, SCENARIO]), expected);
});
