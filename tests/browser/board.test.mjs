// The map's boxes as targets for faults, the board's controls, and how often the stage is painted.

import assert from 'node:assert/strict';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { drawn, ready, shot, suite } from './support.mjs';
import { expandTimeline, inspect, menuItem } from './workbench.mjs';

const site = suite();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const RACKS = '?scenario=hdfs-rack&autoplay=0';

const centerOf = async (locator) => {
  const box = await locator.boundingBox();
  return [box.x + box.width / 2, box.y + box.height / 2];
};

/** Returns the button of the first rack, and the names of the servers in it. */
async function firstRack(page) {
  const button = page.getByRole('button', { name: /^Rack .*, containing/ }).first();
  const servers = (await button.getAttribute('aria-label')).split('containing ')[1].split(', ');
  assert.ok(servers.length > 1, 'the rack has several servers');
  await drawn(page);
  return { button, servers };
}

/** Waits until these nodes have crashed, and checks that no other node has. */
async function expectCrashed(page, servers) {
  const crashed = page.locator('.nodes button[aria-label*=crashed i]');
  await crashed.nth(servers.length - 1).waitFor();
  assert.deepEqual(await crashed.evaluateAll((all) => all.map((node) => node.dataset.name)), servers);
}

/** Waits for a partition that has these nodes on one side. */
async function expectCutOff(page, servers) {
  await page.getByRole('group', { name: /partitioned/i }).waitFor();
  await expandTimeline(page);
  await page.getByRole('button', { name: new RegExp(`^Fault: .*${servers.join('(,| and) ')}`) }).first().waitFor();
}

slowTest('while partitioning, one click cuts off a whole rack and ends the mode', async () => {
  const { page, errors } = await site.open(RACKS, LAPTOP);
  await page.getByRole('button', { name: 'Partition the network' }).click();
  const { button, servers } = await firstRack(page);
  await page.mouse.click(...await centerOf(button));
  await expectCutOff(page, servers);
  assert.equal(await page.locator('.aimbar').count(), 0);
  errors.none();
});

for (const [action, kind, label, expect] of [
  ['crashes', 'crash', 'Crash', expectCrashed],
  ['cuts off', 'partition', 'Isolate', expectCutOff],
]) {
  slowTest(`a box's menu ${action} a whole rack`, async () => {
    const { page, errors } = await site.open(RACKS, LAPTOP);
    const { button, servers } = await firstRack(page);
    await page.mouse.click(...await centerOf(button));
    await menuItem(page, label).click();
    await expect(page, servers);
    await shot(page, `rack-${kind}`);
    errors.none();
  });

  slowTest(`the keyboard ${action} a whole rack`, async () => {
    const { page, errors } = await site.open(RACKS, LAPTOP);
    const { button, servers } = await firstRack(page);
    await button.press('Enter');
    await page.locator('.menu:focus').waitFor();
    assert.deepEqual(await axe(page, { within: ['.menu'] }), []);
    const item = menuItem(page, label);
    for (let step = 0; step < 20 && !await item.evaluate((element) => element === document.activeElement); step += 1) {
      await page.keyboard.press('ArrowDown');
    }
    await page.keyboard.press('Enter');
    await expect(page, servers);
    errors.none();
  });
}

slowTest('the divider between the map and the board follows the pointer and the arrow keys', async () => {
  const { page, errors } = await site.open(RACKS, { viewport: { width: 900, height: 1000 } });
  const divider = page.getByRole('separator', { name: 'Divider between the map and the board' });
  await divider.waitFor();
  await drawn(page);
  const [x, y] = await centerOf(divider);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x, y - 40, { steps: 4 });
  await page.mouse.up();
  await drawn(page);
  const [, draggedY] = await centerOf(divider);
  assert.ok(Math.abs(draggedY - (y - 40)) < 4, `it moved from ${y} to ${draggedY}`);

  const share = Number(await divider.getAttribute('aria-valuenow'));
  await divider.press('ArrowDown');
  await page.locator(`.divider[aria-valuenow="${share + 5}"]`).waitFor();
  await drawn(page);
  assert.ok((await centerOf(divider))[1] > draggedY + 10);
  errors.none();
});

slowTest('the board folds away and leaves its counters, and the list chooses another board', async () => {
  const { page, errors } = await site.open(RACKS, LAPTOP);
  await page.locator('.stage[data-board=placement]').waitFor();
  assert.ok((await page.locator('.stage').boundingBox()).height >= 350, 'the stage has room on a laptop');
  const text = page.getByRole('group', { name: 'Board', exact: true });
  const placementText = await text.textContent();

  await page.getByRole('button', { name: 'Board', expanded: true }).click();
  await page.locator('.stage[data-board=""]').waitFor();
  assert.equal(await page.locator('.divider').count(), 0);
  assert.ok(await page.locator('.verdict .counter').first().isVisible());

  await page.getByRole('combobox', { name: 'Board to show' }).selectOption('logs');
  await page.locator('.stage[data-board=logs]').waitFor();
  await page.getByRole('button', { name: 'Board', expanded: true }).waitFor();
  assert.notEqual(await text.textContent(), placementText);
  assert.deepEqual((await axe(page, { within: ['.main'] })).map(({ id }) => id), []);
  errors.none();
});

slowTest('a selected node is the spotlight', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0', LAPTOP);
  await page.locator('.stage[data-subjects=""]').waitFor();
  await inspect(page, 'n3');
  await page.locator('.stage[data-subjects=n3][data-missing-subjects=""]').waitFor();
  await shot(page, 'selection');
  await page.keyboard.press('Escape');
  await page.locator('.stage[data-subjects=""]').waitFor();
  errors.none();
});

slowTest('the picture is painted at most ten times a second, and never while the run is paused', async () => {
  const { page, errors } = await site.page({ ...LAPTOP, fluent: true });
  await page.addInitScript(() => {
    globalThis.paints = 0;
    const { fillRect } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillRect = function countBackgrounds(x, y, ...size) {
      if (x === 0 && y === 0 && this.canvas.matches('.stage canvas:not(.above)')) globalThis.paints += 1;
      return fillRect.call(this, x, y, ...size);
    };
  });
  await page.goto(`${site.server.url}?scenario=minority-leader&speed=0.5`);
  await ready(page);
  const paintsPerSecond = () => page.evaluate(async () => {
    const wait = (ms) => new Promise((done) => { setTimeout(done, ms); });
    await wait(500);
    const [paints, start] = [globalThis.paints, performance.now()];
    await wait(1500);
    return (globalThis.paints - paints) / (performance.now() - start) * 1000;
  });
  const playing = await paintsPerSecond();
  assert.ok(playing > 0 && playing <= 11, `${playing} per second`);
  await page.locator('.play').click();
  await page.locator('.stage[data-problems]').waitFor();
  assert.equal(await paintsPerSecond(), 0);
  errors.none();
});
