// The first screen of each pattern: one sentence, one number, one thing to do, and the workbench behind one click.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { drawn, ready, shot, skip, suite } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

// Tab, heading, button, and where the number goes.
const SCREENS = [
  ['Sharding', 'Four nodes split the keys', 'Add a fifth node', 'rising'],
  ['Replication', 'One leader, two followers', 'Cut n1 off', 'rising'],
  ['Leader election', 'Five servers, one leader', 'Crash the leader', 'falling'],
  ['Eventual consistency', 'Five replicas that all accept writes', 'Cut n4 and n5 off', 'rising'],
  ['Clocks', 'Three machines, three clocks', "Set n1's clock back", 'rising'],
  ['Operations', 'Kubernetes runs six pods on three machines', 'Crash worker3', 'rising'],
  ['Load balancing', 'Six servers share the work', 'Slow b4 down', 'rising'],
];

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();
const time = async (page) => Number(await page.locator('[data-time]').first().getAttribute('data-time')) / 1e9;
const analysis = (page) => page.getByRole('complementary', { name: 'Analysis' });

/** Waits until the number says where it goes. */
const goes = (page, where) => page.waitForFunction(
  (where) => document.querySelector('.watch small')?.textContent === where, where, { timeout: 15_000 });

/** Goes on tenth by tenth of a second until it says so: it may for an instant only, which a busy machine has no picture of. */
async function comes(page, where, tab) {
  for (let tenths = 0; await page.locator('.watch small').textContent() !== where; tenths += 1) {
    assert.ok(tenths < 30, `${tab}: not ${where} within 3 s`);
    await skip(page, 1);
    await drawn(page);
  }
}

/** Waits until the run has gone on for long enough for the number to know what is usual. */
const usual = (page) => page.waitForFunction(
  () => Number(document.querySelector('[data-time]')?.getAttribute('data-time')) > 1.5e9, undefined, { timeout: 15_000 });

test('every pattern opens with one number and one thing to do, and the number answers', async () => {
  const { page, errors } = await site.open('', { first: true });
  await heading(page, 'Six servers share the work');
  await page.waitForFunction(() => /[1-9]\d* ms/.test(document.querySelector('.watch').innerText), undefined, { timeout: 3000 });
  const [x, y] = await page.locator('.todo .btn').boundingBox().then((box) => [box.x, box.y + box.height / 2]);
  const node = await page.locator('.nodes [data-name=b4]').boundingBox();
  assert.ok(x > node.x && Math.abs(node.y + node.height / 2 - y) < 2, 'the button is beside its node');
  await shot(page, 'first-visit');
  for (const [tab, title, button, where] of SCREENS) {
    await page.getByRole('tab', { name: tab }).click();
    await heading(page, title);
    assert.equal(await analysis(page).isVisible(), false);
    // The words lie over no node.
    const hello = await page.locator('.hello p').boundingBox();
    for (const box of await page.locator('.nodes button').all().then((all) => Promise.all(all.map((one) => one.boundingBox())))) {
      const apart = box.x > hello.x + hello.width || box.y > hello.y + hello.height || box.x + box.width < hello.x;
      assert.ok(apart, `${tab}: a node under the words`);
    }
    await usual(page);
    await goes(page, 'steady');
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: button }).click();
    await page.locator('.todo.used').waitFor();
    await comes(page, where, tab);
    await page.keyboard.press('Control+z');
    await page.getByRole('button', { name: button }).waitFor();
  }
  errors.none();
});

for (const [device, options] of [['a desktop', {}], ['a phone', PHONE]]) {
  test(`on ${device}, the first screen explains the slow server, and its fix lowers the latency`, async () => {
    const { page, errors } = await site.open('', { first: true, ...options });
    const latency = async () => Number.parseFloat((await page.locator('.watch b').textContent()).replace(',', ''));
    await page.getByText('A playground for distributed systems.').waitFor();
    assert.equal(await page.getByRole('link', { name: 'Take the course' }).getAttribute('href'), '#course');
    await usual(page);
    await page.getByRole('button', { name: 'Slow b4 down' }).click();
    await page.locator('.todo.used').waitFor();
    await skip(page, 15);
    await page.getByText('round robin still sends it every sixth request').waitFor();
    await page.waitForFunction(() => /^(1,?\d{3}|[89]\d\d) ms/.test(document.querySelector('.watch b').textContent));
    const link = page.getByRole('link', { name: 'Learn why in the course' });
    assert.equal(await link.getAttribute('href'), '?scenario=lesson-load-balancing');
    const [linkBox, main] = [await link.boundingBox(), await page.locator('.main').boundingBox()];
    assert.ok(linkBox.y + linkBox.height <= main.y + main.height, 'the link is visible without scrolling');
    await page.getByRole('button', { name: 'Avoid slow servers' }).click();
    await page.getByText('With the fix:').waitFor();
    await page.locator('.hello p', { hasText: 'peak EWMA' }).waitFor({ state: 'attached' });
    assert.equal(await page.locator('.toast').count(), 0);
    await drawn(page);
    assert.ok(await latency() < 600, `${await latency()} ms`);
    await page.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('button', { name: 'Slow b4 down' }).waitFor();
    errors.none();
  });
}

test('the workbench opens around the same run, and stays', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.getByRole('button', { name: 'Slow b4 down' }).click();
  await page.locator('.todo.used').waitFor();
  // Time is the first screen's own.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const before = await time(page);
  await page.getByRole('button', { name: 'Open the workbench' }).click();
  await analysis(page).waitFor();
  await page.getByRole('button', { name: /^Fault: Slow node b4/ }).waitFor();
  assert.equal(await time(page), before);
  // Who works there goes on there, whatever pattern comes next.
  await page.getByRole('tab', { name: 'Leader election' }).click();
  await heading(page, 'Leader election');
  assert.ok(await analysis(page).isVisible());
  // Nobody is welcomed twice.
  await page.goto(site.server.url);
  await ready(page);
  await analysis(page).waitFor();
  // But who asks for the start page has it.
  await page.getByRole('link', { name: 'netsplit home page' }).click();
  await heading(page, 'Six servers share the work');
  errors.none();
  const other = await site.open('', { first: true });
  await other.page.locator('.hello').waitFor();
  await other.page.keyboard.press('Escape');
  await analysis(other.page).waitFor();
  other.errors.none();
});

test('by keys alone: another pattern, its button, the workbench', async () => {
  const { page, errors } = await site.open('', { first: true });
  const reach = async (name) => {
    for (let at = 0; at < 40; at += 1) {
      const label = await page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);
      if (label === name) return;
      await page.keyboard.press('Tab');
    }
    assert.fail(`${name} is not reached`);
  };
  await reach('Load balancing');
  for (let at = 0; at < 3; at += 1) await page.keyboard.press('ArrowDown');
  await heading(page, 'Five servers, one leader');
  await reach('Crash the leader');
  await page.keyboard.press('Enter');
  await goes(page, 'falling');
  await reach('Open the workbench');
  await page.keyboard.press('Enter');
  await analysis(page).waitFor();
  assert.notEqual(await page.evaluate(() => document.activeElement.tagName), 'BODY');
  errors.none();
});

slowTest('on a phone all of it is in sight and large enough', async () => {
  const { page, errors } = await site.open('', { first: true, ...PHONE });
  for (const [tab, title, button, where] of SCREENS) {
    await page.getByRole('tab', { name: tab }).tap();
    await heading(page, title);
    for (const name of [button, 'Open the workbench']) {
      const box = await page.getByRole('button', { name }).boundingBox();
      assert.ok(box.height >= 44 && box.width >= 44 && box.x >= 0 && box.x + box.width <= 390, `${tab}: ${name}`);
      assert.ok(box.y + box.height <= 844, `${tab}: ${name} is below the edge`);
    }
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 390), tab);
    await usual(page);
    await page.getByRole('button', { name: 'Pause', exact: true }).tap();
    await page.getByRole('button', { name: button }).tap();
    await page.locator('.todo.used').waitFor();
    await comes(page, where, tab);
  }
  assert.deepEqual((await axe(page)).map((one) => one.id), []);
  await page.getByRole('button', { name: 'Open the workbench' }).tap();
  await page.getByRole('navigation', { name: 'Panels' }).waitFor();
  errors.none();
});

/** The middle of each node and of the words around them, by name or selector, and the page's colours. */
const seen = (page, nodes) => page.evaluate((nodes) => {
  const middle = (element) => {
    const box = element.getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const visible = [...document.querySelectorAll(nodes)].filter((node) => node.getBoundingClientRect().width > 0);
  const places = visible.map((node) => [node.dataset.name, middle(node)]);
  const words = ['.hello h1', '.hello p', '.watch h2', '.todo .btn', '.todo p', '.play', '.bench', '[data-pattern=time]', '.top nav'];
  const app = document.querySelector('.app.first');
  const { backgroundColor, color } = getComputedStyle(app.querySelector('.top'));
  return { colours: [backgroundColor, color], places: Object.fromEntries([...places, ...words.map((one) => [one, middle(app.querySelector(one))])]) };
}, nodes);

// The picture is prerendered for three windows. In any other it is scaled, so its nodes may move a little (px).
for (const [colorScheme, viewport, nodeTolerance] of [
  ['light', { width: 1366, height: 768 }, 2],
  ['dark', { width: 1366, height: 650 }, 2],
  ['light', { width: 390, height: 844 }, 2],
  ['light', { width: 1440, height: 900 }, 60],
  ['dark', { width: 1280, height: 720 }, 60],
]) {
  test(`what is seen before the program is there stays where it is: ${viewport.width} × ${viewport.height}, ${colorScheme}`, async () => {
    const { page, errors } = await site.page({ first: true, viewport, colorScheme });
    let release;
    const held = new Promise((go) => { release = go; });
    await page.route(/_bg\.wasm/, async (route) => {
      await held;
      await route.continue();
    });
    await page.goto(site.server.url, { waitUntil: 'commit' });
    await page.locator('[data-first] .still svg:visible').waitFor();
    // After a long wait it has a bar, and is otherwise the same.
    if (viewport.width === 1280) await page.locator('.first.boot-long').waitFor();
    const before = await seen(page, '.still [data-name]');
    release();
    await ready(page);
    await page.locator('.nodes button').first().waitFor();
    await page.waitForFunction(() => Number(document.querySelector('[data-events]').dataset.events) > 0);
    const after = await seen(page, '.nodes button');
    assert.deepEqual(before.colours, after.colours);
    assert.deepEqual(Object.keys(before.places).sort(), Object.keys(after.places).sort());
    for (const [name, [x, y]] of Object.entries(before.places)) {
      const [left, top] = after.places[name];
      assert.ok(Math.hypot(left - x, top - y) < (/^\w+$/.test(name) ? nodeTolerance : 3), `${name} jumps from ${x}, ${y} to ${left}, ${top}`);
    }
    errors.none();
  });
}

test('the stage is drawn when the first picture goes', async () => {
  const { page, errors } = await site.page({ first: true });
  await page.addInitScript(() => {
    let shown = false;
    new MutationObserver((_, observer) => {
      const there = document.querySelector('.still') !== null;
      shown ||= there;
      if (there || !shown) return;
      observer.disconnect();
      const canvas = document.querySelector('#app .stage canvas');
      globalThis.gone = { drawn: canvas?.getContext('2d').getImageData(4, 4, 1, 1).data[3] > 0 };
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto(site.server.url);
  await page.waitForFunction(() => globalThis.gone);
  assert.deepEqual(await page.evaluate(() => globalThis.gone), { drawn: true });
  assert.equal(await page.locator('.boot').count(), 0);
  errors.none(/willReadFrequently/);
});

slowTest('who opens something else never sees the first picture', async () => {
  for (const [where, first] of [['?scenario=minority-leader', true], ['#gallery', true], ['?embed=1', true], ['', false]]) {
    const { page } = await site.page({ first });
    await page.route(/_bg\.wasm/, () => {});
    await page.goto(site.server.url + where, { waitUntil: 'commit' });
    // Nothing is painted before first.js has run.
    await page.waitForFunction(() => 'netsplitLanguages' in globalThis);
    await page.locator('.boot-stage').waitFor();
    assert.equal(await page.locator('.still').isVisible(), false, where);
  }
});
