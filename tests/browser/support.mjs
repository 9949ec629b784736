// What every browser test needs: dist/ on a static host below a path, a Chromium, and an ear for errors.
//
//   import { suite } from './support.mjs';
//   const site = suite();                       // server and browser, before and after this file's tests
//   test('…', async () => {
//     const { page, errors } = await site.open('?embed=1', { viewport: { width: 390, height: 844 } });
//     …
//     errors.none();                            // nothing on the console, no failed request, no exception
//   });

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import { existsSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { extname, join, normalize, resolve, sep } from 'node:path';
import { after, afterEach, before } from 'node:test';
import { fileURLToPath } from 'node:url';
import { linkTo } from './links.mjs';
import { profiles, suits } from './profiles.mjs';
import { painted, seldom, veil } from './sparing.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

/** What a strict host sends with the page; a violation is an error on the console. */
export const POLICY = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
/** The `sandbox` attribute of the Share dialog's snippets. */
export const SNIPPET_SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';
/** The built page. */
export const DIST = resolve(process.env.NETSPLIT_DIST ?? join(here, '../../dist'));
/** Whether to run the large matrices in full (`cargo xtask soak`) instead of a fixed sample. */
export const SOAK = process.env.NETSPLIT_SOAK === '1';
/** The command line, for comparisons with the page. */
export const CLI = resolve(process.env.NETSPLIT_CLI ?? join(here, '../../target/whole/netsplit'));
/** The scenarios of the gallery, as the page has them in a language. */
export function gallery(lang = 'en') {
  const words = readFileSync(join(DIST, `words-${lang}.txt`), 'utf8');
  const lines = words.slice(words.indexOf('\n\n') + 2).trim().split('\n').map((line) => line.split('\t'));
  return lines.map(([id, document]) => ({ id, ...JSON.parse(document) }));
}
/** The file of a scenario of the gallery; it is in its system's folder.
 * @param {string} id */
export function story(id) {
  const systems = resolve(join(here, '../../crates/protocols/systems'));
  const files = readdirSync(systems).map((system) => join(systems, system, 'stories', `${id}.json`));
  return files.find((file) => existsSync(file)) ?? assert.fail(`no scenario is named ${id}`);
}
/** A link to a scenario of the gallery with other faults, paused at `time`. */
export function linkToGallery(id, faults, time) {
  return linkTo({ ...JSON.parse(readFileSync(story(id), 'utf8')), faults, view: { cursor: { time } } });
}
/** Every page as on a machine so many times slower: what only passes on a quick one shows itself. */
const SLOW = Number(process.env.SLOW ?? 1);
/** The window, unless a test has another one. */
const DESKTOP = { width: 1440, height: 900 };
/** How long pages rest between two pictures (ms); with 0 they draw as many as they can, and all are painted. */
const REST = Number(process.env.REST ?? 60);
/** A course site's path: nothing may assume that the page is at the top of its host. */
export const BASE = '/course/netsplit/';

const CHROME = process.env.CHROME
  ?? ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome',
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'].find(existsSync);

export const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.webmanifest': 'application/manifest+json; charset=utf-8',
  '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
};

/**
 * Serves dist/ below BASE. `extra` maps further paths (a host page for an iframe, say) to HTML text.
 * `policy` is what it sends with the page ('' for nothing), `dist` another folder. Every origin may read its files, unless
 * `open` is false. Gives { origin, url, extra, close }.
 */
export async function startServer(extra = {}, policy = POLICY, dist = DIST, open = true) {
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, 'http://localhost').pathname);
    const headers = { ...(open && { 'Access-Control-Allow-Origin': '*' }), 'Cache-Control': 'no-cache' };
    if (policy && path.startsWith(BASE)) headers['Content-Security-Policy'] = policy;
    if (path === '/favicon.ico') {
      // Host pages have none, and a browser asks all the same.
      response.writeHead(204, headers).end();
      return;
    }
    if (path in extra) {
      response.writeHead(200, { ...headers, 'Content-Type': TYPES['.html'] }).end(extra[path]);
      return;
    }
    const file = normalize(join(dist, path.slice(BASE.length), path.endsWith('/') ? 'index.html' : ''));
    try {
      if (!path.startsWith(BASE) || !file.startsWith(dist + sep)) throw new Error('outside');
      const body = await readFile(file);
      const type = TYPES[extname(file)] ?? 'application/octet-stream';
      response.writeHead(200, { ...headers, 'Content-Type': type }).end(body);
    } catch {
      response.writeHead(404, headers).end();
    }
  });
  await new Promise((ready) => server.listen(0, '127.0.0.1', ready));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const close = () => {
    server.closeAllConnections();
    return new Promise((done) => server.close(done));
  };
  return { origin, url: origin + BASE, extra, close };
}

/** Chromium's features that are switched off. */
const WITHOUT = [
  // Each fresh profile would load the address bar's suggestions, two pages that take more work than netsplit does.
  'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup',
  // This list replaces Playwright's, which has these.
  'AimEnabled', 'AvoidCorsURLLoaderRestartOnRedirect', 'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable', 'HttpsUpgrades', 'LensOverlay', 'MediaRouter', 'NetworkTimeServiceQuerying',
  'OptimizationHints', 'PaintHolding', 'PreconnectToSearch', 'ThirdPartyStoragePartitioning',
];

/**
 * A headless Chromium that talks to nobody else. With `traps` WebAssembly compares each address itself: a wrong one is an
 * error in the whole browser anyway, but would end the page's process in the headless shell.
 */
export async function startBrowser({ traps = false } = {}) {
  assert.ok(CHROME, 'no Chrome or Chromium found: set CHROME to the path of one');
  // It takes a second to load.
  const { chromium } = await import('playwright-core');
  return chromium.launch({
    executablePath: CHROME,
    args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
      '--disable-component-update', '--disable-sync', `--disable-features=${WITHOUT}`,
      // Tabs of a profile share what is compiled (profiles.mjs).
      '--process-per-site',
      ...(traps ? ['--js-flags=--wasm-enforce-bounds-checks'] : [])],
  });
}

let messageIds;
/** Returns whether the English bundle has this message. */
function isMessage(id) {
  messageIds ??= new Set(readFileSync(join(DIST, 'words-en.txt'), 'utf8').match(/^[\w.-]+(?=\0)/gm));
  return messageIds.has(id);
}

/** In the page: stalls prefetching, which would hide a part that is used too early, and logs failed lookups of messages. */
function loadOnlyOnDemand() {
  const seen = new Set();
  globalThis.netsplitMissingMessage = (id) => {
    if (!seen.has(id)) console.debug(`missing message ${id}`);
    seen.add(id);
  };
  let parts;
  Object.defineProperty(globalThis, 'netsplitParts', {
    configurable: true,
    get: () => parts,
    set: (real) => { parts = { ...real, load: (name, priority) => (priority === 'low' ? new Promise(() => {}) : real.load(name)) }; },
  });
}

/** Collects everything that a page complains about, frames and workers included. */
export function listen(page) {
  const heard = [];
  page.on('console', (message) => {
    const missing = /^missing message (.*)/.exec(message.text())?.[1];
    if (missing && isMessage(missing)) heard.push(`the message ${missing} was needed before its excerpt had loaded`);
    if (message.type() === 'error' || message.type() === 'warning') {
      heard.push(`${message.type()}: ${message.text()} (${message.location().url})`);
    }
  });
  page.on('pageerror', (error) => heard.push(`exception: ${error.stack ?? error}`));
  page.on('requestfailed', (request) => {
    const reason = request.failure()?.errorText;
    if (reason !== 'net::ERR_ABORTED') heard.push(`request failed: ${request.url()} ${reason}`);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) heard.push(`${response.status()}: ${response.url()}`);
  });
  return {
    heard,
    /** Fails if there was any complaint but those that `allowed` (regular expressions) match. */
    none(...allowed) {
      const rest = heard.filter((line) => !allowed.some((pattern) => pattern.test(line)));
      assert.deepEqual(rest, [], 'the page complained');
    },
  };
}

/** Adds `first=0` to an address of netsplit, which then opens the workbench instead of the home page or a story. */
export function inWorkbench(address) {
  const [, path, query, fragment] = /^([^?#]*)\??([^#]*)(.*)$/s.exec(address);
  if (!path.endsWith(BASE) || /[?#&]first=/.test(address)) return address;
  return `${path}?${query}${query && '&'}first=0${fragment}`;
}

/** A new profile. Its pages have their service worker only if asked: that fetches every file of the site into each profile. */
async function profile(browser, options, serviceWorker = false) {
  const context = await browser.newContext({ viewport: DESKTOP, ...options });
  if (!serviceWorker) await context.addInitScript(() => { delete Navigator.prototype.serviceWorker; });
  return context;
}

/** A server, a browser and the profiles that it keeps. `options` are those of `startBrowser`. */
async function startRig(options) {
  const [server, browser] = [await startServer(), await startBrowser(options)];
  const programs = readdirSync(DIST).filter((file) => file.endsWith('.wasm'));
  const kept = profiles((device) => profile(browser, device), server.url, programs);
  return { server, browser, kept, close: () => browser.close().then(server.close) };
}

/** What the files of this process share, if they do: `rig`, once one has needed it. */
let shared;

/** From now on the files of this process share one server and one browser. Gives what closes them. */
export function share() {
  shared = {};
  return () => shared.rig?.close();
}

/**
 * A server and a browser for the tests of a file; pages are closed after each test. `extra` is that of `startServer`, `traps`
 * that of `startBrowser`. Pages have their service worker only with `serviceWorker: true`, here or each for itself.
 */
export function suite(extra = {}, { serviceWorker: offline = false, traps = false } = {}) {
  const site = { server: undefined };
  const contexts = [];
  const own = traps || !shared;
  let rig;
  const start = async () => {
    if (!own && !shared.rig?.browser.isConnected()) {
      await shared.rig?.close();
      shared.rig = await startRig();
    }
    rig = own ? await startRig({ traps }) : shared.rig;
    site.server = rig.server;
    Object.assign(site.server.extra, extra);
  };
  let starting;
  /** Resolves once `site.server` is set. A file's own `before` hook must wait for it: outside a lane, hooks run concurrently. */
  site.started = () => (starting ??= start());
  before(site.started);
  afterEach(async () => {
    await Promise.all([rig.kept.close(), ...contexts.splice(0).map((context) => context.close())]);
  });
  after(async () => {
    if (own) await rig?.close();
    else for (const path of Object.keys(rig.server.extra)) delete rig.server.extra[path];
  });
  /**
   * A new page in a profile of its own, not yet anywhere. Its `goto` adds `first=0` to netsplit's addresses, unless `first: true`
   * asks for the home page or `story: true` for a story. With `fluent: true` it is as a visitor has it: it draws as many pictures
   * as it can, they are painted, and nothing is compiled yet.
   */
  site.page = async ({ first = false, story = false, fluent = false, serviceWorker = offline, ...options } = {}) => {
    let page;
    if (serviceWorker || fluent || !suits(options)) {
      const context = await profile(rig.browser, options, serviceWorker);
      contexts.push(context);
      page = await context.newPage();
    } else {
      page = await rig.kept.page(options);
    }
    const context = page.context();
    if (!fluent && !serviceWorker) await page.addInitScript(loadOnlyOnDemand);
    if (!fluent && REST > 0) {
      await page.addInitScript(seldom, REST);
      await page.addInitScript(veil);
    }
    if (!first && !story) {
      const goto = page.goto.bind(page);
      page.goto = (address, settings) => goto(inWorkbench(address), settings);
    }
    if (SLOW > 1) {
      const session = await context.newCDPSession(page);
      await session.send('Emulation.setCPUThrottlingRate', { rate: SLOW });
    }
    return { page, context, errors: listen(page) };
  };
  /** A new page that has opened netsplit; `where` is what follows the address ("?embed=1", "#s=…"). */
  site.open = async (where = '', options = {}) => {
    const opened = await site.page(options);
    await opened.page.goto(site.server.url + where);
    await ready(opened.page);
    return opened;
  };
  return site;
}

/** Waits until the program has taken the place of the frame that is shown while it loads. */
export async function ready(page) {
  await page.waitForFunction(() => {
    const app = document.getElementById('app');
    return app && app.childElementCount > 0 && !document.querySelector('.boot');
  }, undefined, { timeout: 20_000 });
}

/** The frame of a page that has netsplit in it, once netsplit runs there. A lazy one may come after all else. */
export async function framed(page) {
  const ours = (frame) => frame.url().includes(BASE);
  const frame = page.frames().find(ours) ?? await page.waitForEvent('framenavigated', ours);
  await ready(frame);
  return frame;
}

/** Waits until the page has drawn what was done to it: a pointer hits only what is drawn. */
export const drawn = (page) => page.evaluate(() => new Promise((next) => { requestAnimationFrame(() => requestAnimationFrame(next)); }));

/**
 * Clicks the canvas at a node's button, once the node has stood still for four frames. Choosing a tool changes the
 * height of the stage, and a click at the node's old position would hit its box.
 */
export async function clickNode(button) {
  await button.evaluate((element) => new Promise((resolve) => {
    const check = (previous, stillFrames) => {
      const position = JSON.stringify(element.getBoundingClientRect());
      if (stillFrames === 4 && position === previous) resolve();
      else requestAnimationFrame(() => check(position, position === previous ? stillFrames + 1 : 0));
    };
    check('', 0);
  }));
  await button.click({ force: true });
}

/** Waits until the page has no workers. The browser reports a terminated worker with a delay. */
export const workersEnded = (page) => Promise.all(page.workers().map((worker) => worker.waitForEvent('close')));

/** Calls `trigger`, and returns the file chooser that it opens. */
export async function fileChooser(page, trigger) {
  const opened = page.waitForEvent('filechooser');
  // Playwright turns on interception in the background, and a key press can overtake that. A round trip cannot.
  const [chooser] = await Promise.all([opened, page.evaluate(() => {}).then(trigger)]);
  return chooser;
}

/**
 * Asks for so many tenths of a second on, or back, as Shift and an arrow do. All at once: the page is made anew for the last of
 * them only.
 */
export const skip = (page, tenths) => page.evaluate((tenths) => {
  const key = { key: tenths > 0 ? 'ArrowRight' : 'ArrowLeft', shiftKey: true, bubbles: true, cancelable: true };
  for (let at = 0; at < Math.abs(tenths); at += 1) document.body.dispatchEvent(new KeyboardEvent('keydown', key));
}, tenths);

/** A picture for a person to look at, in tests/browser/shots/. */
export async function shot(page, name) {
  const folder = join(here, 'shots');
  mkdirSync(folder, { recursive: true });
  await painted(page, () => page.screenshot({ path: join(folder, `${name}.png`) }));
}
