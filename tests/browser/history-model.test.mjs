// Random sequences of edits and navigation, checked against a model of runs, undo steps and history entries.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { inflateRawSync } from 'node:zlib';
import { button, field } from './editors.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { listen, ready, skip, SOAK, suite } from './support.mjs';
import { choose } from './workbench.mjs';

const site = suite();
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** The history entry of the gallery. Every other entry is a run. */
const GALLERY = Symbol('gallery');

/** A mark is a crashed node, or a number in an SQL statement. */
const marksIn = (text) => [...new Set(text.match(/\b(n\d|70\d\d)\b/g))].sort();
const documentIn = (link) => JSON.parse(inflateRawSync(Buffer.from(link.split('.')[1], 'base64url')));
const marksOf = ({ faults, actions, branches }) => marksIn(JSON.stringify([faults, actions, branches]));

/** Reads what the page shows. The address is that of an item, a link, or neither. */
async function observe(page) {
  const { text, hash, ...shown } = await page.evaluate(() => ({
    text: [
      ...[...document.querySelectorAll('.nodes [data-name][aria-label*=crashed i]')].map((node) => node.dataset.name),
      // The board lists the statements for screen readers.
      ...[...document.querySelectorAll('li')].map((item) => /issued “(.*)”/.exec(item.textContent)?.[1]),
    ].join(' '),
    // In tenths of a second, because an edit moves the cursor on by a nanosecond.
    time: Math.round(document.querySelector('[data-time]')?.dataset.time / 1e8),
    hash: location.hash,
  }));
  const linked = hash.startsWith('#s=') ? marksOf(documentIn(hash)) : undefined;
  return { ...shown, marks: marksIn(text), linked, item: /^#work=(.*)/.exec(hash)?.[1] };
}

/** Waits until `read` returns `expected`. */
async function becomes(read, expected) {
  const deadline = Date.now() + 15_000;
  while (!isDeepStrictEqual(await read(), expected) && Date.now() < deadline) await sleep(30);
  assert.deepEqual(await read(), expected);
}

/** Takes `plan`'s actions in a seeded random order, each as soon as it is possible. */
async function wander(seed, plan) {
  const pick = (choices) => {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((seed / 2 ** 32) * choices.length)];
  };
  const { page, context, errors } = await site.page();
  const entries = [];
  let position = -1;
  /** The saved scripts, each with the marks that it should hold. */
  const items = [];
  let lastMark = 7000;

  const run = () => entries[position];
  const step = () => run().steps[run().index];
  const push = (entry) => entries.splice(++position, Infinity, entry);
  const moveTo = (index) => {
    run().index = index;
    // A script reopens at its end, wherever that is.
    if (run().isScript) run().time = undefined;
    if (step().item) step().item.marks = step().marks;
  };
  const record = (marks, item) => {
    run().steps.splice(run().index + 1, Infinity, { marks: marks.sort(), item });
    moveTo(run().index + 1);
  };
  const newItem = () => items[items.push({}) - 1];
  const open = async (isScript) => {
    const view = { cursor: { time: isScript ? '0s' : '1s', events: 0 } };
    const title = `Run ${++lastMark - 7000}`;
    const link = linkTo({ version: 1, title, view, ...(isScript ? { system: 'isolation' } : { system: 'raft', duration: '60s' }) });
    if (position < 0) await page.goto(site.server.url + link);
    else await page.evaluate((link) => { location.hash = link; }, link);
    await page.getByRole('heading', { name: title }).waitFor();
    push({ isScript, steps: [{ marks: [] }], index: 0, time: isScript ? 0 : 10 });
  };
  const press = async (key) => {
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press(key);
  };
  const isRun = () => run() !== GALLERY;
  const isCluster = () => isRun() && !run().isScript;
  const isScript = () => isRun() && run().isScript;

  /** For each action: whether it is possible, and what it does to the page and to the model. */
  const actions = {
    openCluster: [isRun, () => open(false)],
    openScript: [isRun, () => open(true)],
    crash: [() => isCluster() && step().marks.length < NODES.length, async () => {
      const node = pick(NODES.filter((name) => !step().marks.includes(name)));
      await choose(page, node, 'Crash');
      record([...step().marks, node]);
    }],
    seek: [isCluster, async () => {
      const tenths = pick([1, 2, 5]);
      await skip(page, tenths);
      run().time += tenths;
    }],
    type: [isScript, async () => {
      await field(page, 'Session A').fill(`DELETE FROM t WHERE id = ${++lastMark}`);
      await field(page, 'Session A').press('Enter');
      record([...step().marks, `${lastMark}`], step().item ?? newItem());
    }],
    paste: [isScript, async () => {
      await button(page, 'Paste script').click();
      await field(page, 'Script').fill(`SELECT * FROM t; -- T1\nDELETE FROM t WHERE id = ${++lastMark}; -- T2`);
      await button(page, 'Run the script').click();
      record([`${lastMark}`], newItem());
    }],
    // At either end of the steps, the key must do nothing.
    undo: [isRun, () => press('Control+z').then(() => run().index > 0 && moveTo(run().index - 1))],
    redo: [isRun, () => press('Control+Shift+z').then(() => run().index + 1 < run().steps.length && moveTo(run().index + 1))],
    share: [isRun, async () => {
      await button(page, 'Share').click();
      await page.getByRole('dialog').waitFor();
      await page.keyboard.press('Escape');
    }],
    // This leaves two entries with the same run.
    browse: [isCluster, async () => {
      await page.evaluate(() => { location.hash = '#gallery'; });
      await page.locator('.pagefind').waitFor();
      await page.keyboard.press('Escape');
      const covered = run();
      [GALLERY, covered].forEach(push);
    }],
    back: [() => position > 0, () => page.goBack().then(() => position--)],
    forward: [() => position + 1 < entries.length, () => page.goForward().then(() => position++)],
    reload: [() => true, () => page.reload().then(() => ready(page))],
    secondTab: [() => isRun() && step().marks.length > 0, async () => {
      const other = await context.newPage();
      const otherErrors = listen(other);
      await other.goto(page.url());
      await becomes(async () => (await observe(other)).marks, step().marks);
      otherErrors.none();
      await other.close();
      await page.bringToFront();
    }],
  };

  async function check() {
    if (!isRun()) return page.locator('.pagefind').waitFor();
    await page.locator('.pagefind').waitFor({ state: 'detached' });
    await page.locator('[aria-busy=true]').waitFor({ state: 'detached' });
    const { marks, item } = step();
    await becomes(async () => {
      const seen = await observe(page);
      // An address that names no run will do only while the run is unedited.
      const addressed = seen.item ? items.find((it) => (it.key ?? seen.item) === seen.item)?.marks : seen.linked ?? [];
      return { marks: seen.marks, addressed, time: run().time === undefined ? undefined : seen.time };
    }, { marks, addressed: marks, time: run().time });
    const seen = await observe(page);
    run().time = seen.time;
    if (item) item.key ??= seen.item;
    const stored = await page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.startsWith('netsplit-script-')));
    assert.deepEqual(
      Object.fromEntries(stored.map(([key, text]) => [key, marksOf(documentIn(JSON.parse(text).link))])),
      Object.fromEntries(items.map((it) => [`netsplit-${it.key}`, it.marks])),
    );
  }

  await open(pick([false, true]));
  const [left, log] = [[...plan], []];
  for (;;) {
    const name = pick(left.filter((name) => actions[name][0]()));
    if (!name) break;
    log.push(...left.splice(left.indexOf(name), 1));
    await actions[name][1]().then(check).catch((error) => assert.fail(`${error.message}\nafter ${log.join(', ')}`));
  }
  errors.none();
}

const EACH_ACTION = ['openCluster', 'openScript', 'crash', 'seek', 'type', 'paste', 'undo', 'redo', 'share', 'back', 'forward', 'reload'];
const COMMON_ACTIONS = ['crash', 'seek', 'type', 'paste', 'undo', 'undo', 'redo', 'back', 'back', 'forward', 'reload'];

test('a few random edits and navigations keep each run with its moment, its undo steps and its address', () => wander(1, EACH_ACTION));
for (let seed = 1; seed <= (SOAK ? 40 : 5); seed++) {
  const plan = [...EACH_ACTION, ...COMMON_ACTIONS, ...COMMON_ACTIONS, 'browse', 'browse', 'secondTab', 'secondTab'];
  slowTest(`random edits and navigations match the model, with seed ${seed}`, () => wander(seed * 7919, plan));
}
