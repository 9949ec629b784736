// Live figures in a page on another origin.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { FAILOVER, GAP, block, figureAt, hasTheme, moves, pictureOf, printFigures, serveHostPage, showFigure } from './figures.mjs';
import { slowTest } from './slow.mjs';
import { ready, startServer, suite } from './support.mjs';

const site = suite();

async function open(t, body, options = {}) {
  const opened = await site.page({ first: true, fluent: true, ...options });
  await opened.page.goto(await serveHostPage(t, site.server.url, body));
  return opened;
}
const lostWrites = (figure, count) => figure.locator('.number b', { hasText: count }).waitFor({ timeout: 60_000 });

test('a block becomes a figure beside a mistake, its text stays text, and Open continues its run', async (t) => {
  const label = '<img src=x> & off';
  const { page, errors } = await open(t, block('system: raft\nfigure:\n  captoin: true') + block(FAILOVER.replace('Cut the leader off', label)));
  await figureAt(page).getByText('Line 3: Unknown field "captoin"; did you mean "caption"?').waitFor();
  const figure = await showFigure(figureAt(page, 1));
  await moves(figure);
  await figure.getByRole('button', { name: label }).click();
  await figure.getByRole('button', { name: 'Start over' }).waitFor();
  assert.equal(await page.locator('iframe, img').count(), 0);
  await page.goto(await figure.getByRole('link').getAttribute('href'));
  await ready(page);
  await page.locator('.time .fblock').waitFor();
  errors.none();
});

slowTest('with reduced motion, a figure waits, and the keyboard shows what each setting loses', async (t) => {
  const { page, errors } = await open(t, block(FAILOVER), { reducedMotion: 'reduce' });
  const figure = await showFigure(figureAt(page));
  const before = await pictureOf(figure);
  await page.waitForTimeout(500);
  assert.equal(await pictureOf(figure), before);
  await figure.getByRole('button', { name: 'Cut the leader off' }).press('Enter');
  await lostWrites(figure, /^[1-9]/);
  await figure.getByRole('radio', { name: 'asynchronous' }).press('ArrowRight');
  await lostWrites(figure, /^0$/);
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  errors.none();
});

slowTest('the engine loads when a figure nears the screen, and only visible figures run', async (t) => {
  const { page, context, errors } = await site.page({ first: true, fluent: true });
  const programs = [];
  context.on('request', (request) => request.url().includes('_bg.wasm') && programs.push(request.url()));
  await page.goto(await serveHostPage(t, site.server.url, GAP + block('system: raft') + GAP + block('system: dynamo')));
  await figureAt(page, 1).waitFor();
  await page.waitForTimeout(500);
  assert.deepEqual(programs, []);
  await moves(await showFigure(figureAt(page)));
  await moves(await showFigure(figureAt(page, 1)));
  const hidden = await pictureOf(figureAt(page));
  await page.waitForTimeout(1000);
  assert.equal(await pictureOf(figureAt(page)), hidden);
  assert.equal(programs.length, 1);
  errors.none();
});

slowTest("a figure follows the host's colors and language as they change", async (t) => {
  const { page, errors } = await open(t, block(FAILOVER));
  const figure = await showFigure(figureAt(page));
  await hasTheme(figure, 'light');
  await page.evaluate(() => Object.assign(document.body.style, { background: '#111', color: '#eee' }));
  await hasTheme(figure, 'dark');
  await page.evaluate(() => { document.documentElement.lang = 'de-AT'; });
  await figure.getByText('Verlorene').waitFor();
  errors.none();
});

slowTest('a figure that was never on screen is printed', async (t) => {
  const { page, errors } = await open(t, GAP + block(FAILOVER) + block('minority-leader'), { colorScheme: 'dark' });
  await page.waitForLoadState('networkidle');
  const printed = await printFigures(page, 'figures');
  assert.deepEqual(printed.map(({ theme, shapes }) => [theme, shapes > 10]), [['light', true], ['light', true]]);
  errors.none();
});

slowTest('an element takes its text from a relative file, and says if that is missing', async (t) => {
  const host = await startServer({
    '/week/notes': `<script type="module" src="${site.server.url}embed.js"></script>
      <netsplit-figure src="failover.yaml"></netsplit-figure><netsplit-figure src="missing.yaml"></netsplit-figure>`,
    '/week/failover.yaml': `\uFEFF${FAILOVER.replaceAll('\n', '\r\n')}`,
  });
  t.after(host.close);
  const { page } = await site.page({ first: true, fluent: true });
  await page.goto(`${host.origin}/week/notes`);
  await figureAt(page).getByRole('button', { name: 'Cut the leader off' }).waitFor();
  await figureAt(page, 1).getByText(/404 for .*week\/missing\.yaml/).waitFor();
});

slowTest('Share gives a block with the chosen control, which plays in another page', async (t) => {
  const { page, errors } = await site.open('?scenario=acknowledged-then-gone&story=0&autoplay=0', { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('tab', { name: 'Figure' }).click();
  await page.getByRole('combobox', { name: /^Control/ }).first().selectOption({ label: 'Replication' });
  await figureAt(page).getByRole('radiogroup').or(figureAt(page).getByRole('combobox')).waitFor();
  await page.getByRole('button', { name: 'Copy block' }).click();
  const [, source] = /^```netsplit\n(.*)```\n$/s.exec(await page.evaluate(() => navigator.clipboard.readText()));
  assert.match(source, /controls: \[replication\]/);
  errors.none();
  await moves(await showFigure(figureAt((await open(t, block(source))).page)));
});
