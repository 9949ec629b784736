// The steps that tests take in the workbench, as a user takes them. Each works on a page or on a frame.

import { clickNode } from './support.mjs';

/** The item of the open menu whose name starts with `name`. */
export const menuItem = (page, name) => page.locator('.menu .mi').filter({ hasText: new RegExp(`^${name}`), visible: true }).first();

/** Opens a node's menu with a click on the map. */
export async function nodeMenu(page, node) {
  await clickNode(page.locator(`.nodes [data-name="${node}"]`).first());
  await page.locator('.menu:not(.held)').waitFor();
}

/** Chooses items one after another, starting in a node's menu: `choose(page, 'n1', 'More faults', 'Disk loss')`. */
export async function choose(page, node, ...items) {
  await nodeMenu(page, node);
  for (const name of items) await menuItem(page, name).click();
}

/** Shows a node in the inspector. */
export const inspect = (page, node) => choose(page, node, 'Inspect');

/** Cuts these nodes off from the others. */
export async function partition(page, ...nodes) {
  await page.locator('.tool-row [data-tool=partition]').click();
  for (const node of nodes) await clickNode(page.locator(`.nodes [data-name="${node}"]`).first());
  await page.locator('.aimbar .solid').click();
}

async function expand(button) {
  if (await button.getAttribute('aria-expanded') !== 'true') await button.click();
}

async function openDrawer(page, id, tab) {
  await expand(page.locator(`[data-drawer=${id}]`));
  if (tab) await page.locator('.drawer').getByRole('tab', { name: tab, exact: true }).click();
}

/** Opens Details, at the tab with this name if one is given. */
export const openDetails = (page, tab) => openDrawer(page, 'tools-details', tab);

/** Opens All settings, at the tab with this name if one is given. */
export const openSettings = (page, tab) => openDrawer(page, 'tools-settings', tab);

export const expandTimeline = (page) => expand(page.locator('.timeline-toggle'));

/** Chooses items in the menu of the run's title. */
export async function runMenu(page, ...items) {
  await page.locator('.run-bar .sub').click();
  for (const name of items) await menuItem(page, name).click();
}

/** Chooses an item in the top bar's menu. */
export async function siteMenu(page, name) {
  await page.locator('.site>.btn').filter({ visible: true }).last().click();
  await menuItem(page, name).click();
}

/** Switches to the algorithm with this id, in any language. */
export async function switchSystem(page, id) {
  await page.locator('.run-bar .sub').click();
  await page.locator('.menu .mi[aria-haspopup]').last().click();
  await page.locator(`.menu [data-system="${id}"]`).click();
}

/** Goes from the open "Show why" drawer to the checker's own evidence. */
export async function showEvidence(page) {
  await page.locator('.explanation li').first().waitFor();
  await page.locator('.explanation .evidence').click();
  await page.locator('.explanation').waitFor({ state: 'detached' });
}
