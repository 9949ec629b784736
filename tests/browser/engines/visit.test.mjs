// What every browser has to do, in few words: open, play, share, and the same in a sandboxed frame. ENGINE says which:
// the name of a file beside this one. It gives what every browser can be asked: go to an address, evaluate an expression.
// @ts-check

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { CLI, startServer } from '../support.mjs';

/**
 * @typedef {object} Browser
 * @property {(url: string) => Promise<unknown>} open Goes to an address.
 * @property {(expression: string) => Promise<any>} run The value of an expression in the page, awaited, as JSON.
 * @property {() => Promise<void>} close Ends it.
 */

/** So long something may take to come (ms), on a machine that has other things to do. */
const PATIENCE = 25_000;

/** A course's page: it notes what the frame in it says, and asks it for a report. */
const COURSE = (/** @type {string} */ page) => `<!doctype html><meta charset="utf-8"><title>A lesson</title>
  <script>
    addEventListener('message', ({ data, ports: [port] }) => {
      if (data?.ns !== 'netsplit/1') return;
      const ask = (type, more) => port.postMessage({ ns: 'netsplit/1', type, id: type, ...more });
      port.onmessage = ({ data }) => {
        if (data.type === 'reply' && data.id === 'seek') ask('get', { what: 'report' });
        if (data.type === 'reply' && data.id === 'get') globalThis.report = data.value;
      };
      ask('seek', { at: 5 });
    });
  </script>
  <iframe sandbox="allow-scripts" src="${page}?embed=1&amp;scenario=minority-leader" width="720" height="458"></iframe>`;

/** A phone's window, as a frame: no browser's own window is as narrow. */
const PHONE = (/** @type {string} */ page) => `<!doctype html><meta charset="utf-8"><title>A phone</title>
  <iframe src="${page}?embed=0" width="390" height="800"></iframe>`;

const engine = process.env.ENGINE ?? 'firefox';
/** @type {Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof startServer>>} */
let site;
/** @type {Awaited<ReturnType<typeof startServer>>} */
let host;
/** @type {Awaited<ReturnType<typeof startServer>>} */
let strict;

before(async () => {
  // In a sandboxed frame a host's own policy of 'self' allows nothing in WebKit.
  [site, host] = [await startServer({}, ''), await startServer()];
  strict = await startServer({}, "default-src 'none'");
  Object.assign(host.extra, { '/course': COURSE(site.url) });
  Object.assign(site.extra, { '/phone': PHONE(site.url) });
  browser = await (await import(`./${engine}.mjs`)).start();
});
after(async () => {
  await browser?.close();
  await Promise.all([site, host, strict].map((server) => server?.close()));
});

/**
 * Waits in the page until a function of it gives something, and gives that.
 * @template T
 * @param {() => T} look
 * @returns {Promise<NonNullable<T>>}
 */
const until = (look) => browser.run(`(async () => {
  for (const end = performance.now() + ${PATIENCE}; performance.now() < end;) {
    const found = (${look})();
    if (found) return found;
    await new Promise((next) => { setTimeout(next, 30); });
  }
  throw new Error(${JSON.stringify(`never came: ${look}`)} + document.body.innerText.slice(0, 500));
})()`);

/** What the command line says of the same run after so many events. */
const native = async (/** @type {string} */ run, /** @type {number} */ events) => {
  const { stdout } = await promisify(execFile)(CLI, ['run', run, '--json', '--events', String(events)]);
  return JSON.parse(stdout).trace_hash;
};

/** Opens the share dialog: the link, and what it says of the moment. */
const share = async () => {
  await until(() => {
    // The entry page has a picture of the button, which nobody can press.
    const pressed = (/** @type {Element} */ one) => !one.closest('[inert]') && one.textContent?.includes('Share');
    const button = [...document.querySelectorAll('button')].find(pressed);
    button?.click();
    return button !== undefined;
  });
  const [link, facts] = await until(() => {
    const field = /** @type {HTMLInputElement | null} */ (document.querySelector('#share-link'));
    return field && [field.value, [...document.querySelectorAll('.facts li')].map((fact) => fact.textContent).join('\n')];
  });
  const events = Number(String(facts).match(/event ([\d,]+)/)?.[1].replaceAll(',', ''));
  const hash = String(facts).match(/Trace hash\s+(\w+)/)?.[1];
  assert.ok(events > 0 && hash, String(facts));
  return { link: String(link), events, hash };
};

test(`${engine}: the first page fits a phone`, async () => {
  await browser.open(`${site.origin}/phone`);
  const wide = await until(() => {
    const page = document.querySelector('iframe')?.contentDocument;
    if (!page?.querySelector('#app .live netsplit-figure')?.shadowRoot?.querySelector('svg[viewBox]')) return undefined;
    const all = [...page.querySelectorAll('html, .home, .live, netsplit-figure')];
    return all.map((element) => [element.className, element.scrollWidth - element.clientWidth]);
  });
  assert.deepEqual(wide.filter(([, over]) => Number(over) > 0), []);
});

test(`${engine}: a run is played and shared, and the command line has the same hash`, async () => {
  await browser.open(`${site.url}?scenario=minority-leader&autoplay=0`);
  await until(() => {
    /** @type {HTMLElement | null} */ (document.querySelector('#app .play[aria-label=Play]'))?.click();
    return document.querySelector('[data-playing=true]') !== null;
  });
  await until(() => Number(document.querySelector('[aria-label="Timeline"]')?.getAttribute('aria-valuenow')) > 0.5);
  const { link, events, hash } = await share();
  assert.equal(await native(link, events), hash);
});

test(`${engine}: a sandboxed frame runs, with the same hash`, async () => {
  await browser.open(`${host.origin}/course`);
  const report = await until(() => /** @type {any} */ (globalThis).report);
  assert.equal(await native('gallery:minority-leader', report.events), report.trace_hash);
});

test(`${engine}: where no script may run, the page says so`, async () => {
  await browser.open(strict.url);
  const said = await until(() => {
    const late = document.querySelector('#late');
    return late?.getBoundingClientRect().width ? late.textContent : undefined;
  });
  assert.match(said, /scripts are blocked/);
});

test(`${engine}: the run as one file opens from disk, at the same moment`, async () => {
  await browser.open(`${site.url}?scenario=minority-leader&autoplay=0`);
  const { link, hash } = await share();
  const page = await browser.run(`netsplitPage(${JSON.stringify(new URL(link).hash)}, 'raft', 'minority-leader').then((file) => file.text())`);
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-file-'));
  try {
    await writeFile(join(folder, 'netsplit.html'), page);
    await browser.open(pathToFileURL(join(folder, 'netsplit.html')).href);
    assert.equal(await until(() => document.querySelector('[data-hash]')?.getAttribute('data-hash')), hash);
  } finally {
    await rm(folder, { recursive: true });
  }
});
