// Under faults, the words around the stage are whole, and the most important ones stay.

import assert from 'node:assert/strict';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';

const site = suite();
const SCREENS = {
  desktop: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
};
const crash = (node) => ({ at: '3s', kind: 'crash', node });
const cutOff = (...side) => ({ at: '3s', kind: 'partition', groups: [side] });
const RUNS = {
  dynamo: [crash('n1'), cutOff('n2')],
  chain: [crash('n1'), cutOff('n2')],
  kafka: [crash('b1'), cutOff('b2')],
  raft: [cutOff('n1', 'n2', 'c1')],
  bully: [cutOff('n1', 'n2')],
  round_robin: [crash('b1'), cutOff('b2')],
};

function openAt(system, faults, time, screen) {
  return site.open(`?autoplay=0${linkTo({ system, duration: '20s', faults, view: { readable_names: true, cursor: { time } } })}`, screen);
}

/** Returns the texts of which an ancestor hides a part, but not all. */
function partlyHidden(page) {
  return page.locator('.verdict, .live-caption, .bar .legend, .counter-bar').evaluateAll((roots) => roots.flatMap((root) => {
    const cut = [];
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const range = document.createRange();
      range.selectNode(texts.currentNode);
      const text = range.getBoundingClientRect();
      let [left, top, right, bottom] = [0, 0, innerWidth, innerHeight];
      for (let element = texts.currentNode.parentElement; element; element = element.parentElement) {
        const { overflow, clipPath } = getComputedStyle(element);
        const box = element.getBoundingClientRect();
        if (clipPath !== 'none') right = left;
        if (overflow !== 'visible') [left, top, right, bottom] = [Math.max(left, box.left), Math.max(top, box.top), Math.min(right, box.right), Math.min(bottom, box.bottom)];
      }
      const [width, height] = [Math.min(right, text.right) - Math.max(left, text.left), Math.min(bottom, text.bottom) - Math.max(top, text.top)];
      if (width > 3 && height > 3 && (width < text.width - 1 || height < text.height - 4)) cut.push(texts.currentNode.data);
    }
    return cut;
  }));
}

for (const [name, screen] of Object.entries(SCREENS)) {
  slowTest(`no words around the stage are cut off under faults: ${name}`, async () => {
    for (const [system, faults] of Object.entries(RUNS)) {
      const { page, errors } = await openAt(system, faults, '5500ms', screen);
      await page.locator('.service').waitFor();
      await page.locator('.what-happened').getByText('What happened').waitFor();
      assert.deepEqual(await partlyHidden(page), [], system);
      errors.none();
      await page.close();
    }
  });

  slowTest(`a violation leaves the state, Heal all and the lost writes in view: ${name}`, async () => {
    const faults = [{ ...cutOff('n1', 'c1'), for: '8s' }, { ...crash('n3'), at: '15s' }];
    const { page, errors } = await openAt('single_leader', faults, '16s', screen);
    await page.locator('.status-result:is(.alarm, .warned)').waitFor();
    for (const part of [page.locator('.service b'), page.getByRole('button', { name: 'Heal all' }), page.locator('.counter', { hasText: 'Writes lost' })]) {
      assert.ok((await part.filter({ visible: true }).boundingBox()).width > 20);
    }
    assert.deepEqual(await partlyHidden(page), []);
    errors.none();
  });
}
