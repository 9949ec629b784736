// Every hand and every eye: audits by axe, small and magnified windows, forced colours, reduced motion, loading
// without a jolt, and whole sessions by keyboard and by touch.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { painted } from './sparing.mjs';
import { slowTest } from './slow.mjs';
import { drawn, ready, shot, suite } from './support.mjs';
import { choose, expandTimeline, menuItem, nodeMenu, openDetails, openSettings, runMenu, siteMenu, switchSystem } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const RAFT = '?scenario=minority-leader';

/** The cursor in seconds. */
const now = async (page) => Number(await page.getByRole('slider', { name: 'Timeline' }).getAttribute('aria-valuenow'));

const pause = async (page) => {
  const button = page.getByRole('contentinfo').getByRole('button', { name: 'Pause', exact: true });
  if (await button.count()) await button.click();
};

/** Nothing that axe finds, with what it says about it. */
const audit = async (page, where, only) => {
  const violations = await axe(page, only);
  // Axe takes a link to the glossary, which is a page of its own, for one to a part of this page.
  const leads = ({ id, nodes }) => id === 'skip-link' && nodes.every(({ html }) => html.includes('href="#glossary'));
  const found = violations.filter((violation) => !leads(violation)).map(({ id, help, nodes }) =>
    `${where}: ${id} (${help})\n${nodes.slice(0, 4).map((node) => `  ${node.target} ${node.html.slice(0, 160)}`).join('\n')}`);
  assert.equal(found.join('\n'), '');
};

/** Nothing is wider than the window, and no control hangs out of it. */
const fits = async (page, where) => {
  const found = await painted(page, () => page.evaluate(() => {
    const seen = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    const scrolls = (element) => {
      for (let at = element.parentElement; at; at = at.parentElement) {
        if (/auto|scroll/.test(getComputedStyle(at).overflowX) && at.scrollWidth > at.clientWidth) return true;
      }
      return false;
    };
    const out = [...document.querySelectorAll('button,a,input,select,h1')].filter((element) => {
      const box = element.getBoundingClientRect();
      return seen(element) && box.width > 0 && !element.closest('.nodes') && !scrolls(element)
        && (box.left < -1 || box.right > innerWidth + 1 || box.top < -1);
    });
    const wide = document.documentElement.scrollWidth - innerWidth;
    return { seen: seen(document.body), wide, out: out.map((element) => element.outerHTML.slice(0, 120)) };
  }));
  assert.deepEqual(found, { seen: true, wide: 0, out: [] }, where);
};

slowTest('the audit finds words that can hardly be read', async () => {
  const { page } = await site.open('?autoplay=0');
  await page.locator('h1').evaluate((title) => Object.assign(title.style, { color: '#777', background: '#666' }));
  assert.deepEqual((await axe(page, { within: ['h1'] })).map(({ id }) => id), ['color-contrast']);
});

/** How to open each kind of menu. */
const MENUS = {
  site: (page) => page.getByRole('button', { name: 'Menu', exact: true }).click(),
  run: (page) => runMenu(page),
  rename: (page) => runMenu(page, 'Rename'),
  systems: (page) => runMenu(page, 'Switch system'),
  'a number': (page) => page.locator('[data-setting=nodes]').click(),
  'a choice': (page) => page.locator('[data-setting=reads]').click(),
  node: (page) => nodeMenu(page, 'n2'),
  'more faults': (page) => choose(page, 'n2', 'More faults'),
  'the other end of a link': (page) => choose(page, 'n2', 'More faults', 'Cut link'),
  guarantees: (page) => page.locator('.status-summary').click(),
  speed: async (page) => {
    await expandTimeline(page);
    await page.locator('.speed').click();
  },
};

const SCREENS = [['dark', { colorScheme: 'dark' }], ['light', { colorScheme: 'light' }], ['phone', PHONE]];

for (const [screen, options] of SCREENS) {
  slowTest(`axe finds nothing: the workbench, its drawers and its dialogs, ${screen}`, async () => {
    const { page, errors } = await site.open(RAFT, options);
    const check = async (where, ...within) => {
      await audit(page, where, within.length ? { within } : undefined);
      await fits(page, where);
    };
    await page.waitForTimeout(500);
    await pause(page);
    await check('the workbench');
    await page.locator('.tool-row [data-tool=partition]').click();
    await check('a partition in the making', '.tool-row');
    await page.keyboard.press('Escape');
    await openSettings(page);
    await check('settings');
    for (const tab of ['Workload', 'Network', 'Seed', 'Planted bugs']) {
      await openSettings(page, tab);
      await check(tab, '.drawer');
    }
    for (const tab of ['Metrics', 'Events', 'Diagram', 'Dashboard', 'Inspector']) {
      await openDetails(page, tab);
      await check(tab, '.drawer');
    }
    await page.locator('.nodepick button').first().click();
    await check('inspector, a node', '.drawer');
    await expandTimeline(page);
    await page.locator('.fbtn').first().click();
    await check('the expanded timeline and a fault');
    for (const [name, open] of [['Share', () => page.getByRole('button', { name: 'Share' }).click()], ['Help', () => siteMenu(page, 'Help')]]) {
      await open();
      await page.locator('.dlg').waitFor();
      await audit(page, name);
      await page.keyboard.press('Escape');
    }
    await page.goto(`${site.server.url}#s=1.AAAA.00000000`);
    await page.reload();
    await page.getByRole('alertdialog').waitFor();
    await audit(page, 'a bad link');
    errors.none();
  });

  slowTest(`axe finds nothing: every kind of menu and the lookup, ${screen}`, async () => {
    const { page, errors } = await site.open(`${RAFT}&autoplay=0`, options);
    for (const [name, open] of Object.entries(MENUS)) {
      await open(page);
      await page.locator('.menu').waitFor();
      await audit(page, name, { within: ['.menu'] });
      await fits(page, name);
      await page.keyboard.press('Escape');
      await page.locator('.menu').waitFor({ state: 'detached' });
    }
    await page.locator('.site-search').click();
    await page.locator('.lookup input').fill('raft');
    await page.locator('.lookup [role=option]').first().waitFor();
    await audit(page, 'lookup');
    errors.none();
  });
}

for (const theme of ['dark', 'light']) {
  slowTest(`axe finds nothing: every pattern, the home page and an embed, ${theme}`, async () => {
    const colorScheme = theme;
    const visitor = await site.open('', { first: true, colorScheme });
    await visitor.page.getByRole('button', { name: 'Pause', exact: true }).click();
    await visitor.page.locator('.home-footer').waitFor();
    await audit(visitor.page, 'home');
    await visitor.page.getByRole('button', { name: '4 more' }).click();
    await audit(visitor.page, 'home, more patterns', { within: ['.menu'] });
    await visitor.page.close();
    const small = await site.open('', { first: true, colorScheme, ...PHONE });
    await small.page.getByRole('button', { name: 'Pause', exact: true }).click();
    await small.page.locator('.home-footer').waitFor();
    await audit(small.page, 'home, phone');
    await small.page.close();
    const embed = await site.open(`?embed=1&scenario=minority-leader&panels=metrics&theme=${theme}`, { viewport: { width: 720, height: 420 } });
    await audit(embed.page, 'embed');
    await embed.page.getByRole('button', { name: 'Faults', exact: true }).click();
    await audit(embed.page, 'embed, faults');
    await embed.page.getByRole('button', { name: 'Details' }).click();
    await audit(embed.page, 'embed, a panel');
    await embed.page.close();
    for (const scenario of ['slow-backend', 'one-more-shard', 'acknowledged-then-gone', 'drift-apart']) {
      const { page } = await site.open(`?scenario=${scenario}`, { colorScheme });
      await pause(page);
      await audit(page, scenario);
      await page.close();
    }
    for (const { errors } of [visitor, small, embed]) errors.none();
  });
}

slowTest('axe finds what is wrong, also in a page that it has seen before', async () => {
  const { page } = await site.open(`${RAFT}&autoplay=0`);
  assert.deepEqual(await axe(page, { within: ['.time'] }), []);
  await page.locator('.play').evaluate((play) => ['aria-label', 'title'].forEach((name) => play.removeAttribute(name)));
  assert.deepEqual((await axe(page, { within: ['.time'] })).map(({ id }) => id), ['button-name']);
});

slowTest('nothing is cut off at 320 px, at 200 % and in an embed as small as they come', async () => {
  for (const [width, height, where] of [[320, 640, RAFT], [320, 640, ''], [720, 450, RAFT], [720, 450, ''],
    [844, 390, RAFT], [480, 320, '?embed=1&scenario=minority-leader'], [320, 240, '?embed=1&scenario=slow-backend']]) {
    const { page, errors } = await site.open(where, { viewport: { width, height }, deviceScaleFactor: 2, first: where === '' });
    await page.waitForTimeout(400);
    await fits(page, `${width} x ${height} ${where}`);
    assert.ok(await page.locator('.play').isVisible());
    if (where.includes('embed')) assert.ok(await page.getByRole('link', { name: 'Open in netsplit' }).isVisible());
    errors.none();
    await page.close();
  }
});

slowTest('targets are large enough: 28 px, and 44 on a phone', async () => {
  const small = (page, least) => page.evaluate((least) => [...document.querySelectorAll('button,select,input')]
    .filter((element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest('.nodes,.boxes,.line-area,[role=switch]'))
    .filter((element) => {
      // The button of the title's menu covers the whole title.
      const box = (element.closest('.title') ?? element).getBoundingClientRect();
      return box.width > 1 && (box.height < least - 0.5 || box.width < least - 0.5);
    }).map((element) => `${element.className} ${element.getAttribute('aria-label') ?? element.textContent.slice(0, 30)} ${element.offsetWidth}x${element.offsetHeight}`), least);
  const wide = await site.open(RAFT);
  assert.deepEqual(await small(wide.page, 28), []);
  await expandTimeline(wide.page);
  assert.deepEqual(await small(wide.page, 28), []);
  await wide.page.close();
  const phone = await site.open(RAFT, PHONE);
  assert.deepEqual(await small(phone.page, 44), []);
  await expandTimeline(phone.page);
  await nodeMenu(phone.page, 'n2');
  assert.deepEqual(await small(phone.page, 44), []);
});

slowTest('colours that the system chooses reach the canvas', async () => {
  const { page, errors } = await site.open(RAFT, { forcedColors: 'active', colorScheme: 'light' });
  await drawn(page);
  const seen = await page.evaluate(() => {
    const canvas = document.querySelector('.stage canvas');
    const [r, g, b] = canvas.getContext('2d').getImageData(4, 4, 1, 1).data;
    const probe = document.body.appendChild(document.createElement('p'));
    probe.style.backgroundColor = 'Canvas';
    return { stage: `rgb(${r}, ${g}, ${b})`, system: getComputedStyle(probe).backgroundColor };
  });
  assert.equal(seen.stage, seen.system);
  await shot(page, 'forced-colours');
  errors.none();
});

slowTest('with reduced motion it goes event by event, at most four a second', async () => {
  // At a speed of its own; a run's own pace becomes still pictures (story.test.mjs).
  const { page, errors } = await site.open(`${RAFT}&speed=0.1`, { reducedMotion: 'reduce' });
  const events = () => page.locator('[data-events]').first().getAttribute('data-events').then(Number);
  const [from, began] = [await events(), Date.now()];
  await page.waitForTimeout(2500);
  const [count, seconds] = [await events() - from, (Date.now() - began) / 1000];
  assert.ok(count >= 2 && count <= 4 * seconds + 2, `${count} events in ${seconds} s`);
  const moving = await page.evaluate(() => document.getAnimations().length);
  assert.equal(moving, 0, 'nothing else moves');
  errors.none();
});

slowTest('nothing jolts while it loads, the policy holds, and then the network is left alone', async () => {
  for (const options of [{}, { first: true }, PHONE]) {
    const { page, errors } = await site.page(options);
    await page.addInitScript(() => {
      globalThis.jolts = [];
      globalThis.violations = [];
      new PerformanceObserver((list) => globalThis.jolts.push(...list.getEntries().map((entry) => entry.value)))
        .observe({ type: 'layout-shift', buffered: true });
      document.addEventListener('securitypolicyviolation', (event) => globalThis.violations.push(event.violatedDirective));
    });
    const response = await page.goto(site.server.url);
    assert.match(response.headers()['content-security-policy'], /style-src 'self'/);
    await ready(page);
    // The home page downloads its lower half once the cluster is moving.
    await page.locator(options.first ? '.home-footer' : '.board-text').waitFor({ state: 'attached' });
    await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
    await drawn(page);
    const requests = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.waitForTimeout(1500);
    const { jolts, violations } = await page.evaluate(() => ({ jolts: globalThis.jolts, violations: globalThis.violations }));
    assert.ok(jolts.reduce((sum, value) => sum + value, 0) < 0.01, jolts.join());
    assert.deepEqual(violations, []);
    assert.deepEqual(requests, []);
    errors.none();
    await page.close();
  }
});

slowTest('a few nodes are a stop for Tab each, and a crowd of nodes is one; arrows walk', async () => {
  const { page, errors } = await site.open(RAFT);
  await pause(page);
  const stops = (selector) => page.locator(`${selector} button`).evaluateAll((all) => all.filter((one) => one.tabIndex === 0).length);
  // Five nodes are a stop each.
  assert.ok(await stops('.nodes') > 5);
  await switchSystem(page, 'anti_entropy_lww');
  await page.locator('[data-setting=nodes]').click();
  await page.getByRole('slider', { name: 'Nodes' }).focus();
  await page.keyboard.press('End');
  await page.waitForFunction(() => document.querySelector('.crowd'));
  await page.keyboard.press('Escape');
  assert.equal(await stops('.nodes'), 1);
  await page.locator('.nodes [tabindex="0"]').focus();
  const seen = new Set();
  for (const key of ['ArrowRight', 'ArrowDown', 'ArrowRight', 'ArrowDown', 'ArrowLeft']) {
    await page.keyboard.press(key);
    await drawn(page);
    seen.add(await page.evaluate(() => document.activeElement.dataset.name));
  }
  assert.ok(seen.size >= 3 && !seen.has(undefined), [...seen].join());
  // To the first and the last of them, not to the start of the run.
  const ends = {};
  for (const key of ['End', 'Home']) {
    await page.keyboard.press(key);
    await drawn(page);
    ends[key] = await page.evaluate(() => document.activeElement.dataset.name);
  }
  assert.equal(ends.Home, 'n1');
  assert.ok(ends.End && ends.End !== 'n1', ends.End);
  assert.ok(Number(await page.locator('[data-time]').first().getAttribute('data-time')) > 0);
  assert.equal(await stops('.nodes'), 1);
  errors.none();
});

slowTest('what the page answers to is kept from the browser at once, however busy the page is', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await page.keyboard.press('1');
  await page.locator('.app:not(.story)').waitFor();
  // Who dispatches an event hears whether it was taken before the page has turned to it.
  const taken = (on, kind, name, more = {}) => page.evaluate(([on, kind, name, more]) => {
    const event = new window[kind](name, { bubbles: true, cancelable: true, ...more });
    return !document.querySelector(on).dispatchEvent(event);
  }, [on, kind, name, more]);
  const key = (on, key, more) => taken(on, 'KeyboardEvent', 'keydown', { key, ...more });
  assert.equal(await key('body', '0'), true);
  assert.equal(await key('body', 'ArrowRight'), true);
  assert.equal(await key('body', 'F5'), false);
  assert.equal(await key('body', 'Tab'), false);
  assert.equal(await taken('.stage canvas', 'WheelEvent', 'wheel', { deltaY: 3 }), true);
  assert.equal(await taken('.nodes [data-name=n1]', 'MouseEvent', 'contextmenu'), true);
  await page.waitForFunction(() => document.activeElement.matches('.menu'));
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  // A node's button keeps Enter, which picks it. Elsewhere Enter applies the partition.
  await page.keyboard.press('p');
  await page.locator('.aimbar').waitFor();
  assert.equal(await key('.nodes [data-name=n1]', 'Enter'), false);
  await page.locator('.nodes [data-name=n1]').press('Enter');
  await page.waitForFunction(() => document.querySelector('.nodes [data-name=n1][aria-pressed=true]'));
  assert.equal(await key('.nodes [data-name=n2]', 'Enter'), false);
  assert.equal(await key('body', 'Enter'), true);
  errors.none();
});

slowTest('the focus is never lost', async () => {
  const { page, errors } = await site.open('', { first: true });
  await page.getByRole('button', { name: 'Slow b4 down' }).focus();
  await page.evaluate(() => {
    window.nowhere = 0;
    document.addEventListener('focusout', (event) => { window.nowhere += event.relatedTarget ? 0 : 1; });
  });
  await page.keyboard.press('Enter');
  await page.locator('.action.again:focus').waitFor();
  assert.equal(await page.evaluate(() => window.nowhere), 0, 'not for a moment');
  await page.getByRole('button', { name: 'Open the workbench' }).focus();
  await page.keyboard.press('Enter');
  // The workbench replaces every element of the home page, and its play button takes the focus.
  await page.waitForFunction(() => document.activeElement.ariaLabel === 'Pause');
  await pause(page);
  await expandTimeline(page);
  const fault = page.getByRole('button', { name: /^Fault: Slow node b4/ });
  await fault.focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Delete');
  await fault.waitFor({ state: 'detached' });
  await page.waitForFunction(() => document.activeElement !== document.body);
  errors.none();
});

test('a whole session by keyboard: choose, run, break, read, share', async () => {
  const { page, errors } = await site.open();
  const tabTo = async (name) => {
    for (let at = 0; at < 120; at += 1) {
      const label = await page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);
      if (name.test(label)) return;
      await page.keyboard.press('Tab');
    }
    assert.fail(`${name} is not reached`);
  };
  const arrowTo = async (selector) => {
    await page.locator('.menu:focus').waitFor();
    for (let at = 0; !await page.locator(`${selector}:focus`).count(); at += 1) {
      assert.ok(at < 80, `${selector} is not reached`);
      await page.keyboard.press('ArrowDown');
    }
    await page.keyboard.press('Enter');
  };
  await tabTo(/options for this run$/);
  await page.keyboard.press('Enter');
  await arrowTo('.mi:has-text("Switch system")');
  await page.locator('[data-system]').first().waitFor();
  await arrowTo('[data-system=single_leader]');
  await page.locator('.menu').waitFor({ state: 'detached' });
  await page.locator('.nodes [data-name=n1]').waitFor();
  await tabTo(/^n1\b/);
  await page.keyboard.press('Enter');
  await arrowTo('[data-tool=crash]');
  await page.locator('.nodes [data-name=n1]:focus').waitFor();
  await page.waitForFunction(() => /crashed/i.test(document.querySelector('.nodes [data-name=n1]').ariaLabel));
  await tabTo(/^(Pause|Play)$/);
  const since = await now(page);
  await page.waitForFunction((least) =>
    Number(document.querySelector('[aria-label="Timeline"]').getAttribute('aria-valuenow')) > least, since + 0.05);
  await page.keyboard.press('Enter');
  // The result in words: verdict and events.
  await page.getByRole('region', { name: 'Verdict' }).filter({ hasText: 'n1 is down' }).waitFor();
  await page.keyboard.press('3');
  await page.getByRole('tabpanel', { name: 'Events' }).getByText(/Crash/).first().waitFor();
  await tabTo(/^Share$/);
  await page.keyboard.press('Enter');
  assert.match(await page.getByRole('dialog').getByRole('textbox', { name: 'Link' }).inputValue(), /#s=1\./);
  await page.keyboard.press('Escape');
  // The focus is back.
  await page.waitForFunction(() => document.activeElement.textContent === 'Share');
  errors.none();
});

slowTest('a whole session by touch on a phone', async () => {
  const { page, errors } = await site.open('', PHONE);
  await page.locator('.run-bar .sub').tap();
  await menuItem(page, 'Switch system').tap();
  await page.locator('[data-system=single_leader]').tap();
  await page.locator('.nodes [data-name=n1]').waitFor();
  await drawn(page);
  await page.locator('.nodes [data-name=n1]').tap({ force: true });
  await menuItem(page, 'Crash').tap();
  await page.waitForFunction(() => /crashed/i.test(document.querySelector('.nodes [data-name=n1]').ariaLabel));
  const before = await now(page);
  await page.waitForFunction((least) =>
    Number(document.querySelector('[aria-label="Timeline"]').getAttribute('aria-valuenow')) > least, before + 0.02);
  await page.locator('.play').tap();
  await page.locator('.status-summary').tap();
  await page.locator('.guarantees').getByText('n1 is down').waitFor();
  await page.locator('.menu').getByRole('button', { name: 'Close' }).tap();
  await page.getByRole('button', { name: 'Details' }).tap();
  await page.getByRole('tab', { name: 'Metrics' }).tap();
  await page.waitForTimeout(400);
  assert.ok(await page.locator('.side [role=img]').first().isVisible());
  const sheet = await page.locator('.side').boundingBox();
  assert.ok(sheet.y > 844 * 0.35, 'the stage stays visible');
  await shot(page, 'phone-sheet');
  await page.locator('.drawer-close').tap();
  await page.getByRole('button', { name: 'Share', exact: true }).tap();
  assert.match(await page.getByRole('dialog').getByRole('textbox', { name: 'Link' }).inputValue(), /#s=1\./);
  errors.none();
});

slowTest('without colour, kinds of message differ by shape', async () => {
  for (const scenario of ['minority-leader', 'slow-backend', 'one-more-shard', 'drift-apart']) {
    const { page } = await site.open(`?scenario=${scenario}`);
    await pause(page);
    const shapes = await page.locator('.legend li').evaluateAll((all) => all.map((item) => {
      const glyph = item.querySelector('svg').cloneNode(true);
      glyph.removeAttribute('class');
      return [item.textContent, item.querySelector('svg').getAttribute('class'), glyph.innerHTML];
    }));
    const roles = new Map();
    for (const [label, role, shape] of shapes) {
      const same = roles.get(shape);
      assert.equal(same, undefined, `${scenario}: ${label} (${role}) looks like ${same}`);
      roles.set(shape, label);
    }
    await page.close();
  }
});
