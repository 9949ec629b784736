// The page's language: by its address, by the browser's choice, by hand; numbers as the language writes them; the run is the
// same in all of them.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { slowTest } from './slow.mjs';
import { framed, startServer, suite } from './support.mjs';
import { openSettings, siteMenu } from './workbench.mjs';

const site = suite();
let host;
before(async () => {
  await site.started();
  host = await startServer();
  host.extra['/element'] = `<!doctype html><meta charset="utf-8"><title>Eine Lektion</title>
    <script type="module" src="${site.server.url}embed.js"></script>
    <netsplit-lab scenario="minority-leader" lang="de" start="now" style="width:720px">Zwei Leader</netsplit-lab>`;
});
after(() => host?.close());

const RUN = 'scenario=minority-leader&autoplay=0';
const spoken = (page) => page.evaluate(() => document.documentElement.lang);
/** Chooses a language in the top bar's menu, and waits for the page to load again. */
const choose = (page, name) => Promise.all([page.waitForEvent('load'), siteMenu(page, name)]);
/** The address of every file of words that a page fetches. */
const listen = (page) => {
  const fetched = [];
  page.on('request', (request) => {
    const name = /words[-/]([\w-]+)/.exec(request.url())?.[1];
    if (name && !fetched.includes(name)) fetched.push(name);
  });
  return fetched;
};
/** The run's instant and hash. */
const stands = (page) => page.locator('[data-hash]').evaluate(({ dataset }) => [dataset.time, dataset.hash]);

slowTest('its address says it, else the browser; it fetches no other language', async () => {
  for (const [where, locale, code] of [
    ['?lang=de', 'en-US', 'de'],
    ['#lang=es', 'de-DE', 'es'],
    ['', 'de-AT', 'de'],
    ['', 'fr-FR', 'en'],
  ]) {
    const { page, errors } = await site.page({ locale, serviceWorker: true });
    const fetched = listen(page);
    await page.goto(site.server.url + where);
    await page.locator('[data-hash]').waitFor();
    assert.deepEqual([await spoken(page), fetched], [code, [code]], `${where} ${locale}`);
    await page.locator('#app .site>.btn').click();
    assert.equal(await page.locator('.menu [aria-checked=true]').getAttribute('lang'), code);
    errors.none();
    await page.close();
  }
});

slowTest('a language that is not known is named, and the browser asks for another', async () => {
  const { page, errors } = await site.open('?lang=xx', { locale: 'es-ES' });
  assert.equal(await spoken(page), 'es');
  errors.none(/\?lang= is not understood/);
  assert.ok(errors.heard.some((line) => line.includes('?lang=')));
});

test('by hand it changes, is kept, and the run stays where it is', async () => {
  const { page, errors } = await site.open(`?${RUN}`, { serviceWorker: true });
  const heading = page.getByRole('heading', { level: 1 }).first();
  const english = await heading.textContent();
  const [, opening] = await stands(page);
  await page.getByRole('slider', { name: 'Timeline' }).press('ArrowRight');
  // The seek happens in a later frame, and the hash changes when it is complete.
  await page.locator(`[data-hash]:not([data-hash="${opening}"])`).waitFor();
  const before = await stands(page);
  await choose(page, 'Deutsch');
  await page.locator('[data-hash]').waitFor();
  assert.equal(await spoken(page), 'de');
  await page.waitForFunction((before) => document.querySelector('[data-hash]').dataset.hash === before, before[1]);
  assert.deepEqual(await stands(page), before);
  assert.notEqual(await heading.textContent(), english);
  // The next visit has it as well.
  await page.goto(`${site.server.url}?${RUN}`);
  await page.locator('[data-hash]').waitFor();
  assert.equal(await spoken(page), 'de');
  errors.none();
});

slowTest('who gets a link reads it in their own language', async () => {
  const { page: sender } = await site.open(`?${RUN}`);
  await sender.getByRole('button', { name: 'Share' }).first().click();
  const link = await sender.locator('#share-link').inputValue();
  assert.doesNotMatch(link, /lang=/);
  const { page: receiver, errors } = await site.page({ locale: 'es-ES' });
  await receiver.goto(link);
  await receiver.locator('[data-hash]').waitFor();
  const { page: own } = await site.open(`?${RUN}`, { locale: 'es-ES' });
  assert.equal(await receiver.title(), await own.title());
  assert.notEqual(await receiver.title(), await sender.title());
  errors.none();
});

slowTest('the home page stays open, and its figure speaks the new language', async () => {
  const { page, errors } = await site.open('', { first: true, serviceWorker: true });
  await choose(page, 'Español');
  await page.locator('#app .live-intro').waitFor();
  assert.equal(await spoken(page), 'es');
  await page.getByRole('button', { name: /b4/ }).filter({ hasNotText: 'Slow' }).first().waitFor();
  errors.none();
});

slowTest('the first picture has its words before the program is there', async () => {
  const { page } = await site.page({ first: true, locale: 'de-DE' });
  await page.route(/_bg\.wasm/, () => {});
  await page.goto(site.server.url, { waitUntil: 'commit' });
  await page.locator('.boot.first[lang=de] .live-intro h2', { hasText: 'Server' }).waitFor();
  assert.doesNotMatch(await page.locator('.boot.first').innerText(), /share the work|Open the workbench/);
});

slowTest('numbers are written as the language does, and both forms can be typed', async () => {
  const { page, errors } = await site.open('?lang=de&first=0&autoplay=0');
  assert.match(await page.locator('.clock').first().textContent(), /\d,\d{3}/);
  await openSettings(page);
  const field = page.locator('.setting-row', { hasText: 'Heartbeat' }).locator('input[type=text]');
  for (const [typed, shown] of [['41,5', '41,5'], ['60', '60'], ['41.5', '41,5']]) {
    await field.fill(typed);
    await field.press('Enter');
    await page.waitForFunction((shown) => {
      const row = [...document.querySelectorAll('.setting-row')].find((row) => row.textContent.includes('Heartbeat'));
      return row.querySelector('input[type=text]').value === shown;
    }, shown);
  }
  errors.none();
});

slowTest('an embed has the language of its element', async () => {
  const { page, errors } = await site.page();
  await page.goto(`${host.origin}/element`);
  assert.equal(await spoken(await framed(page)), 'de');
  errors.none();
});

slowTest('the run is the same in every language', async () => {
  const hashes = new Set();
  for (const code of ['en', 'de', 'es']) {
    const { page } = await site.open(`?${RUN}&lang=${code}`);
    await page.locator('svg[role=slider]').first().press('End');
    await page.waitForFunction(() => {
      const line = document.querySelector('svg[role=slider]');
      return Number(line.getAttribute('aria-valuenow')) >= Number(line.getAttribute('aria-valuemax')) - 0.01;
    }, undefined, { timeout: 60_000 });
    hashes.add((await stands(page))[1]);
  }
  assert.equal(hashes.size, 1, [...hashes].join());
});
