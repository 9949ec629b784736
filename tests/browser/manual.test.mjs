// The manual's static pages, and the ways between them and the app.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { hasTheme, moves, showFigure } from './figures.mjs';
import { slowTest } from './slow.mjs';
import { CLI, DIST, gallery, ready, startServer, suite } from './support.mjs';

const site = suite();
const FOLDERS = readdirSync(join(DIST, 'manual'), { recursive: true }).filter((file) => file.endsWith('index.html')).map(dirname);
const isRedirect = (path) => readFileSync(join(DIST, 'manual', path, 'index.html'), 'utf8').includes('<h1>This page has moved</h1>');
const PAGES = FOLDERS.filter((path) => !isRedirect(path));

async function open(path, options = {}) {
  const opened = await site.page({ first: true, ...options });
  await opened.page.goto(`${site.server.url}manual/${path}`);
  return opened;
}
const cluster = (page) => page.locator('.live netsplit-figure');
const violations = async (page) => (await axe(page)).map(({ id, nodes }) => `${page.url()}: ${id} ${nodes[0].target}`);

test('every page has its own title and a preview, and its links lead to files and scenarios', () => {
  const [ids, titles] = [gallery().map(({ id }) => id), new Set()];
  for (const path of PAGES) {
    const html = readFileSync(join(DIST, 'manual', path, 'index.html'), 'utf8');
    const [, title] = /<title>(.+) · netsplit<\/title>/.exec(html);
    assert.ok(!titles.has(title), `two pages are called ${title}`);
    titles.add(title);
    assert.match(html, /name="description" content="[^"]{30,}".*og:description/s, path);
    for (const [, file, scenario] of html.matchAll(/ (?:href|src)="(\.[^"?#]*)(?:\?scenario=([\w-]+))?/g)) {
      assert.ok(existsSync(join(DIST, 'manual', path, file)), `${path} links to ${file}`);
      assert.ok(!scenario || ids.includes(scenario), `${path} links to ${scenario}`);
    }
  }
  assert.ok(titles.has('Apache Kafka'));
});

slowTest('old addresses lead to the new pages and headings, and are not downloaded for offline use', async () => {
  const { page } = await open('');
  for (const [oldAddress, newAddress] of [
    ['presenting/', 'stories/#presentation-mode'],
    ['presenting/#a-qr-code', 'stories/#a-qr-code'],
    ['command-line/teaching/#lesson', 'lessons/#testing-a-lesson'],
    ['teaching/#programming-homework', 'exercises/'],
  ]) {
    await page.goto(`${site.server.url}manual/${oldAddress}`, { waitUntil: 'commit' });
    await page.waitForURL(`${site.server.url}manual/${newAddress}`);
  }
  const { sizes } = JSON.parse(readFileSync(join(DIST, 'offline.json'), 'utf8'));
  assert.deepEqual(FOLDERS.filter((path) => isRedirect(path) && `manual/${path}/index.html` in sizes), []);
});

slowTest('the site serves the schema that the command prints', () => {
  const printed = execFileSync(CLI, ['schema'], { maxBuffer: 1 << 24 });
  assert.deepEqual(JSON.parse(readFileSync(join(DIST, 'scenario.schema.json'))), JSON.parse(printed));
});

slowTest("without JavaScript, the sidebar leads to a system's guarantees and settings", async () => {
  const { page } = await open('', { javaScriptEnabled: false, fluent: true });
  await page.locator('.sidebar summary', { hasText: 'Replication' }).click();
  await page.getByRole('link', { name: 'Apache Kafka' }).click();
  await page.locator('.live > svg').waitFor();
  assert.match(await page.getByRole('row', { name: /never lost/ }).innerText(), /acks=all.*power outage/s);
  await page.getByText('All other settings').click();
  await page.getByRole('row', { name: /replica\.lag\.time\.max\.ms/ }).first().waitFor();
});

slowTest("a system's figure opens in the workbench", async () => {
  const { page } = await open('systems/kafka/', { fluent: true });
  await moves(await showFigure(cluster(page)));
  await page.goto(await cluster(page).getByRole('link').getAttribute('href'));
  await page.locator('.tool-row [data-setting=acks]').waitFor();
});

slowTest("a system's figure takes a setting and a crash, and follows the theme", async () => {
  const { page, errors } = await open('systems/kafka/', { colorScheme: 'light', fluent: true });
  await cluster(page).getByRole('radio', { name: '1', exact: true }).check();
  await cluster(page).getByRole('button', { name: /^Crash.*b1/ }).click();
  await cluster(page).getByRole('button', { name: /^Restart.*b1/ }).waitFor();
  assert.deepEqual(await violations(page), []);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.locator('#theme').click();
  await hasTheme(cluster(page), 'dark');
  await page.getByRole('link', { name: 'Break a cluster' }).click();
  await page.locator('html[data-theme=dark] img').first().waitFor();
  assert.deepEqual(await violations(page), []);
  errors.none();
});

slowTest("the manual's search keeps early keys, and finds a setting and a story", async () => {
  const { page, errors } = await open('links/');
  const results = page.frameLocator('#lookup iframe').getByRole('option');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('replica.lag.time.max.ms');
  await results.first().getByText('Apache Kafka').waitFor();
  await page.keyboard.press('Enter');
  await page.locator('tr.found', { hasText: 'Maximum replica lag' }).waitFor();
  assert.ok((await page.locator('.found').boundingBox()).y < page.viewportSize().height);
  await page.goBack();
  await page.keyboard.press('/');
  await results.first().waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.site-search').click();
  await page.keyboard.type('damaged links');
  await results.getByText('Damaged links').click();
  await page.waitForURL(/links\/#damaged-links$/);
  await page.locator('.site-search').click();
  await page.keyboard.type('split brain');
  await results.getByText('Two leaders at once').click();
  await page.locator('.app.story').waitFor();
  errors.none();
});

slowTest("the course page has the plan's material, and the app's search and top bar are the manual's", async () => {
  const { page, errors } = await site.open('#course', { first: true });
  const material = (links) => links.evaluateAll((all) => all.map(({ search }) => search).filter(Boolean));
  const topBar = () => page.locator('.site').last().locator('nav a').allInnerTexts();
  await page.locator('.course-plan').waitFor();
  const inApp = [await material(page.locator('.course-plan a')), await topBar()];
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('course plan');
  await page.getByRole('group', { name: 'Manual' }).getByRole('option').first().click();
  await page.waitForURL(/manual\/course-plan\/$/);
  assert.deepEqual([await material(page.locator('.doc a')), await topBar()], inApp);
  errors.none();
});

slowTest('the top bar fits the narrowest window that shows its links', async () => {
  const { page } = await site.open('?lang=es', { first: true, viewport: { width: 600, height: 700 } });
  assert.ok(await page.locator('.site').evaluate((bar) => bar.lastElementChild.getBoundingClientRect().right <= innerWidth));
});

slowTest('the home page downloads none of the manual, and a page that was read opens offline', async (t) => {
  const server = await startServer();
  t.after(() => server.close());
  const { page, context } = await site.page({ first: true, serviceWorker: true });
  const requested = [];
  context.on('request', (request) => requested.push(request.url()));
  await page.goto(server.url);
  await ready(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, { timeout: 60_000 });
  const cached = await page.evaluate(async () => (await (await caches.open((await caches.keys())[0])).keys()).map(({ url }) => url));
  assert.deepEqual([...requested, ...cached].filter((url) => /manual|schema/.test(url)), []);

  await page.goto(`${server.url}manual/systems/raft/`);
  await showFigure(cluster(page));
  await server.close();
  await page.reload();
  await cluster(page).getByRole('button', { name: /^Crash.*n1/ }).waitFor();
  await page.getByRole('link', { name: 'Course plan' }).click();
  await page.getByText('You are offline').waitFor();
});

slowTest('a first visit that starts in the manual keeps its page and its pictures', async (t) => {
  const server = await startServer();
  t.after(() => server.close());
  const { page } = await site.page({ first: true, serviceWorker: true });
  await page.goto(`${server.url}manual/tutorials/break-a-cluster/`);
  await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, { timeout: 60_000 });
  await server.close();
  await page.reload();
  assert.ok(await page.locator('.doc img').first().evaluate((image) => image.naturalWidth > 0));
});

for (const half of [0, 1]) {
  slowTest(`every page passes axe and fits a phone, and its cluster starts (${half + 1} of 2)`, async () => {
    const { page, errors } = await site.page({ first: true, reducedMotion: 'reduce', viewport: { width: 360, height: 800 } });
    const problems = [];
    for (const path of PAGES.filter((_, index) => index % 2 === half)) {
      await page.goto(`${site.server.url}manual/${path}/`);
      if (await page.locator('.live').count()) await showFigure(cluster(page));
      await page.locator('.fold').evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
      if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) problems.push(`${path} is too wide`);
      problems.push(...await violations(page));
    }
    assert.deepEqual(problems, []);
    errors.none();
  });
}
