// The menus of nodes, links, clients and messages, by mouse, keyboard and touch. board.test.mjs has those of boxes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { clickNode, drawn, shot, suite } from './support.mjs';
import { choose, menuItem, nodeMenu, partition } from './workbench.mjs';

const site = suite();
const AT_REST = '?scenario=minority-leader&autoplay=0';

const node = (page, name) => page.locator(`.nodes button[data-name=${name}]`);
const middle = async (page, name) => {
  const box = await node(page, name).boundingBox();
  return [box.x + box.width / 2, box.y + box.height / 2];
};
const down = (page, name) => page.waitForFunction((which) => /crashed/i.test(document.querySelector(`.nodes [data-name=${which}]`).ariaLabel), name);
const itemNames = (page) => page.locator('.menu').getByRole('menuitem').evaluateAll((all) =>
  all.map((item) => item.querySelector('span').firstChild.textContent));
const faults = (page, text) => page.locator('.status-faults').filter({ hasText: text }).waitFor({ state: 'attached' });
const focusOn = (page, selector) => page.locator(`${selector}:focus`).waitFor();

/** A point on the link from the leader to n5 where no message is. */
async function onLink(page, peer = 'n5') {
  await drawn(page);
  const [a, b] = [await middle(page, 'n1'), await middle(page, peer)];
  return [a[0] * 0.4 + b[0] * 0.6, a[1] * 0.4 + b[1] * 0.6];
}

test("a node's menu crashes it, then offers Restart first, and the toast undoes a fault", async () => {
  const { page, errors } = await site.open(AT_REST);
  await nodeMenu(page, 'n3');
  await page.getByRole('menu', { name: 'Server n3' }).waitFor();
  assert.deepEqual(await itemNames(page),
    ['Crash', 'Power cut', 'Pause', 'Slow node', 'Make Byzantine', 'Add a server', 'Remove server', 'More faults', 'Inspect']);
  await shot(page, 'menu');
  assert.deepEqual(await axe(page), []);
  await menuItem(page, 'Crash').click();
  await down(page, 'n3');
  assert.equal(await page.getByRole('menu').count(), 0);

  await page.mouse.click(...await middle(page, 'n3'), { button: 'right' });
  await menuItem(page, 'Restart').waitFor();
  const names = await itemNames(page);
  assert.equal(names[0], 'Restart');
  assert.deepEqual(names.filter((name) => ['Crash', 'Pause'].includes(name)), []);
  await menuItem(page, 'Restart').click();
  await faults(page, /^No active faults/);

  await choose(page, 'n2', 'Pause');
  await faults(page, 'n2 is paused');
  const toast = page.locator('.toast', { hasText: 'Fault injected: Pause n2' });
  await toast.getByRole('button', { name: 'Undo' }).click();
  await faults(page, /^No active faults/);
  errors.none();
});

slowTest("a link's menu cuts it, then offers Heal first, and leads to the inspector", async () => {
  const { page, errors } = await site.open(AT_REST);
  await page.mouse.click(...await onLink(page));
  await page.getByRole('menu', { name: 'Link n1 – n5' }).waitFor();
  assert.deepEqual(await itemNames(page), ['Cut link', 'Message loss', 'Latency', 'More faults', 'Inspect']);
  assert.deepEqual(await axe(page, { within: ['.menu'] }), []);
  await menuItem(page, 'Cut link').click();
  await faults(page, /^A link is cut.*n1.*n5/);
  await nodeMenu(page, 'n5');
  assert.equal((await itemNames(page))[0], 'Heal');
  await menuItem(page, 'Heal').click();
  await faults(page, /^No active faults/);

  await page.mouse.click(...await onLink(page), { button: 'right' });
  await menuItem(page, 'Inspect').click();
  const panel = page.getByRole('tabpanel', { name: 'Inspector' });
  await panel.getByText('n1 to n5').waitFor();
  // The key acts on the selected link.
  await page.keyboard.press('l');
  await faults(page, /^Messages are being lost.*n1.*n5/);
  await panel.getByRole('button', { name: 'Cut link' }).click();
  await panel.getByText(/messages?, .*cut/).first().waitFor();
  await shot(page, 'link');
  errors.none();
});

slowTest('More faults opens beside the menu, and lists the other ends for a link fault', async () => {
  const { page, errors } = await site.open(AT_REST);
  await choose(page, 'n3', 'More faults');
  assert.deepEqual(await page.locator('.menu-group').allTextContents(), ['Disk', 'Clock', 'Network']);
  assert.deepEqual(await axe(page, { within: ['.menu'] }), []);
  const [parent, flyout] = [await page.locator('.parent-menu').boundingBox(), await page.locator('.menu').boundingBox()];
  assert.ok(flyout.x >= parent.x + parent.width || flyout.x + flyout.width <= parent.x);
  await page.keyboard.press('ArrowLeft');
  await focusOn(page, '.mi:has-text("More faults")');
  await page.keyboard.press('ArrowRight');
  for (const name of ['Cut link', 'Back', 'One-way cut']) await menuItem(page, name).click();
  const peers = ['n1', 'n2', 'n4', 'n5', 'c1', 'c2', 'c3', 'c4'].map((name) => `n3 to ${name}`);
  assert.deepEqual(await itemNames(page), ['Back', ...peers, 'All links of n3']);
  await menuItem(page, 'n3 to n1').click();
  await faults(page, /^A link is cut in one direction.*n3.*n1/);
  await choose(page, 'n2', 'More faults', 'Isolate');
  // The two sentences are too long for the status line, so only its menu has them.
  await faults(page, '2 faults are active');
  await page.locator('.status-summary').click();
  await page.locator('.guarantees').getByText('n2 is cut off from n1, n3, n4 and n5').waitFor();
  errors.none();
});

slowTest("a client's menu starts with the faults of the traffic", async () => {
  const { page, errors } = await site.open('?scenario=slow-backend&autoplay=0');
  await nodeMenu(page, 'c1');
  assert.equal((await itemNames(page))[0], 'Traffic spike');
  await menuItem(page, 'Traffic spike').click();
  await faults(page, 'There is a traffic spike');
  await choose(page, 'c1', 'Heal');
  await page.locator('.status-faults').filter({ hasNotText: 'traffic spike' }).waitFor();
  errors.none();
});

slowTest('Enter picks each node of a partition, and Ctrl+Enter applies it', async () => {
  const { page, errors } = await site.open('?scenario=five-servers&story=0&autoplay=0');
  const pick = async (...names) => {
    await page.keyboard.press('p');
    await page.locator('.aimbar').waitFor();
    for (const name of names) {
      await node(page, name).press('Enter');
      await page.locator(`.nodes [data-name=${name}][aria-pressed=true]`).waitFor();
    }
  };
  await pick('n2');
  await page.locator('.aimbar').getByRole('button', { name: 'Cancel' }).press('Enter');
  await page.locator('.aimbar').waitFor({ state: 'detached' });
  await pick('n4', 'n1');
  await page.locator('.aimbar').getByText('Ctrl+Enter').waitFor();
  await shot(page, 'partition-keys');
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  await page.keyboard.press('ControlOrMeta+Enter');
  await faults(page, /n1 and n4 are cut off|n4 and n1 are cut off/);
  assert.doesNotMatch(await page.locator('.status-faults').textContent(), /n2 is cut off/);
  errors.none();
});

slowTest('a partition of picked nodes ends the mode, and Escape cancels it', async () => {
  const { page, errors } = await site.open(AT_REST);
  await page.keyboard.press('p');
  await clickNode(node(page, 'n4'));
  await page.locator('.nodes [data-name=n4][aria-pressed=true]').waitFor();
  assert.equal(await page.getByRole('menu').count(), 0);
  await page.keyboard.press('Escape');
  await page.locator('.aimbar').waitFor({ state: 'detached' });
  await partition(page, 'n2', 'n3');
  await faults(page, 'n2 and n3 are cut off from n1, n4 and n5');
  assert.equal(await page.locator('.aimbar').count(), 0);
  await focusOn(page, '[data-tool=partition]');
  await choose(page, 'n2', 'Heal');
  await faults(page, /^No active faults/);
  errors.none();
});

slowTest('a message on its way is dropped by its menu', async () => {
  const { page, errors } = await site.open(AT_REST);
  // Until an acknowledgement is on its way: by then the next messages are, too.
  const under = page.locator('.legend').getByText('Ack', { exact: true });
  for (let step = 0; step < 100 && !await under.count(); step += 1) {
    await page.keyboard.press('ArrowRight');
    await page.waitForTimeout(50);
  }
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('ArrowRight');
  // The stage says where its messages are by what a click on them finds: try along the links of the leader, all of which end there.
  const drop = page.getByRole('menuitem', { name: /Drop/ });
  const leader = await middle(page, 'n1');
  const along = async name => {
    const end = await middle(page, name);
    const length = Math.hypot(end[0] - leader[0], end[1] - leader[1]);
    for (let way = 45; way < length - 45; way += 6) {
      const share = way / length;
      await page.mouse.click(leader[0] + (end[0] - leader[0]) * share, leader[1] + (end[1] - leader[1]) * share);
      if (await drop.count()) return true;
      await page.keyboard.press('Escape');
    }
    return false;
  };
  let found = false;
  for (const name of ['c3', 'c1', 'c2', 'c4', 'n2', 'n3', 'n4', 'n5']) found ||= await along(name);
  assert.ok(found, 'no message anywhere on a link of the leader');
  await drop.click();
  await page.locator('.toast').getByText(/^Fault injected: Drop/).waitFor();
  errors.none();
});

slowTest('Enter and the menu key open the menu, arrows move in it, and the focus returns to the node', async () => {
  const { page, errors } = await site.open(AT_REST);
  await node(page, 'n2').press('Shift+F10');
  await page.getByRole('menu', { name: 'Server n2' }).waitFor();
  await focusOn(page, '.menu');
  for (const [key, item] of [['ArrowDown', 'Crash'], ['ArrowDown', 'Power cut'], ['End', 'Inspect'], ['ArrowDown', 'Crash']]) {
    await page.keyboard.press(key);
    await focusOn(page, `.mi:has-text("${item}")`);
  }
  await page.keyboard.press('Escape');
  await focusOn(page, '[data-name=n2]');
  await page.keyboard.press('Enter');
  await focusOn(page, '.menu');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await down(page, 'n2');
  await focusOn(page, '[data-name=n2]');
  errors.none();
});

slowTest('a fault key acts in the open menu or on the focused node, and otherwise asks for a target', async () => {
  const { page, errors } = await site.open(AT_REST);
  await page.keyboard.press('c');
  await page.locator('.toast').getByText('Select a node or a link first').waitFor();
  await nodeMenu(page, 'n4');
  await page.keyboard.press('s');
  await faults(page, /^n4 is slow$/);
  await node(page, 'n2').press('z');
  await faults(page, 'n2 is paused');
  await page.keyboard.press('r');
  await faults(page, /^n4 is slow$/);
  // A link fault needs the other end.
  await page.keyboard.press('x');
  await menuItem(page, 'n2 to n1').click();
  await faults(page, /A link is cut.*n2/);
  // The key also works for a fault under "More faults".
  await nodeMenu(page, 'n3');
  await page.keyboard.press('d');
  await page.locator('.toast').getByText('Disk loss n3').waitFor();
  errors.none();
});

test('a tap opens the menu of a node or a link as a bottom sheet', async () => {
  const { page, errors } = await site.open(AT_REST, { viewport: { width: 412, height: 915 }, hasTouch: true, isMobile: true });
  // This phone is tall enough for a circle below four clients. Neighbors in it are too close together for a finger.
  await page.touchscreen.tap(...await onLink(page, 'n4'));
  await page.getByRole('dialog', { name: 'Link n1 – n4' }).getByRole('button', { name: 'Close' }).tap();
  await page.touchscreen.tap(...await middle(page, 'n5'));
  await page.getByRole('menu', { name: 'Server n5' }).waitFor();
  await shot(page, 'menu-phone');
  const heights = await page.getByRole('menuitem').evaluateAll((all) => all.map((item) => item.offsetHeight));
  assert.ok(Math.min(...heights) >= 44, heights.join());
  await menuItem(page, 'Crash').tap();
  await down(page, 'n5');
  errors.none();
});
