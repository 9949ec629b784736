// netsplit and the page around it: the messages of `netsplit/1`, the element <netsplit-lab>, frames of any size.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { slowTest } from './slow.mjs';
import { BASE, framed as inside, ready, shot, startServer, suite } from './support.mjs';

const site = suite();
let host;

/** A course's page that keeps what it is told. */
const lesson = (body, head = '') => `<!doctype html><html><meta charset="utf-8"><title>A lesson</title>${head}
  <h1>Two leaders, one log</h1>${body}<div style="height:3000px"></div>`;
const HEARS = `<script>
  window.told = [];
  addEventListener('message', ({ data, ports }) => {
    if (data?.ns !== 'netsplit/1') return;
    told.push(data);
    window.port = ports[0];
    port.onmessage = ({ data }) => told.push(data);
  });
  window.ask = (message) => new Promise((done) => {
    const id = String(Math.random());
    const hear = ({ data }) => { if (data.id === id) done(data); };
    port.addEventListener('message', hear);
    port.postMessage({ ns: 'netsplit/1', id, ...message });
  });</script>`;

before(async () => {
  await site.started();
  host = await startServer();
  const { url } = site.server;
  const frame = (query, size, rest = 'sandbox="allow-scripts"') => `<iframe ${rest} src="${url}${query}" ${size}></iframe>`;
  host.extra['/speaks'] = lesson(frame('?embed=1&scenario=minority-leader', 'width="720" height="420"'), HEARS);
  host.extra['/fixed'] = lesson(frame('?embed=1&editable=0', 'width="720" height="420"'), HEARS);
  host.extra['/small'] = lesson(frame('?scenario=minority-leader', 'width="720" height="420"'));
  host.extra['/large'] = lesson(frame('?scenario=minority-leader', 'width="1200" height="640"'));
  host.extra['/element'] = lesson(`<script type="module" src="${url}embed.js"></script>
    <netsplit-lab scenario="minority-leader" style="width:720px">Two leaders</netsplit-lab>`);
  host.extra['/phone'] = lesson(`<script type="module" src="${url}embed.js"></script>
    <netsplit-lab scenario="minority-leader">Two leaders</netsplit-lab>`, '<meta name="viewport" content="width=device-width">');
  host.extra['/three'] = lesson(`<script type="module" src="${url}embed.js"></script>${
    '<netsplit-lab scenario="minority-leader" start="visible" speed="1" style="width:720px;margin-bottom:900px"></netsplit-lab>'.repeat(3)}`);
  host.extra['/dark'] = lesson(`<script type="module" src="${url}embed.js"></script>
    <netsplit-lab start="now" style="width:480px"></netsplit-lab>`, '<style>:root{color-scheme:dark}</style>');
});
after(() => host?.close());

const open = async (path, options) => {
  const opened = await site.page(options);
  await opened.page.goto(host.origin + path);
  return opened;
};
const shown = (frame) => frame.evaluate(() => document.querySelector('.app').className);

slowTest('the element fits on a phone before it is clicked', async () => {
  const { page } = await open('/phone');
  await page.setViewportSize({ width: 390, height: 844 });
  const poster = page.getByRole('button', { name: 'Play: Two leaders' });
  await poster.waitFor();
  const { x, width } = await poster.boundingBox();
  assert.ok(width > 350 && x + width <= 390, `the poster covers ${x} to ${x + width}`);
});

test('the host plays, seeks, breaks and asks, and is told what happens', async () => {
  const { page, errors } = await open('/speaks');
  const frame = await inside(page);
  await page.waitForFunction(() => window.told.some((message) => message.type === 'moment'));
  const ask = (message) => page.evaluate((message) => window.ask(message), message);
  assert.equal((await page.evaluate(() => told[0])).type, 'ready');
  assert.deepEqual((await ask({ type: 'seek', at: 4.5 })).ok, true);
  await page.waitForFunction(() => told.findLast((message) => message.type === 'moment').at === 4.5);
  assert.equal((await ask({ type: 'inject', fault: { kind: 'crash', node: 'n1' } })).ok, true);
  await page.waitForFunction(() => told.some((message) => message.type === 'fault' && /n1/.test(message.text)));
  await ask({ type: 'play' });
  await frame.locator('[data-playing=true]').waitFor();
  await ask({ type: 'pause' });
  await frame.locator('[data-playing=false]').waitFor();
  const scenario = (await ask({ type: 'get', what: 'scenario' })).value;
  assert.ok(scenario.faults.some((fault) => fault.kind === 'crash' && fault.node === 'n1'), JSON.stringify(scenario.faults));
  assert.match((await ask({ type: 'get', what: 'link' })).value, /#s=1\./);
  assert.ok((await ask({ type: 'get', what: 'report' })).value.metrics.operations.ok >= 0);
  assert.equal((await ask({ type: 'open', scenario: 'slow-backend' })).ok, true);
  await frame.getByRole('heading', { level: 1 }).filter({ hasNotText: 'Two leaders' }).waitFor();
  errors.none();
});

slowTest('what is not understood is named and changes nothing', async () => {
  const { page, errors } = await open('/speaks');
  await inside(page);
  await page.waitForFunction(() => window.port);
  const ask = (message) => page.evaluate((message) => window.ask(message), message);
  const before = (await ask({ type: 'get', what: 'link' })).value;
  for (const [message, names] of [
    [{ type: 'format' }, /format/],
    [{ type: 'seek', at: 'soon' }, /at/],
    [{ type: 'inject', fault: { kind: 'crash', node: 'n99' } }, /n99/],
    [{ type: 'inject', fault: { kind: '<img src=x onerror=alert(1)>' } }, /./],
    [{ type: 'open', link: '#s=1.abc' }, /cut short/],
    [{ type: 'open', scenario: { version: 1, system: { pattern: 'none', algorithm: 'none' } } }, /system/],
  ]) {
    const answer = await ask(message);
    assert.equal(answer.ok, false, JSON.stringify(message));
    assert.match(answer.error, names);
  }
  assert.equal((await ask({ type: 'get', what: 'link' })).value, before);
  errors.none();
});

slowTest('a host can do no more than the buttons that it left in', async () => {
  const { page } = await open('/fixed');
  await inside(page);
  await page.waitForFunction(() => window.port);
  const answer = await page.evaluate(() => window.ask({ type: 'inject', fault: { kind: 'crash', node: 'b1' } }));
  assert.match(answer.error, /editable/);
});

slowTest('a plain link in a small frame is an embed; in a large one the wheel is the host\'s until it is clicked', async () => {
  const small = await open('/small');
  assert.match(await shown(await inside(small.page)), /embed/);
  const { page, errors } = await open('/large', { viewport: { width: 1300, height: 760 } });
  const frame = await inside(page);
  assert.doesNotMatch(await shown(frame), /embed/);
  const stage = await frame.locator('.stage canvas').first().boundingBox();
  const [x, y] = [stage.x + stage.width / 2, stage.y + 40];
  await page.mouse.move(x, y);
  await page.mouse.wheel(0, 300);
  await page.waitForFunction(() => scrollY > 200);
  await page.evaluate(() => scrollTo(0, 0));
  await page.waitForFunction(() => scrollY === 0);
  // The full Chromium aims the pointer at the frame's old position until it has drawn the scrolled page.
  await frame.locator('.stage canvas').first().evaluate((canvas) => {
    addEventListener('pointermove', ({ clientY }) => { window.pointerY = clientY - canvas.getBoundingClientRect().y; });
  });
  for (let moves = 0; !await frame.evaluate(() => Math.abs(window.pointerY - 40) < 5); moves += 1) {
    assert.ok(moves < 500, 'the pointer does not reach the stage');
    await page.mouse.move(x, y);
  }
  await page.mouse.click(x, y);
  // The click opens the menu of the cluster's box.
  await frame.locator('.menu').press('Escape');
  await frame.locator('.menu').waitFor({ state: 'detached' });
  const zoom = () => frame.evaluate(() => document.querySelector('.nodes button').getBoundingClientRect().width);
  const before = await zoom();
  await page.mouse.move(x, y + 10);
  await page.mouse.wheel(0, -300);
  await frame.waitForFunction((before) =>
    document.querySelector('.nodes button').getBoundingClientRect().width !== before, before);
  assert.equal(await page.evaluate(() => scrollY), 0);
  errors.none();
});

slowTest('the element loads nothing but its poster, then plays and can be spoken to', async () => {
  const { page, errors } = await site.page();
  const fetched = [];
  page.on('response', async (response) => {
    if (response.url().includes(BASE)) fetched.push([response.url(), (await response.body().catch(() => '')).length]);
  });
  await page.goto(`${host.origin}/element`);
  const poster = page.getByRole('button', { name: 'Play: Two leaders' });
  await poster.waitFor();
  await shot(page, 'poster');
  assert.ok(fetched.length <= 1 && fetched.every(([, size]) => size < 40_000), JSON.stringify(fetched));
  await poster.click();
  const frame = await inside(page);
  await frame.locator('[data-playing=true]').waitFor();
  const heard = await page.evaluate(async () => {
    const lab = document.querySelector('netsplit-lab');
    await lab.pause();
    const there = new Promise((done, fail) => {
      lab.addEventListener('moment', ({ detail }) => detail.at === 2.5 && done(detail));
      setTimeout(() => fail(new Error('the host was not told of the moment')), 20_000);
    });
    await lab.seek(2.5);
    const refused = await lab.inject({ kind: 'crash', node: 'n99' }).catch((error) => error.message);
    return { moment: await there, refused, link: await lab.link() };
  });
  assert.deepEqual(heard.moment, { at: 2.5, playing: false });
  assert.match(heard.refused, /n99/);
  assert.match(heard.link, /#s=1\./);
  errors.none();
});

slowTest('of several embeds only those run that are seen', async () => {
  const { page, errors } = await open('/three');
  const ours = () => page.frames().filter((frame) => frame.url().includes(BASE));
  const now = (frame) => frame.evaluate(() => Number(document.querySelector('[data-time]').dataset.time));
  await inside(page);
  assert.equal(ours().length, 1, 'what lies further down is not loaded');
  for (let count = 2; count <= 3; count += 1) {
    await page.locator('netsplit-lab').nth(count - 1).scrollIntoViewIfNeeded();
    while (ours().length < count) await page.waitForEvent('framenavigated');
    await ready(ours()[count - 1]);
  }
  await page.evaluate(() => Promise.all([...document.querySelectorAll('netsplit-lab')].map((lab) => lab.play())));
  const [first, , last] = ours();
  const begun = await now(last);
  await last.waitForFunction((begun) => Number(document.querySelector('[data-time]').dataset.time) > begun, begun);
  await page.evaluate(() => scrollTo(0, 0));
  const [before, hidden] = [await now(first), await now(last)];
  await first.waitForFunction((before) => Number(document.querySelector('[data-time]').dataset.time) > before + 1e9, before);
  assert.ok(await now(last) < hidden + 0.5e9, 'who is not seen stands still');
  errors.none();
});

slowTest('an embed is as dark as its host declares', async () => {
  const { page } = await open('/dark', { colorScheme: 'light' });
  const frame = await inside(page);
  assert.equal(await frame.evaluate(() => document.documentElement.dataset.theme), 'dark');
});
