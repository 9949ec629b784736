// Every system's workbench opens with few controls, and gives most of the window to the map and the board.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { painted } from './sparing.mjs';
import { drawn, suite } from './support.mjs';
import { runMenu, switchSystem } from './workbench.mjs';

const site = suite();
const VIEWPORT = { width: 1366, height: 768 };
const MAX_CONTROLS = 30;
const MIN_STAGE_SHARE = 0.6;
/** The same for a system that has a console below its stage. */
const MIN_SHARE_WITH_CONSOLE = 0.54;

/** In a page: lists the controls that can be seen, except for the map's nodes and boxes. */
function visibleControls() {
  const all = document.querySelectorAll('a[href], button, input, select, textarea, summary, [role=slider], [role=separator]');
  return [...all].filter((control) => {
    if (control.closest('.nodes, .boxes') || !control.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return false;
    const { x, y, width, height } = control.getBoundingClientRect();
    return control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }).map((control) => control.getAttribute('aria-label') ?? control.textContent);
}

slowTest('the workbench opens with at most 30 controls, and a stage that fills 60% of the window', { timeout: 600_000 }, async (context) => {
  const { page, errors } = await site.open('', { viewport: VIEWPORT });
  await runMenu(page, 'Switch system');
  const systems = await page.locator('.menu [data-system]').evaluateAll((items) => items.map((item) => [item.dataset.system, item.textContent]));
  await page.keyboard.press('Escape');
  assert.ok(systems.length > 40, 'the menu lists the systems');
  const problems = [];
  let [mostControls, smallestShare] = [0, 1];
  for (const [id, name] of systems) {
    await switchSystem(page, id);
    await page.locator('.run-bar .sub').getByText(name, { exact: true }).waitFor();
    await page.mouse.move(0, 0);
    await page.locator('.nodes button').first().waitFor();
    await drawn(page);
    const controls = await painted(page, () => page.evaluate(visibleControls));
    assert.ok(controls.includes('Share'), `the controls of ${id} were not found`);
    const { width, height } = await page.locator('.stage').boundingBox();
    // A balancer's latest decision is a line of the picture.
    const decisionHeight = await page.evaluate(() => document.querySelector('.decision')?.offsetHeight ?? 0);
    const share = width * (height + decisionHeight) / (VIEWPORT.width * VIEWPORT.height);
    const isClipped = await page.locator('.key-settings').evaluate((row) => row.scrollWidth > row.clientWidth);
    if (controls.length > MAX_CONTROLS) problems.push(`${id} has ${controls.length} controls: ${controls.join(', ')}`);
    const hasConsole = await page.locator('.script').isVisible();
    if (share < (hasConsole ? MIN_SHARE_WITH_CONSOLE : MIN_STAGE_SHARE)) problems.push(`the stage of ${id} fills ${share.toFixed(3)} of the window`);
    if (isClipped) problems.push(`the chips of ${id} do not fit`);
    [mostControls, smallestShare] = [Math.max(mostControls, controls.length), Math.min(smallestShare, share)];
  }
  context.diagnostic(`${systems.length} systems: at most ${mostControls} controls, a stage of at least ${smallestShare.toFixed(3)}`);
  assert.deepEqual(problems, []);
  errors.none();
});
