// The stage under a hand: pan, zoom, moved nodes, the whole screen; with a pointer, the wheel, two fingers and keys.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { drawn, shot, suite } from './support.mjs';
import { expandTimeline, openDetails, switchSystem } from './workbench.mjs';

const site = suite();
const AT_REST = '?scenario=minority-leader&autoplay=0';

/** Middles of the nodes' buttons, by name, rounded. */
const places = (page) => page.evaluate(() => Object.fromEntries([...document.querySelectorAll('.nodes button')].map((button) => {
  const box = button.getBoundingClientRect();
  return [button.dataset.name, [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)]];
})));

const apart = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** Waits until the nodes stand where `done` says. */
async function until(page, done, why) {
  for (let at = 0; at < 40; at += 1) {
    const now = await places(page);
    if (done(now)) return now;
    await page.waitForTimeout(50);
  }
  return assert.fail(`${why}: ${JSON.stringify(await places(page))}`);
}

slowTest('the wheel magnifies what is under the pointer, a drag moves the stage, and a key tidies it', async () => {
  const { page, errors } = await site.open(AT_REST);
  const first = await places(page);
  const [x, y] = first.n3;
  await page.mouse.move(x, y);
  await page.mouse.wheel(0, -300);
  const near = await until(page, (now) => apart(now.n1, now.n3) > apart(first.n1, first.n3) * 1.7, 'magnified');
  assert.ok(apart(near.n3, first.n3) <= 2, `n3 stays under the pointer: ${near.n3} ${first.n3}`);
  // An empty place of the stage: the middle of the circle.
  const [middleX, middleY] = [(near.n1[0] + near.n3[0]) / 2, near.n3[1]];
  await page.mouse.move(middleX, middleY);
  await page.mouse.down();
  await page.mouse.move(middleX - 60, middleY - 30, { steps: 4 });
  await page.mouse.up();
  await until(page, (now) => apart(now.n3, [near.n3[0] - 60, near.n3[1] - 30]) <= 2, 'moved');
  await page.keyboard.press('0');
  await until(page, (now) => apart(now.n1, first.n1) <= 1 && apart(now.n3, first.n3) <= 1, 'tidy');
  errors.none();
});

slowTest('a node is moved by a drag and by Alt with arrows, and a click still opens its menu', async () => {
  const { page, errors } = await site.open(AT_REST);
  const first = await places(page);
  await page.mouse.move(...first.n2);
  await page.mouse.down();
  await page.mouse.move(first.n2[0] + 80, first.n2[1] - 40, { steps: 5 });
  await page.mouse.up();
  const moved = await until(page, (now) => apart(now.n2, [first.n2[0] + 80, first.n2[1] - 40]) <= 2, 'dragged');
  assert.deepEqual(moved.n3, first.n3);
  assert.equal(await page.getByRole('menu').count(), 0, 'a drag is no click');
  await page.locator('.nodes button[data-name=n2]').focus();
  await page.keyboard.press('Alt+ArrowRight');
  const pushed = await until(page, (now) => now.n2[0] > moved.n2[0] + 8, 'pushed');
  await page.mouse.click(...pushed.n2);
  await page.getByRole('menu', { name: 'Server n2' }).waitFor();
  await page.keyboard.press('Escape');
  await shot(page, 'moved-node');
  await page.getByRole('button', { name: 'Reset view' }).click();
  await until(page, (now) => apart(now.n2, first.n2) <= 1, 'tidy');
  errors.none();
});

slowTest('two fingers magnify and move', async () => {
  const { page, errors } = await site.open(AT_REST, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  const first = await places(page);
  const box = await page.locator('.stage canvas').first().boundingBox();
  const middle = [box.x + box.width / 2, box.y + box.height / 2];
  const session = await page.context().newCDPSession(page);
  const touch = (type, by) => session.send('Input.dispatchTouchEvent', {
    type,
    touchPoints: type === 'touchEnd' ? [] : [{ x: middle[0] - by, y: middle[1], id: 0 }, { x: middle[0] + by, y: middle[1], id: 1 }],
  });
  await touch('touchStart', 40);
  for (let by = 45; by <= 80; by += 5) await touch('touchMove', by);
  await touch('touchEnd', 0);
  await until(page, (now) => Math.abs(apart(now.n1, now.n3) / apart(first.n1, first.n3) - 2) < 0.15, 'twice as large');
  errors.none();
});

slowTest('the stage takes the whole page and gives it back', async () => {
  const { page, errors } = await site.open(AT_REST);
  const height = () => page.locator('.stage').evaluate((stage) => stage.clientHeight);
  const before = await height();
  await page.getByRole('button', { name: 'Full screen' }).click();
  await page.waitForFunction((was) => document.querySelector('.stage').clientHeight > was + 80, before);
  assert.equal(await page.getByRole('banner').count(), 0);
  await page.getByRole('button', { name: 'Full screen' }).click();
  await page.waitForFunction((was) => document.querySelector('.stage').clientHeight === was, before);
  errors.none();
});

slowTest('the line of a partition is drawn, and one end of it dragged elsewhere', async () => {
  const { page, errors } = await site.open(AT_REST);
  await expandTimeline(page);
  await drawn(page);
  const box = await page.locator('.stage canvas').first().boundingBox();
  const now = await places(page);
  const drag = async (from, to) => {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move((from[0] + to[0]) / 2, (from[1] + to[1]) / 2, { steps: 3 });
    await page.mouse.move(...to, { steps: 3 });
    await page.mouse.up();
  };
  // The fault names the nodes on the smaller side of the line.
  const smallerSide = ([x0, y0], [x1, y1]) => {
    const isLeft = (name) => (x1 - x0) * (now[name][1] - y0) > (y1 - y0) * (now[name][0] - x0);
    const sides = [true, false].map((side) => Object.keys(now).filter((name) => isLeft(name) === side));
    return `Partition (${new Intl.ListFormat('en-GB').format(sides.sort((a, b) => a.length - b.length)[0])} are cut off`;
  };
  // Between n1 and n2, from the top of the map to its bottom.
  const x = (now.n1[0] + now.n2[0]) / 2;
  const top = [x, box.y + 10];
  // The fault's lane in the timeline takes some of the stage's height.
  const bottom = [x, box.y + box.height - 50];
  await page.keyboard.press('p');
  await drag(top, bottom);
  await page.locator(`button[data-fault="1"][aria-label*="${smallerSide(top, bottom)}"]`).waitFor();
  // Its lower end to the right, so that more servers are with n1.
  await drawn(page);
  const moved = [now.n4[0] + 80, bottom[1]];
  assert.notEqual(smallerSide(top, moved), smallerSide(top, bottom));
  await drag(bottom, moved);
  await page.locator(`button[data-fault="1"][aria-label*="${smallerSide(top, moved)}"]`).waitFor();
  await shot(page, 'dragged-cut');
  errors.none();
});

slowTest('on a low stage legend and tools lie over no node, whatever the algorithm', async () => {
  const { page, errors } = await site.open(AT_REST, { viewport: { width: 900, height: 700 } });
  const covered = () => page.evaluate(() => {
    const over = ['.legend', '.tool-row', '.look', '.board-controls'].map((which) => document.querySelector(which).getBoundingClientRect());
    const nodes = [...document.querySelectorAll('.nodes button')];
    return nodes.filter((node) => {
      const box = node.getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      return over.some((one) => x > one.left && x < one.right && y > one.top && y < one.bottom);
    }).map((node) => node.dataset.name);
  });
  for (const [algorithm, name] of [['raft', 'Raft'], ['etcd', 'etcd'], ['zookeeper', 'ZooKeeper']]) {
    await switchSystem(page, algorithm);
    await page.locator('.run-bar .sub').getByText(name).waitFor();
    await page.waitForTimeout(600);
    assert.deepEqual(await covered(), [], algorithm);
  }
  errors.none();
});

slowTest('a crowd is counted by what its nodes know, and drawn beside the theory', async () => {
  const { page, errors } = await site.open('?scenario=paper-table-1&autoplay=0');
  for (let at = 0; at < 32; at += 1) await page.keyboard.press('Shift+ArrowRight');
  await page.waitForFunction(() => Number(document.querySelector('[data-time]')?.dataset.time) >= 3.2e9);
  const legend = page.locator('.bar .legend li');
  await legend.nth(1).waitFor();
  const counts = await legend.locator('b').allInnerTexts();
  const all = counts.reduce((sum, count) => sum + Number(count.replaceAll(',', '')), 0);
  assert.equal(all, 1000, counts.join(' and '));
  assert.match(await legend.first().innerText(), /^Not reached/);
  await openDetails(page, 'Metrics');
  const plot = page.locator('[data-plot=missed]');
  assert.match(await plot.getAttribute('aria-label'), /^Sites missed versus traffic: [\d.]+ %, [\d.]+ copies/);
  errors.none();
});
