// The home page: its live cluster, its links, the Continue strip and its prerendered copy.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { clickNode, drawn, gallery, ready, shot, skip, suite } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

// Tab, heading, button, and where the number goes.
const SCREENS = [
  ['Sharding', 'The nodes split the keys', 'Add a fifth node', 'rising'],
  ['Replication', 'One leader, two followers', 'Cut n1 off', 'rising'],
  ['Leader election', 'Five servers, one leader', 'Crash the leader', 'falling'],
  ['Eventual consistency', 'Five replicas that all accept writes', 'Cut n4 and n5 off', 'rising'],
  ['Time and order', 'Three machines, three clocks', "Set n1's clock back", 'rising'],
  ['Operations', 'Kubernetes runs six pods on three machines', 'Crash worker3', 'rising'],
  ['Load balancing', 'Six servers share the work', 'Slow b4 down', 'rising'],
];

const heading = (page, name) => page.getByRole('heading', { level: 2, name }).waitFor();
const time = async (page) => Number(await page.locator('[data-time]').first().getAttribute('data-time')) / 1e9;
const workbench = (page) => page.locator('.app:not(.story) .stage');
const goHome = async (page) => {
  await page.getByRole('link', { name: 'netsplit home page' }).click();
  await heading(page, 'Six servers share the work');
};

/** Waits for the workbench and for a node's menu, which must be next to that node. */
async function menuIsBeside(page, name) {
  await page.getByRole('menu', { name }).waitFor();
  assert.ok(await workbench(page).isVisible());
  await drawn(page);
  const [menu, node] = [await page.locator('.menu').boundingBox(), await page.locator(`.nodes [data-name=${name}]`).boundingBox()];
  const gap = Math.max(menu.x - node.x - node.width, node.x - menu.x - menu.width);
  assert.ok(gap >= 0 && gap < 20 && menu.y < node.y + node.height && node.y < menu.y + menu.height, JSON.stringify({ menu, node }));
}

/** Chooses a pattern by its tab, or in the menu if the tab has no room. */
async function choosePattern(page, name) {
  const tab = page.getByRole('tab', { name });
  if (await tab.isVisible()) return tab.click();
  await page.getByRole('button', { name: '4 more' }).click();
  return page.getByRole('menuitem', { name }).click();
}

/** Waits until the number says where it goes. */
const goes = (page, where) => page.waitForFunction(
  (where) => document.querySelector('.live-metric small')?.textContent === where, where, { timeout: 15_000 });

/** Goes on tenth by tenth of a second until it says so: it may for an instant only, which a busy machine has no picture of. */
async function comes(page, where, tab) {
  for (let tenths = 0; await page.locator('.live-metric small').textContent() !== where; tenths += 1) {
    assert.ok(tenths < 30, `${tab}: not ${where} within 3 s`);
    await skip(page, 1);
    await drawn(page);
  }
}

/** Waits until the run has gone on for long enough for the number to know what is usual. */
const usual = (page) => page.waitForFunction(
  () => Number(document.querySelector('[data-time]')?.getAttribute('data-time')) > 1.5e9, undefined, { timeout: 15_000 });

slowTest('every pattern opens with one number and one thing to do, and the number answers', async () => {
  const { page, errors } = await site.open('', { first: true });
  await heading(page, 'Six servers share the work');
  await page.waitForFunction(() => /[1-9]\d* ms/.test(document.querySelector('.live-metric').innerText), undefined, { timeout: 3000 });
  const [x, y] = await page.locator('.live-action .btn').boundingBox().then((box) => [box.x, box.y + box.height / 2]);
  const node = await page.locator('.nodes [data-name=b4]').boundingBox();
  assert.ok(x > node.x && Math.abs(node.y + node.height / 2 - y) < 2, 'the button is beside its node');
  await shot(page, 'first-visit');
  for (const [tab, title, button, where] of SCREENS) {
    await choosePattern(page, tab);
    await heading(page, title);
    assert.equal(await workbench(page).isVisible(), false);
    // The words lie over no node.
    const hello = await page.locator('.live-intro p').boundingBox();
    for (const box of await page.locator('.nodes button').all().then((all) => Promise.all(all.map((one) => one.boundingBox())))) {
      const apart = box.x > hello.x + hello.width || box.y > hello.y + hello.height || box.x + box.width < hello.x;
      assert.ok(apart, `${tab}: a node under the words`);
    }
    await usual(page);
    await goes(page, 'steady');
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: button }).click();
    await page.locator('.live-action.used').waitFor();
    await comes(page, where, tab);
    await page.keyboard.press('Control+z');
    await page.getByRole('button', { name: button }).waitFor();
  }
  errors.none();
});

for (const [device, options] of [['a desktop', {}], ['a phone', PHONE]]) {
  slowTest(`on ${device}, the home page explains the slow server, and its fix lowers the latency`, async () => {
    const { page, errors } = await site.open('', { first: true, ...options });
    const latency = async () => Number.parseFloat((await page.locator('.live-metric b').textContent()).replace(',', ''));
    await page.getByText('A playground for breaking distributed systems').waitFor();
    assert.equal(await page.locator('.pitch a').getAttribute('href'), '#course');
    await usual(page);
    await page.getByRole('button', { name: 'Slow b4 down' }).click();
    await page.locator('.live-action.used').waitFor();
    await skip(page, 15);
    await page.getByText('round robin still sends it every sixth request').waitFor();
    await page.waitForFunction(() => /^(1,?\d{3}|[89]\d\d) ms/.test(document.querySelector('.live-metric b').textContent));
    const link = page.getByRole('link', { name: 'Learn why in the course' });
    assert.equal(await link.getAttribute('href'), '?scenario=lesson-load-balancing&story=1');
    const [linkBox, main] = [await link.boundingBox(), await page.locator('.live').boundingBox()];
    assert.ok(linkBox.y + linkBox.height <= main.y + main.height, 'the link is inside the card');
    await page.getByRole('button', { name: 'Avoid slow servers' }).click();
    await page.getByText('With the fix:').waitFor();
    await page.locator('.live-intro p', { hasText: 'peak EWMA' }).waitFor({ state: 'attached' });
    assert.equal(await page.locator('.toast').count(), 0);
    await drawn(page);
    assert.ok(await latency() < 600, `${await latency()} ms`);
    await page.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('button', { name: 'Slow b4 down' }).waitFor();
    errors.none();
  });
}

test('the workbench opens around the same run, and the history leads both ways', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.getByRole('button', { name: 'Slow b4 down' }).click();
  await page.locator('.nodes [data-name=b4][aria-label*=slow]').waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.locator('[data-playing=false]').waitFor();
  const before = await time(page);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Open the workbench' }).click();
  await workbench(page).waitFor();
  assert.equal(await time(page), before);
  await page.goBack();
  await page.getByRole('button', { name: 'Slow b4 down' }).waitFor();
  await page.goForward();
  await workbench(page).waitFor();
  await page.reload();
  await ready(page);
  await page.locator('.nodes [data-name=b4][aria-label*=slow]').waitFor();
  await goHome(page);
  await clickNode(page.locator('.nodes [data-name=b2]'));
  await menuIsBeside(page, 'b2');
  // The workbench has a stage of its own, where the wheel zooms.
  const wheel = () => !document.querySelector('.stage canvas').dispatchEvent(new WheelEvent('wheel', { bubbles: true, cancelable: true }));
  await page.waitForFunction(wheel);
  errors.none();
});

slowTest("Enter on a node opens the workbench with that node's menu, and Escape leaves the focus on the node", async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.locator('.nodes [data-name=b5]').press('Enter');
  await menuIsBeside(page, 'b5');
  await page.keyboard.press('Escape');
  await page.locator('.nodes [data-name=b5]:focus').waitFor();
  errors.none();
});

slowTest('the page scrolls over the cluster, which rests while it is out of view', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.locator('.home-footer').waitFor();
  await page.locator('.stage').hover();
  await page.mouse.wheel(0, 1000);
  await page.waitForFunction(() => scrollY > 900);
  await drawn(page);
  const before = await time(page);
  for (let frames = 0; frames < 4; frames += 1) await drawn(page);
  assert.equal(await time(page), before);
  await page.mouse.wheel(0, -1000);
  await page.waitForFunction((seconds) => document.querySelector('[data-time]').dataset.time / 1e9 > seconds, before);
  errors.none();
});

slowTest('the counts come from the catalog, and every system is a link', async () => {
  const { page, errors } = await site.open('', { first: true });
  const stories = gallery().filter(({ moments }) => moments?.length);
  await page.getByRole('link', { name: `All ${stories.length} stories` }).waitFor();
  await page.getByText(`${gallery().filter(({ id }) => id.startsWith('lesson-')).length} lessons`).waitFor();
  await page.getByText(/^\d+ exercises$/).waitFor();
  assert.deepEqual((await axe(page)).map((one) => one.id), []);
  const kafka = page.locator('.system-list').getByRole('link', { name: 'Apache Kafka' });
  assert.equal(await kafka.getAttribute('href'), 'manual/systems/kafka/');
  // This algorithm shares its page with others.
  await page.getByRole('link', { name: 'Maglev' }).click();
  await page.frameLocator('.live iframe').getByText(/of the lookup table/).first().waitFor();
  errors.none();
});

test('Continue leads to the lesson and to the last run, also after the tab was closed', async () => {
  const { page: earlier, context } = await site.open('', { first: true, fluent: true });
  assert.equal(await earlier.locator('.resume').isVisible(), false);
  await earlier.getByRole('button', { name: 'Slow b4 down' }).click();
  await earlier.getByRole('button', { name: 'Open the workbench' }).click();
  await usual(earlier);
  await earlier.locator('.play').click();
  await earlier.locator('[data-playing=false]').waitFor();
  const pausedAt = await time(earlier);
  await earlier.goto(`${site.server.url}?scenario=lesson-leader-crashes`);
  await ready(earlier);
  await earlier.close();

  const page = await context.newPage();
  await page.goto(site.server.url);
  await ready(page);
  const strip = page.getByRole('navigation', { name: 'Continue' });
  await strip.getByRole('link', { name: /^Six servers share the work Your last run, paused at \d/ }).click();
  await page.locator('.nodes [data-name=b4][aria-label*=slow]').waitFor();
  assert.equal(await time(page), pausedAt);
  await goHome(page);
  await strip.getByRole('link', { name: /^Lesson 9: .* Step 1 of \d/ }).click();
  await page.locator('.app.taught').waitFor();
  await goHome(page);
  await strip.getByRole('button', { name: 'Dismiss' }).click();
  await strip.waitFor({ state: 'detached' });
  await page.reload();
  await ready(page);
  assert.equal(await page.locator('.resume').isVisible(), false);
});

slowTest('Continue goes on after a step that was completed but not left', async () => {
  const { page } = await site.open('?scenario=lesson-three-words', { fluent: true });
  await page.getByRole('radio', { name: /^It sends a request/ }).check();
  await page.getByRole('button', { name: 'Submit and play' }).click();
  await page.getByText(/^Goal: reached/).waitFor();
  await goHome(page);
  await page.getByRole('navigation', { name: 'Continue' }).getByRole('link', { name: /^Lesson 1: .* Step 2 of \d/ }).click();
  await page.getByText(/^Lesson 1, step 2 of \d/).waitFor();
});

slowTest('Continue works without storage, and embeds and hosted lessons leave no trace in it', async () => {
  const { page, errors } = await site.open('?embed=1&scenario=leader-crash', { first: true });
  for (const where of ['?scenario=lesson-cap&progress=', '']) {
    await page.goto(site.server.url + where);
    await ready(page);
  }
  assert.equal(await page.locator('.resume').isVisible(), false);
  await page.addInitScript(() => Object.defineProperty(globalThis, 'localStorage', { get() { throw new Error('denied'); } }));
  await page.goto(`${site.server.url}#build`);
  await page.reload();
  await page.getByRole('button', { name: 'Add Users' }).click();
  await page.getByText(/storage is full or blocked/).waitFor();
  await goHome(page);
  await page.getByRole('link', { name: /Your last edit/ }).click();
  await page.locator('[data-part=users]').waitFor();
  errors.none();
});

slowTest("a story's link opens the story, whatever the reader did before", async () => {
  const { page, errors } = await site.open('?scenario=leader-crash', { story: true });
  // A workbench shortcut leaves the story. Earlier versions stored that choice.
  await page.keyboard.press('2');
  await workbench(page).waitFor();
  await page.evaluate(() => localStorage.setItem('netsplit-workbench', '1'));
  for (const [parameter, stories] of [['', 1], ['&story=0', 0], ['&first=0', 0]]) {
    await page.goto(`${site.server.url}?scenario=minority-leader${parameter}`);
    await ready(page);
    assert.equal(await page.locator('.app.story').count(), stories, parameter);
  }
  errors.none();
});

slowTest('a page has the top bar, stays open beneath Help, and leads back to a run if there is one', async () => {
  const { page, errors } = await site.open('#course', { first: true });
  const back = page.getByRole('button', { name: 'Back to the run' });
  assert.equal(await page.locator('.pages .site [aria-current]').textContent(), 'Learn');
  assert.equal(await back.count(), 0);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: /^Help/ }).click();
  await page.locator('.dlg').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('heading', { name: 'Distributed Systems 101' }).waitFor();
  await goHome(page);
  await page.getByRole('button', { name: 'Open the workbench' }).click();
  await page.getByRole('link', { name: 'Explore', exact: true }).click();
  await back.click();
  await workbench(page).waitFor();
  errors.none();
});

slowTest('by keys alone: another pattern, its button, the workbench', async () => {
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
  await workbench(page).waitFor();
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
    await page.locator('.live-action.used').waitFor();
    await comes(page, where, tab);
  }
  assert.deepEqual((await axe(page)).map((one) => one.id), []);
  await page.getByRole('button', { name: 'Open the workbench' }).tap();
  await workbench(page).waitFor();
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
  const words = ['.live-intro h2', '.live-intro p', '.live-metric p', '.live-action .btn', '.live-action p', '.play', '.live-workbench', '[data-pattern=sharding]', '.site-search',
    '.pitch h1', '.questions', '.way-in'];
  const app = document.querySelector('.home');
  const { backgroundColor, color } = getComputedStyle(app.querySelector('.site'));
  return { colours: [backgroundColor, color], places: Object.fromEntries([...places, ...words.map((one) => [one, middle(app.querySelector(one))])]) };
}, nodes);

// The picture is prerendered for two windows. In any other it is scaled, so its nodes may move a little (px).
for (const [colorScheme, viewport, nodeTolerance] of [
  ['light', { width: 1366, height: 768 }, 2],
  ['dark', { width: 1366, height: 650 }, 2],
  ['light', { width: 390, height: 844 }, 2],
  ['light', { width: 1440, height: 900 }, 2],
  ['dark', { width: 1280, height: 720 }, 2],
]) {
  slowTest(`what is seen before the program is there stays where it is: ${viewport.width} × ${viewport.height}, ${colorScheme}`, async () => {
    const { page, errors } = await site.page({ first: true, viewport, colorScheme });
    // A returning visitor has the Continue strip too.
    if (colorScheme === 'dark') await page.addInitScript(() => localStorage.setItem('netsplit-last-run', '#s=1.a\n0\n\nen\nA run'));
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

slowTest('the stage is drawn when the first picture goes', async () => {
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
  for (const [where, first] of [['?scenario=minority-leader', true], ['#gallery', true], ['?embed=1', true], ['?first=0', true]]) {
    const { page } = await site.page({ first });
    await page.route(/_bg\.wasm/, () => {});
    await page.goto(site.server.url + where, { waitUntil: 'commit' });
    // Nothing is painted before first.js has run.
    await page.waitForFunction(() => 'netsplitLanguages' in globalThis);
    await page.locator('.boot-stage').waitFor();
    assert.equal(await page.locator('.still').isVisible(), false, where);
  }
});

slowTest('a double click does not press the button that takes the place of the first', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.getByRole('button', { name: 'Slow b4 down' }).dblclick({ delay: 100 });
  await page.locator('.live-action.used').waitFor();
  await page.getByRole('link', { name: 'Open the workbench' }).or(page.getByRole('button', { name: 'Open the workbench' })).first().click();
  await page.getByRole('button', { name: 'Compare', exact: true }).dblclick({ delay: 100 });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('.app.two').waitFor({ state: 'attached' });
  errors.none();
});
