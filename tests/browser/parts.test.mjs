// The page and the systems, each a piece of the program: what is fetched when. A part that was needed before it was brought is a warning on the console,
// which no test of any file lets pass.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { slowTest } from './slow.mjs';
import { BASE, gallery, ready, startServer, suite } from './support.mjs';
import { switchSystem } from './workbench.mjs';

const site = suite();
let host;

before(async () => {
  await site.started();
  host = await startServer({ '/lesson': '' });
  host.extra['/lesson'] = `<!doctype html><title>Lesson</title>
    <iframe sandbox="allow-scripts" src="${site.server.url}?embed=1&scenario=one-more-shard" width="720" height="420"></iframe>`;
});
after(() => host?.close());

/** Hears which pieces a page fetches, in order, without their versions. */
function hear(page) {
  const pieces = [];
  page.on('request', (request) => {
    const name = /netsplit-web_([a-z_]+)\.wasm\?v=[0-9a-f]+$/.exec(request.url())?.[1];
    if (name) pieces.push(name);
  });
  return pieces;
}

const open = async (where, options) => {
  const opened = await site.page(options);
  const pieces = hear(opened.page);
  await opened.page.goto(site.server.url + where);
  await ready(opened.page);
  return { ...opened, pieces };
};

const once = (pieces) => [...new Set(pieces)].sort();
/** Switches to a system, and waits until the title's menu names it. */
async function switchTo(page, id) {
  const name = await page.locator('.run-bar .sub').innerText();
  await switchSystem(page, id);
  await page.locator('.run-bar .sub', { hasNotText: name }).waitFor();
}

const took = (pieces) => once(pieces.splice(0));
const moves = (page, events = 100) => page.waitForFunction(
  (least) => Number(document.querySelector('[data-events]')?.dataset.events) > least, events);

test('a first visit fetches the page and its directory but no system, whatever it does there', async () => {
  const { page, pieces, errors } = await open('', { first: true });
  await moves(page);
  await page.getByRole('button', { name: 'Slow b4 down' }).click();
  await page.getByRole('button', { name: 'Undo', exact: true }).waitFor();
  await page.getByRole('button', { name: 'Open the workbench' }).click();
  await page.locator('.tool-row').waitFor();
  assert.deepEqual([...pieces].sort(), ['bg', 'pages', 'shared']);
  errors.none();
});

test('another system, a sheet and a link fetch their systems, each once', async () => {
  const { page, pieces, errors } = await open('');
  await moves(page);
  assert.deepEqual(took(pieces), ['bg', 'raft', 'shared']);
  for (const [system, ...parts] of [['ring', 'ring'], ['ping', 'ping'], ['single_leader', 'single_leader'],
    ['round_robin'], ['ring'], ['raft']]) {
    await switchTo(page, system);
    await moves(page);
    assert.deepEqual(took(pieces), parts, system);
  }
  await page.locator('body').press('g');
  await page.getByRole('region', { name: 'Consistency vs. availability' }).waitFor();
  assert.deepEqual(took(pieces), ['multi_leader', 'sheets']);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.locator('#share-link').waitFor();
  assert.deepEqual(took(pieces), []);
  const link = await page.locator('#share-link').inputValue();
  const again = await open(link.slice(link.indexOf('#')));
  await moves(again.page);
  assert.deepEqual(took(again.pieces), ['bg', 'raft', 'shared']);
  errors.none();
  again.errors.none();
});

test('a board that the first system does not use is fetched with the system that does', async () => {
  const { page, pieces, errors } = await open('?scenario=search-failover');
  await moves(page, 0);
  assert.deepEqual(took(pieces), ['bg', 'board_dataflow', 'search', 'shared']);
  errors.none();
});

test('the checkers of transactions are fetched with a system that has transactions', async () => {
  const { page, pieces, errors } = await open('?scenario=broken-two-phase-early');
  await moves(page, 0);
  assert.ok(pieces.includes('checkers'), pieces.join(', '));
  errors.none();
});

test('the dashboard is fetched when Prometheus is chosen in the workbench', async () => {
  const { page, pieces, errors } = await open('?scenario=broken-docker-stop');
  await moves(page, 0);
  assert.ok(!pieces.includes('dashboard'), pieces.join(', '));
  await switchSystem(page, 'prometheus');
  await page.getByRole('textbox', { name: 'PromQL query' }).waitFor();
  assert.ok(pieces.includes('dashboard'), pieces.join(', '));
  errors.none();
});

// By default, systems.test.mjs checks this for one story of each system.
slowTest('no algorithm needs a part that was not brought', async (t) => {
  const { page, errors } = await site.page();
  const known = new Map(gallery().filter(({ system }) => system).map(({ id, system }) => [system.algorithm, id]));
  assert.ok(known.size >= 12, `${known.size} algorithms`);
  for (const [algorithm, id] of known) {
    await page.goto(`${site.server.url}?scenario=${id}&speed=30`);
    await ready(page);
    // Some runs are short, or stand still at a moment.
    await moves(page, 0);
    // Faults, timeouts and what a node shows of itself.
    await page.locator('.nodes button').first().press('Enter');
    await page.waitForTimeout(300);
    assert.deepEqual(errors.heard, [], algorithm);
  }
  t.diagnostic(`${known.size} algorithms`);
});

test('a sandboxed embed on another origin fetches what its scenario needs', async () => {
  const { page, errors } = await site.page();
  const pieces = hear(page);
  await page.goto(host.origin + '/lesson');
  const frame = page.frames().find((candidate) => candidate.url().includes(BASE));
  await ready(frame);
  assert.deepEqual(took(pieces), ['bg', 'consistent_hashing', 'shared']);
  errors.none(/iframe which has both|sandbox/);
});

test('a part that cannot be fetched is a sentence, and is fetched the next time', async () => {
  const { page } = await open('');
  await page.route(/_ring\.wasm/, (route) => route.abort());
  await switchSystem(page, 'ring');
  await page.getByText('Part of netsplit failed to load.').waitFor();
  assert.equal(await page.locator('.run-bar .sub').innerText(), 'Raft');
  await page.keyboard.press('Escape');
  await page.unroute(/_ring\.wasm/);
  await switchTo(page, 'ring');
});

test('a page whose system cannot be fetched says so', async () => {
  const { page } = await site.page();
  await page.route(/_raft\.wasm/, (route) => route.abort());
  await page.goto(site.server.url);
  await page.getByText('could not start: the code for this system could not be downloaded').waitFor();
});

test('what nobody has brought is fetched at the last moment', async () => {
  const { page, errors } = await site.page();
  await page.addInitScript(() => {
    Object.defineProperty(globalThis, 'netsplitParts', {
      set: () => {},
      get: () => ({ ready: () => true, load: () => Promise.resolve(true) }),
    });
  });
  await page.goto(site.server.url);
  await ready(page);
  await moves(page);
  await switchTo(page, 'ring');
  await moves(page);
  const late = errors.heard.map((line) => /part (\w+) was not preloaded/.exec(line)?.[1]);
  assert.deepEqual(once(late), ['raft', 'ring', 'shared']);
});
