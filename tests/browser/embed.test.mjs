// The page as a part of another one: in a sandboxed frame on another origin, where storage throws; still until it is
// asked, and while nobody can see it; it takes no keys before it has the focus.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { BASE, ready, shot, startServer, suite } from './support.mjs';

const site = suite();
let host;

/** A course's page on an origin of its own, with the embed some way down and a field of its own. */
const lesson = (query, attributes = 'sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"') => `<!doctype html><meta charset="utf-8">
  <title>A lesson</title><h1>Two leaders, one log</h1><input aria-label="Answer">
  <iframe ${attributes} src="${site.server.url}${query}" width="720" height="420"></iframe><div style="height:3000px"></div>`;

before(async () => {
  await site.started();
  host = await startServer({
    '/lesson': '', '/plays': '', '/light': '', '/odd': '', '/system': '',
  });
  host.extra['/lesson'] = lesson('?embed=1&scenario=minority-leader');
  host.extra['/plays'] = lesson('?embed=1&scenario=minority-leader&autoplay=1&speed=0.2');
  host.extra['/light'] = lesson('?embed=1&scenario=slow-backend&theme=light');
  host.extra['/system'] = lesson('?embed=1&scenario=slow-backend&theme=auto');
  host.extra['/odd'] = lesson('?embed=1&theme=pink&controls=perhaps&speed=fast');
});
after(() => host?.close());

const open = async (path, options) => {
  const opened = await site.page(options);
  await opened.page.goto(host.origin + path);
  const frame = opened.page.frames().find((candidate) => candidate.url().includes(BASE));
  assert.ok(frame, 'the frame has opened the page');
  await ready(frame);
  return { ...opened, frame };
};

const now = async (frame) => Number(await frame.getByRole('slider', { name: 'Timeline' }).getAttribute('aria-valuenow'));
const waits = (page) => page.waitForTimeout(700);

test('it waits until it is asked, in a sandbox where storage throws', async () => {
  const { page, frame, errors } = await open('/lesson');
  const storage = await frame.evaluate(() => {
    try {
      return String(localStorage.length);
    } catch (error) {
      return error.name;
    }
  });
  assert.equal(storage, 'SecurityError');
  await frame.getByRole('heading', { level: 1, name: /Two leaders/ }).waitFor();
  const before = await now(frame);
  await waits(page);
  assert.equal(await now(frame), before);
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await frame.waitForFunction((since) =>
    Number(document.querySelector('[aria-label="Timeline"]').getAttribute('aria-valuenow')) > since, before);
  await frame.locator('.nodes [data-name=n1]').press('Enter');
  await frame.locator('.menu [data-tool=crash]').click();
  await frame.locator('.status-faults', { hasText: 'n1 is down' }).waitFor();
  await shot(page, 'embed');
  errors.none();
});

slowTest('in a sandbox whose host lets nobody read its files it says why, and that can be read', async () => {
  const closed = await startServer({}, '', undefined, false);
  try {
    host.extra['/closed'] = `<!doctype html><title>A lesson</title>
      <iframe sandbox="allow-scripts" src="${closed.url}?embed=1" width="720" height="458"></iframe>`;
    const { page } = await site.page();
    await page.goto(`${host.origin}/closed`);
    const [, frame] = page.frames();
    // It comes after five seconds.
    await frame.waitForFunction(() => document.querySelector('#late')?.getBoundingClientRect().width > 300, undefined, { timeout: 20_000 });
    const why = frame.locator('#late p');
    assert.match(await why.innerText(), /Access-Control-Allow-Origin/);
    // Other words stand under it.
    assert.notEqual(await why.evaluate((words) => getComputedStyle(words).backgroundColor), 'rgba(0, 0, 0, 0)');
  } finally {
    await closed.close();
  }
});

slowTest('it stands still while nobody can see it, and goes on when somebody can', async () => {
  const { page, frame, errors } = await open('/plays');
  const start = await now(frame);
  await frame.waitForFunction((since) =>
    Number(document.querySelector('[aria-label="Timeline"]').getAttribute('aria-valuenow')) > since, start);
  assert.equal(await frame.locator('.speed').textContent(), 'Speed: 0.2×');
  await page.evaluate(() => scrollTo(0, 2000));
  await waits(page);
  const hidden = await now(frame);
  await waits(page);
  assert.equal(await now(frame), hidden, 'it stands still');
  await page.evaluate(() => scrollTo(0, 0));
  await frame.waitForFunction((since) =>
    Number(document.querySelector('[aria-label="Timeline"]').getAttribute('aria-valuenow')) > since, hidden);
  // What it missed it does not make up for.
  assert.ok(await now(frame) < hidden + 0.5);
  errors.none();
});

slowTest('it takes no keys until it has the focus', async () => {
  const { page, frame, errors } = await open('/lesson');
  const playing = () => frame.locator('[data-playing]').getAttribute('data-playing');
  const field = page.getByRole('textbox', { name: 'Answer' });
  await field.focus();
  await page.keyboard.type('c x 1');
  await page.keyboard.press('Space');
  assert.equal(await field.inputValue(), 'c x 1 ');
  assert.equal(await playing(), 'false');
  // A key that goes to the frame but to nothing in it is the host's: the page scrolls.
  await frame.evaluate(() => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true, cancelable: true })));
  assert.equal(await playing(), 'false');
  await frame.getByRole('slider', { name: 'Timeline' }).focus();
  await page.keyboard.press('Space');
  await frame.locator('[data-playing=true]').waitFor();
  errors.none();
});

slowTest('"Open in netsplit" opens the same run at the same moment', async () => {
  const { page, frame, context, errors } = await open('/lesson');
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await waits(page);
  await frame.getByRole('button', { name: 'Pause', exact: true }).click();
  const moment = await now(frame);
  const opens = context.waitForEvent('page');
  await frame.getByRole('link', { name: 'Open in netsplit' }).click();
  const other = await opens;
  await ready(other);
  assert.match(other.url(), /#s=1\./);
  await other.locator('.app.story').waitFor();
  assert.equal(await now(other), moment);
  errors.none();
});

slowTest('it follows ?theme=, else it is light, as pages are that declare nothing', async () => {
  const ground = (frame) => frame.evaluate(() => getComputedStyle(document.querySelector('.stage')).backgroundColor);
  const light = await open('/light', { colorScheme: 'dark' });
  assert.equal(await ground(light.frame), 'rgb(255, 255, 255)');
  const silent = await open('/lesson', { colorScheme: 'dark' });
  assert.equal(await ground(silent.frame), 'rgb(255, 255, 255)');
  const system = await open('/system', { colorScheme: 'dark' });
  assert.equal(await ground(system.frame), 'rgb(12, 14, 16)');
  await system.page.emulateMedia({ colorScheme: 'light' });
  assert.equal(await ground(system.frame), 'rgb(255, 255, 255)');
  // The canvas as well, with its next picture.
  await system.frame.waitForFunction(() =>
    document.querySelector('.stage canvas').getContext('2d').getImageData(4, 4, 1, 1).data.join() === '255,255,255,255');
});

slowTest('wishes that are not understood are named on the console and do nothing', async () => {
  const { frame, errors } = await open('/odd');
  await frame.getByRole('button', { name: 'Play', exact: true }).waitFor();
  const said = errors.heard.join('\n');
  for (const name of ['theme', 'controls', 'speed']) assert.match(said, new RegExp(`warning: netsplit: \\?${name}=`));
  errors.none(/is not understood/);
});

slowTest('controls, editing and panels can be left out or put in', async () => {
  const bare = await site.open('?embed=1&scenario=slow-backend&controls=0&editable=0', { viewport: { width: 480, height: 320 } });
  assert.ok(await bare.page.getByRole('button', { name: 'Play', exact: true }).isVisible());
  assert.equal(await bare.page.getByRole('slider', { name: 'Timeline' }).isVisible(), false);
  assert.equal(await bare.page.getByRole('button', { name: 'Faults', exact: true }).count(), 0);
  assert.equal(await bare.page.locator('.speed').isVisible(), false);
  for (const key of ['c', 'p', 'Enter']) await bare.page.locator('.nodes [data-name=b1]').press(key);
  await bare.page.waitForTimeout(200);
  assert.equal(await bare.page.locator('.aimbar, .menu, .toast').count(), 0, 'nothing offers or injects a fault');
  const panels = await site.open('?embed=1&scenario=slow-backend&panels=events', { viewport: { width: 720, height: 420 } });
  assert.equal(await panels.page.getByRole('tabpanel').isVisible(), false);
  await panels.page.getByRole('button', { name: 'Details' }).click();
  await panels.page.getByRole('tabpanel', { name: 'Events' }).waitFor();
  bare.errors.none();
  panels.errors.none();
});

slowTest('in the smallest frame, the map has room, a node\'s menu fits, and the page does not scroll', async () => {
  const { page, errors } = await site.open('?embed=1&scenario=minority-leader', { viewport: { width: 320, height: 240 } });
  assert.ok((await page.locator('.stage').boundingBox()).height >= 80);
  await page.locator('.nodes [data-name=n1]').press('Enter');
  const last = await page.locator('.menu .mi').last().boundingBox();
  assert.ok((await page.locator('.menu').boundingBox()).y >= 0 && last.y + last.height <= 240, JSON.stringify(last));
  assert.deepEqual(await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]), [320, 240]);
  errors.none();
});

slowTest('while the reader only watches, it asks the network for nothing', async () => {
  const { page, frame } = await open('/plays');
  await frame.locator('.board-text').waitFor({ state: 'attached' });
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await frame.locator('.play').click();
  await waits(page);
  assert.deepEqual(requests, []);
});

slowTest('panels=space-time opens the diagram, and a button leads back to the map', async () => {
  const { page, errors } = await site.open('?embed=1&scenario=minority-leader&panels=space-time');
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByRole('tab', { name: 'Diagram', selected: true }).waitFor();
  await page.getByRole('button', { name: 'Show the map' }).click();
  await page.locator('.app:not(.times)').waitFor();
  errors.none();
});

slowTest('the chips of settings=1 show their whole text at every width', async () => {
  for (const [system, lang] of [['single_leader', 'en'], ['rabbitmq', 'en'], ['mongodb', 'de']]) {
    const { page } = await site.open(`?embed=1&settings=1&lang=${lang}${linkTo({ version: 1, system })}`);
    await page.locator('.top .setting-chip').first().waitFor();
    for (const width of [1100, 720, 600, 560, 360]) {
      await page.setViewportSize({ width, height: 560 });
      const clipped = await page.locator('.top .setting-chip, .top .setting-chip > :not(svg)').evaluateAll((parts) => parts
        .filter((part) => part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 2)
        .map((part) => part.textContent));
      assert.deepEqual(clipped, [], `${system} at ${width} px`);
    }
    await page.close();
  }
});
