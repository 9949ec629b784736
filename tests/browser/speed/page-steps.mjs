// What a user does in the page for each feature, from opening the page until it shows the result.

import { block, hostPage, showFigure } from '../figures.mjs';
import { linkTo } from '../links.mjs';
import { fileChooser } from '../support.mjs';
import { runMenu } from '../workbench.mjs';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {object} Visit
 * @property {Page} page
 * @property {{ origin: string, url: string, extra: Record<string, string> }} server
 * @property {any} input
 * @property {string} file a file with the input
 * @property {string[]} args the command's arguments for the same work
 */

/** @type {(page: Page, name: string) => import('playwright-core').Locator} */
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** @type {(page: Page, selector: string, file: string) => Promise<void>} */
const chooseFile = async (page, selector, file) => (await fileChooser(page, () => page.locator(selector).click())).setFiles(file);

/** @type {(scenario: any) => string} */
const linkToEnd = (scenario) => linkTo({ version: 1, ...scenario, view: { ...scenario.view, cursor: { time: scenario.duration } } });

/** @type {(visit: Visit) => Promise<unknown>} */
const openAtStart = ({ page, server, input }) => page.goto(`${server.url}?autoplay=0${linkTo({ version: 1, ...input })}`);

/** @param {Visit} visit */
async function runToEnd({ page, server, input }) {
  await page.goto(`${server.url}?autoplay=0${linkToEnd(input)}`);
  const end = parseInt(input.duration, 10) * (input.duration.endsWith('ms') ? 1e6 : 1e9);
  await page.locator(`[data-time="${end}"]`).first().waitFor({ state: 'attached' });
}

/** @type {Record<string, (visit: Visit) => Promise<void>>} */
export const PAGE_STEPS = {
  run: runToEnd,
  async explain({ page, server, input }) {
    await page.goto(`${server.url}?autoplay=0&explain=1${linkToEnd(input)}`);
    await page.locator('.explanation:has(li):not(:has(progress))').waitFor();
  },
  async find(visit) {
    const { page, args } = visit;
    await openAtStart(visit);
    await button(page, 'Try to break it').click();
    await page.getByRole('radio', { name: 'Everything that the system guarantees' }).check();
    await page.getByLabel('Stop after').selectOption(String(args.at(-1)));
    await button(page, 'Start the search').click();
    await page.locator('#find-heading').getByText('No violation found', { exact: true }).waitFor();
  },
  async shrink(visit) {
    await openAtStart(visit);
    // The key works once the workbench has loaded.
    await button(visit.page, 'Try to break it').waitFor();
    await visit.page.keyboard.press('i');
    await button(visit.page, 'Watch it').waitFor();
  },
  async sweep(visit) {
    const { page, args } = visit;
    await openAtStart(visit);
    await runMenu(page, 'Run with many seeds');
    await page.getByRole('combobox', { name: 'Number of seeds' }).selectOption(String(args.at(-1)).replace('0..', ''));
    await button(page, 'Run sweep').click();
    await page.locator('.told').getByText('Finished all').waitFor();
  },
  async compare(visit) {
    const { page, input, args } = visit;
    await runToEnd({ ...visit, input: { ...input, compare: { algorithm: args.at(-1) }, view: { compare: true } } });
    await page.locator('.half .stage[aria-label^="Run B"]:not(:has(.slow))').waitFor();
  },
  async export(visit) {
    const { page } = visit;
    await runToEnd(visit);
    await button(page, 'Share').click();
    await page.getByRole('tab', { name: 'File' }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), page.locator('[data-save=jsonl]').click()]);
    await download.path();
  },
  async review(visit) {
    await openAtStart(visit);
    await visit.page.locator('.review-open').click();
    await visit.page.locator('.review-basis').waitFor();
  },
  async scorecard({ page, server, input }) {
    await page.goto(`${server.url}#scorecard/${linkTo(input).slice('#s='.length)}`);
    await page.waitForFunction(() => JSON.parse(document.querySelector('netsplit-scorecard')?.getAttribute('table') ?? '{}').cells?.every(Boolean));
  },
  async figures({ page, server, input }) {
    const sources = [...input.matchAll(/^```netsplit\n(.*?)^```/gms)].map(([, source]) => source);
    server.extra['/notes'] = hostPage(server.url, sources.map(block).join(''));
    await page.goto(`${server.origin}/notes`);
    // A figure opens only when it is near the screen.
    for (const index of sources.keys()) await showFigure(page.locator('netsplit-figure').nth(index));
  },
  async import(visit) {
    const { page, file } = visit;
    await openAtStart({ ...visit, input: { systems: [{ name: 'api', system: 'service' }] } });
    await button(page, 'Import traces').click();
    await chooseFile(page, '.import [data-open-file]', file);
    await page.locator('.import-verdict b').waitFor();
  },
  async 'practice sheets'({ page, server, file, args }) {
    await page.goto(`${server.url}#practice/sheets`);
    await chooseFile(page, '.practice [data-open-file]', file);
    await page.waitForFunction(() => document.querySelector('textarea')?.value);
    await page.getByLabel('Class seed').fill(args[args.indexOf('--seed') + 1]);
    await button(page, 'Make the sheets').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the sheets').click()]);
    await download.path();
  },
};
