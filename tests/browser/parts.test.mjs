// The page and the systems, each a piece of the program: what is fetched when. A part that was needed before it was brought is a warning on the console,
// which no test of any file lets pass.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { figureAt, moves as figureMoves, showFigure } from './figures.mjs';
import { slowTest } from './slow.mjs';
import { BASE, DIST, drawn, framed, gallery, ready, startServer, suite } from './support.mjs';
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

/** Hears which pieces a page fetches, in order, without their versions. It leaves out `speech`, which loads on a timer. */
function hear(page) {
  const pieces = [];
  page.on('request', (request) => {
    const name = /netsplit-web_([a-z_]+)\.wasm\?v=[0-9a-f]+$/.exec(request.url())?.[1];
    if (name && name !== 'speech') pieces.push(name);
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
/** The live caption's parts are requested once the picture moves, so their place in the order varies. */
const tookBesidesNarration = (pieces) => took(pieces).filter((name) => !/narration$|^caption$/.test(name));
const moves = (page, events = 100) => page.waitForFunction(
  (least) => Number(document.querySelector('[data-events]')?.dataset.events) > least, events);

test('the home page plays with its own system alone, and then prefetches the next steps', async () => {
  const { page, errors } = await site.page({ first: true, fluent: true });
  const pieces = hear(page);
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route(/_(viewer|compare|workbench)\.wasm|screens\.css/, (route) => released.then(() => route.continue()));
  await page.goto(site.server.url);
  await figureMoves(await showFigure(figureAt(page)));
  await assertStyled(page);
  await page.getByRole('button', { name: 'Slow b4 down' }).click();
  await page.getByRole('button', { name: 'Start over' }).waitFor();
  const next = ['compare', 'figure_source', 'validator', 'viewer', 'workbench'];
  assert.deepEqual(tookBesidesNarration(pieces).filter((name) => !next.includes(name)),
    ['app', 'bg', 'board_queue', 'board_table', 'board_tracks', 'figure', 'load_balancing']);
  release();
  await page.waitForFunction(() => ['workbench', 'pages', 'raft'].every(globalThis.netsplitParts.ready));
  errors.none();
});

test('another system and a sheet fetch their parts, each once', async () => {
  const { page, pieces, errors } = await open('');
  await moves(page);
  assert.deepEqual(tookBesidesNarration(pieces), ['app', 'bg', 'board_folded', 'board_tracks', 'compare', 'raft', 'viewer', 'workbench']);
  for (const [system, ...parts] of [['ring', 'board_table', 'declarations', 'panels', 'ring', 'twins', 'validator'], ['single_leader', 'single_leader'], ['ring'], ['raft']]) {
    await switchTo(page, system);
    await moves(page);
    assert.deepEqual(tookBesidesNarration(pieces), parts, system);
  }
  await page.locator('body').press('g');
  await page.getByRole('region', { name: 'Consistency vs. availability' }).waitFor();
  assert.deepEqual(tookBesidesNarration(pieces), ['multi_leader', 'sheets']);
  errors.none();
});

/** Fails if the page lacks a rule of the full style sheet that would apply to it. */
async function assertStyled(page) {
  const missing = await page.evaluate((css) => {
    const selectors = (parent) => [...parent.cssRules ?? []].flatMap((rule) => rule.selectorText ?? selectors(rule));
    const full = new CSSStyleSheet();
    full.replaceSync(css);
    const loaded = new Set([...document.styleSheets].flatMap(selectors));
    return selectors(full).filter((selector) => !loaded.has(selector) && document.querySelector(selector));
  }, readFileSync(join(DIST, 'screens.css'), 'utf8'));
  assert.deepEqual(missing, []);
}

async function skipToEnd(page) {
  for (let moment = 0; moment < 12; moment += 1) {
    await page.locator('.play').press('PageDown');
    await drawn(page);
  }
  await page.locator('.endcard').waitFor();
}

/** Watches an embedded story to its end. */
async function watch(page, id, lang = 'en') {
  await page.goto(`${site.server.url}?embed=1&lang=${lang}&scenario=${id}`);
  await ready(page);
  await assertStyled(page);
  await skipToEnd(page);
  await assertStyled(page);
}

test('an embedded story fetches only its own code and texts, until the reader does more than watch', async () => {
  const { page, errors } = await site.page({ fluent: true });
  const [pieces, texts] = [hear(page), []];
  page.on('request', (request) => texts.push(.../words.*(?=\.txt)/.exec(request.url()) ?? []));
  await watch(page, 'search-failover', 'de');
  await page.locator('.board-text').waitFor({ state: 'attached' });
  await page.waitForTimeout(500);
  assert.deepEqual(took(pieces), ['app', 'bg', 'board_dataflow', 'board_tracks', 'search', 'viewer']);
  assert.deepEqual(took(texts), ['words/de/app', 'words/de/main', 'words/de/search', 'words/de/search-failover', 'words/de/speech', 'words/de/viewer']);
  await page.locator('.top [aria-expanded]').last().click();
  await page.locator('.tool-row').waitFor();
  assert.deepEqual(tookBesidesNarration(pieces), ['compare', 'declarations', 'panels', 'twins', 'validator', 'workbench']);
  errors.none();
});

slowTest('a story of every algorithm has the code, texts and styles that it needs', async () => {
  const { page, errors } = await site.page();
  const stories = gallery().filter(({ ending, id }) => ending && !id.startsWith('try-'));
  for (const id of new Map(stories.map((story) => [story.system?.algorithm, story.id])).values()) await watch(page, id, 'de');
  errors.none();
});

/** Opens a host page with a loaded `<netsplit-lab>`. */
async function openElement() {
  host.extra['/element'] = `<!doctype html><title>Lesson</title><script type="module" src="${site.server.url}embed.js"></script>
    <netsplit-lab scenario="minority-leader"></netsplit-lab>`;
  const { page } = await site.page();
  await page.goto(`${host.origin}/element`);
  const element = page.locator('netsplit-lab');
  await element.evaluate((lab) => lab.load());
  return { page, element, frame: await framed(page) };
}

/** Answers the next request for the workbench with the part of another version. */
const redeploy = (page) => page.route(/_workbench\.wasm/, (route) => {
  const version = new URL(route.request().url()).searchParams.get('v');
  const bytes = readFileSync(join(DIST, 'netsplit-web_workbench.wasm'), 'latin1').replaceAll(version, '0'.repeat(11));
  return route.fulfill({ headers: { 'Access-Control-Allow-Origin': '*' }, body: Buffer.from(bytes, 'latin1') });
}, { times: 1 });

slowTest('a command that meets a new deployment says so, and works after the reload', async () => {
  const { page, element } = await openElement();
  await redeploy(page);
  const [reason, title] = await element.evaluate(async (lab) => {
    const error = await lab.scenario().catch(() => lab.seek(3)).catch(({ message }) => message);
    await new Promise((done) => { lab.addEventListener('ready', done); });
    return [error, (await lab.scenario()).title];
  });
  assert.match(reason, /has been updated/);
  assert.equal(title, gallery().find(({ id }) => id === 'minority-leader').title);
});

slowTest('a command that is unanswered when the frame reloads is rejected', async () => {
  const { page, element, frame } = await openElement();
  await hold(page, 'workbench');
  const requested = page.waitForRequest(/_workbench/);
  const reason = element.evaluate((lab) => lab.scenario().catch(({ message }) => message));
  await requested;
  await frame.evaluate(() => location.reload());
  assert.match(await reason, /reloaded|could not be downloaded/);
});

slowTest('only the host can repeat a command whose download failed', async () => {
  const { page, element, frame } = await openElement();
  await page.route(/_workbench\.wasm/, (route) => route.abort(), { times: 1 });
  await assert.rejects(element.evaluate((lab) => lab.scenario()), /could not be downloaded/);
  assert.ok(await element.evaluate((lab) => lab.scenario()));
  assert.equal(await frame.getByRole('button', { name: 'Try again' }).count(), 0);
});

slowTest('a command does not overtake one that is waiting for its download', async () => {
  const { element } = await openElement();
  const { branches } = await element.evaluate(async (lab) => {
    await Promise.all([lab.pause(), lab.seek(0), lab.inject({ kind: 'crash', node: 'n2' }), lab.seek(1000)]);
    return lab.scenario();
  });
  assert.deepEqual(branches[0].faults, [{ at: '1ns', kind: 'crash', node: 'n2' }]);
});

test('an embed that outlives its deployment reloads with its run', async () => {
  const { page, frame } = await openElement();
  await skipToEnd(frame);
  const hash = await frame.locator('[data-hash]').getAttribute('data-hash');
  await redeploy(page);
  const faults = frame.getByRole('button', { name: 'Faults' });
  await faults.click();
  await frame.getByText('netsplit has been updated').waitFor();
  await frame.getByText('netsplit has been updated').waitFor({ state: 'detached' });
  await frame.locator(`[data-hash="${hash}"]`).waitFor();
  await faults.click();
  await frame.locator('.tool-row').waitFor();
});

/** Delays a part until the returned function is called. That function waits until the part has loaded. */
async function hold(page, part) {
  let release;
  const released = new Promise((done) => { release = done; });
  await page.route(new RegExp(`_${part}\\.wasm`), (route) => released.then(() => route.continue()));
  return async () => {
    release();
    await page.evaluate((name) => globalThis.netsplitParts.load(name), part);
    await drawn(page);
  };
}

slowTest('a later choice replaces one that is still waiting for its download', async () => {
  const { page } = await open('', { first: true });
  const release = await hold(page, 'consistent_hashing');
  await Promise.all([page.waitForRequest(/_consistent_hashing/), page.getByRole('tab', { name: 'Sharding' }).click()]);
  await page.getByText('Loading…').waitFor();
  await page.getByRole('link', { name: /when a leader crashes/ }).click();
  const title = await page.locator('.story .run-bar h1').innerText();
  await page.locator('[aria-busy=true]').waitFor({ state: 'detached' });
  assert.equal(await page.getByText('Loading…').count(), 0);
  await release();
  assert.equal(await page.locator('.run-bar h1').innerText(), title);
});

slowTest('Escape cancels a search that is still downloading', async () => {
  const { page } = await open('');
  const release = await hold(page, 'pages');
  await Promise.all([page.waitForRequest(/_pages/), page.keyboard.press('Control+k')]);
  await page.keyboard.press('Escape');
  await release();
  assert.equal(await page.locator('.lookup').count(), 0);
});

slowTest('an impatient second click does not cancel the first', async () => {
  const { page } = await open('?embed=1&scenario=minority-leader');
  const release = await hold(page, 'workbench');
  await page.getByRole('button', { name: 'Faults' }).dblclick();
  await release();
  await page.locator('.tool-row').waitFor();
});

slowTest('the checkers of transactions are fetched with a system that has transactions', async () => {
  const { page, pieces, errors } = await open('?scenario=broken-two-phase-early');
  await moves(page, 0);
  assert.ok(pieces.includes('checkers'), pieces.join(', '));
  errors.none();
});

slowTest('the dashboard is fetched when Prometheus is chosen in the workbench', async () => {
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

slowTest('a sandboxed embed on another origin fetches what its scenario needs', async () => {
  const { page, errors } = await site.page();
  const pieces = hear(page);
  await page.goto(host.origin + '/lesson');
  const frame = page.frames().find((candidate) => candidate.url().includes(BASE));
  await ready(frame);
  assert.deepEqual(took(pieces), ['app', 'bg', 'board_key', 'board_targets', 'board_tracks', 'consistent_hashing', 'viewer']);
  errors.none(/iframe which has both|sandbox/);
});

test('a part that cannot be fetched says so, and can be tried again', async () => {
  const { page } = await open('');
  await page.route(/_ring\.wasm/, (route) => route.abort());
  await switchSystem(page, 'ring');
  await page.getByText('Part of netsplit failed to load.').waitFor();
  assert.equal(await page.locator('.run-bar .sub').innerText(), 'Raft');
  await page.unroute(/_ring\.wasm/);
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.run-bar .sub', { hasText: /ring/i }).waitFor();
});

slowTest('a home page whose system or texts cannot be fetched says so, and can be tried again', async () => {
  const { page } = await site.page({ first: true, fluent: true });
  for (const file of [/_load_balancing\.wasm/, /main\.txt/]) {
    await page.route(file, (route) => route.abort());
    await page.goto(site.server.url);
    await page.getByText('netsplit could not start').waitFor();
    await page.unroute(file);
    await page.getByRole('button', { name: 'Try again' }).click();
    await figureMoves(await showFigure(figureAt(page)));
  }
});

slowTest('a home page without its loader shows the frame that reports a failed start', async () => {
  const { page } = await site.page({ first: true });
  await page.route(/boot\.js/, (route) => route.abort());
  await page.goto(site.server.url);
  await page.locator('.boot-late').waitFor();
});

slowTest('what nobody has brought is fetched at the last moment', async () => {
  const { page, errors } = await open('');
  await page.evaluate(() => {
    const { ready: isReady } = globalThis.netsplitParts;
    globalThis.netsplitParts.ready = (name) => name === 'ring' || isReady(name);
  });
  await switchTo(page, 'ring');
  await moves(page);
  const late = errors.heard.map((line) => /part (\w+) was not preloaded/.exec(line)?.[1]);
  assert.deepEqual(once(late), ['ring']);
});
