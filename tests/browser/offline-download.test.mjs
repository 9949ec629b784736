// "Download for offline use". The server is really stopped, because emulating that does not reach a service worker.

import assert from 'node:assert/strict';
import { cp, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { BASE, DIST, ready, shot, startServer, suite } from './support.mjs';
import { runMenu, siteMenu } from './workbench.mjs';

const site = suite({}, { serviceWorker: true });
const SLOW = { timeout: 120_000 };
const READY = 'ready to use offline';
const PICTURE = 'manual/images/workbench.png';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const dialog = (page) => page.locator('dialog[open]');
const openDialog = (page) => siteMenu(page, 'Download for offline use');
const says = (page, text) => dialog(page).getByText(text).waitFor(SLOW);

async function press(page, name, expected) {
  await button(dialog(page), name).click();
  await says(page, expected);
}

/** Opens the dialog on a first visit to a copy of the site. */
async function visit(t) {
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-download-'));
  await cp(DIST, folder, { recursive: true });
  const host = await startServer({}, undefined, folder);
  t.after(() => host.close().then(() => rm(folder, { recursive: true })));
  const opened = await site.page({ story: true, reducedMotion: 'reduce' });
  const go = async (query) => {
    await opened.page.goto(`${host.url}?autoplay=0&${query}`);
    await ready(opened.page);
  };
  await go('scenario=minority-leader');
  await openDialog(opened.page);
  return { ...opened, folder, host, go };
}

/** Deploys a version whose files have new URLs, and whose pages have its number. */
async function deploy(folder, version) {
  const list = JSON.parse(await readFile(join(folder, 'offline.json'), 'utf8'));
  const hash = String(version).repeat(11);
  for (const file of ['index.html', 'manual/index.html', 'boot.js', 'sw.js', 'offline.json']) {
    const text = (await readFile(join(folder, file), 'utf8')).replace(list.version, hash).replace(/\?v=\w{11}/g, `?v=${hash}`);
    await writeFile(join(folder, file), text.replace(/<body[^>]*>/, `<body data-version="${version}">`));
  }
}

slowTest('after the download, every screen works without the server', async (t) => {
  const { page, errors, host, go } = await visit(t);
  const { sizes } = JSON.parse(await readFile(join(DIST, 'offline.json'), 'utf8'));
  const files = await Promise.all(Object.keys(sizes).map((file) => stat(join(DIST, file))));
  const size = `${(files.reduce((sum, file) => sum + file.size, 0) / 1e6).toFixed(1)} MB`;
  await says(page, `of ${size} stored`);
  await press(page, 'Download', 'Downloading');
  await shot(page, 'offline-running');
  await says(page, READY);
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  await page.keyboard.press('Escape');
  await page.locator('.site > .btn:focus').waitFor();
  await host.close();

  // The tab of the first visit works without a reload.
  await button(page, 'Share').click();
  await button(page, 'Slides').click();
  await page.locator('.slides text').first().waitFor();
  await go('scenario=kafka-three-copies');
  await button(page, 'Edit a copy').click();
  await page.getByRole('textbox', { name: 'Caption', exact: true }).waitFor();
  await go('exercise=echo');
  await page.locator('.cm-content').waitFor();
  await button(page, 'Run').click();
  await button(page, 'Go to the failure').waitFor(SLOW);
  await go('first=0&scenario=split-vote-formula');
  await runMenu(page, 'Run with many seeds');
  await page.getByRole('combobox', { name: 'Number of seeds' }).selectOption('50');
  await button(page, 'Run sweep').click();
  await page.locator('.told', { hasText: /Finished all 50 runs.*worker/ }).waitFor(SLOW);
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'File' }).click();
  await Promise.all([page.waitForEvent('download', SLOW), page.locator('[data-save=page]').click()]);
  await go('#gallery');
  await page.locator('.scene .pic').first().waitFor();

  await page.goto(`${host.url}manual/tutorials/break-a-cluster/`);
  await page.locator('.doc img').first().evaluate((image) => image.decode());
  await page.keyboard.press('Control+k');
  await page.keyboard.type('replica.lag.time.max.ms');
  await page.frameLocator('#lookup iframe').getByRole('option').first().getByText('Apache Kafka').waitFor();
  await page.goto(`${host.url}manual/systems/kubernetes/`);
  await page.locator('.live netsplit-figure svg[viewBox]').waitFor();
  await page.goto(`${host.url}scenario/snapshot/`);
  await page.getByRole('link', { name: 'Open in the simulator' }).waitFor();
  await go('lang=de&scenario=lesson-monitoring');
  await page.locator('.taught .dashboard').first().waitFor();
  errors.none();

  await go('lang=en#course');
  await openDialog(page);
  await says(page, READY);
  await says(page, `${size} of ${size} stored`);
  await button(page, 'Remove the download').click();
  await dialog(page).getByText(READY).waitFor({ state: 'detached' });
  await go('scenario=minority-leader');
});

slowTest('a download continues after full storage, a pause, a reload and a bad file', async (t) => {
  const { page, context, host, go } = await visit(t);
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: host.origin, quotaSize: 5e6 });
  await press(page, 'Download', 'storage is full');
  await session.send('Storage.overrideQuotaForOrigin', { origin: host.origin });
  await press(page, 'Try again', 'Downloading');
  await press(page, 'Pause', 'still need a connection');
  await go('scenario=snapshot');
  await openDialog(page);
  host.extra[BASE + PICTURE] = '<h1>Please log in</h1>';
  await press(page, 'Download', 'Downloading');
  // A failure brings the dialog back.
  await page.keyboard.press('Escape');
  await says(page, PICTURE);
  await shot(page, 'offline-failed');
  delete host.extra[BASE + PICTURE];
  const requested = [];
  page.on('request', (request) => requested.push(request.url()));
  await press(page, 'Try again', READY);
  assert.deepEqual(requested.filter((url) => /netsplit-web_.*copy=/.test(url)), []);
});

slowTest('a new version updates the copy, and a broken one leaves it alone', async (t) => {
  const { page, folder, host, go } = await visit(t);
  await press(page, 'Download', READY);
  await deploy(folder, 2);
  await go('scenario=snapshot');
  await openDialog(page);
  await says(page, 'A new version is available');
  await says(page, READY);

  await deploy(folder, 3);
  await rm(join(folder, PICTURE));
  await go('scenario=minority-leader');
  await openDialog(page);
  await press(page, 'Update', /download failed.*earlier copy works/);
  await host.close();
  await go('exercise=echo');
  await page.locator('[data-version="2"] .cm-content').waitFor();
  await page.goto(`${host.url}manual/`);
  await page.locator('[data-version="2"] .doc').waitFor();
});

slowTest('the dialog loads on demand, and says if the browser has no service workers', async () => {
  const { page, errors } = await site.open('?autoplay=0', { serviceWorker: false, viewport: { width: 320, height: 256 } });
  await page.route('**/offline.js?*', (route) => route.abort(), { times: 1 });
  await openDialog(page);
  await page.locator('.toast', { hasText: 'failed to load' }).getByRole('button').click();
  await openDialog(page);
  await says(page, 'requires HTTPS or localhost');
  await shot(page, 'offline-unsupported');
  assert.deepEqual(await dialog(page).getByRole('button').allInnerTexts(), ['Close']);
  errors.none(/offline\.js/);
});
