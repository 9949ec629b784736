// The accessibility audit, by axe-core with all its default rules.
// @ts-check

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { painted } from './sparing.mjs';

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * What axe finds wrong in a page and its frames. It is put into each document once: to read it takes longer than most audits.
 * @param {import('playwright-core').Page} page
 * @param {{ within?: string[], without?: string[] }} [only] selectors of what is looked at; ids of rules that are left out
 * @returns {Promise<import('axe-core').Result[]>}
 */
export async function axe(page, { within, without = [] } = {}) {
  for (const frame of page.frames()) {
    if (await frame.evaluate(() => 'axe' in globalThis)) continue;
    await frame.evaluate(`${SOURCE};axe.configure({ allowedOrigins: ['<unsafe_all_origins>'] })`);
  }
  const rules = Object.fromEntries(without.map((id) => [id, { enabled: false }]));
  return painted(page, () => page.evaluate(async ({ within, rules }) => {
    // A colour on its way to another has any contrast.
    await new Promise((next) => { requestAnimationFrame(() => requestAnimationFrame(next)); });
    const ending = document.getAnimations().filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
    await Promise.allSettled(ending.map(({ finished }) => finished));
    const { run } = /** @type {{ axe: typeof import('axe-core') }} */ (/** @type {unknown} */ (globalThis)).axe;
    return (await run(within ? { include: within } : document, { rules, resultTypes: ['violations'] })).violations;
  }, { within, rules }));
}
