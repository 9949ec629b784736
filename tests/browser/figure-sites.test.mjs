// Figures in sites that real generators have built, with the lines in docs/figures/sites.md.

import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { documented, figureAt, hasTheme, moves, printFigures, showFigure } from './figures.mjs';
import { WORK_FOLDER, run } from './generators/install.mjs';
import { GENERATORS, isAvailable } from './generators/sites.mjs';
import { slowTest } from './slow.mjs';
import { shot, startServer, suite } from './support.mjs';

const site = suite();

/** Builds a generator's site, serves it until the test ends, and returns the URL of its first page. */
async function publish(t, generator, slug) {
  const folder = join(WORK_FOLDER, 'sites', slug);
  const host = await startServer({}, '', join(folder, 'out'));
  t.after(host.close);
  const { file, lines } = documented(generator.name, site.server.url);
  rmSync(folder, { recursive: true, force: true });
  for (const [path, text] of Object.entries({ [file]: lines, ...generator.files(lines, new URL(host.url)) })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  run(folder, generator.command());
  return host.url + (generator.start ?? 'index.html');
}

/** Asserts that a figure is as wide as the text above it, and that nothing is left of its block. */
async function assertReplacesBlock(page, figure) {
  const text = page.getByText('The text above.').first();
  const [box, column] = [await figure.boundingBox(), await text.boundingBox()];
  assert.ok(Math.abs(box.x - column.x) < 2 && Math.abs(box.width - column.width) < 2, JSON.stringify({ box, column }));
  assert.ok(box.y + box.height <= page.viewportSize().height, 'the figure is cut off');
  const leftovers = await text.evaluate((paragraph) => {
    const parts = [paragraph.nextElementSibling, ...paragraph.nextElementSibling.querySelectorAll('*')];
    return parts.filter((part) => part.checkVisibility() && !part.shadowRoot).map((part) => part.cloneNode().outerHTML);
  });
  assert.deepEqual(leftovers, []);
}

for (const generator of GENERATORS) {
  slowTest(`figures work in ${generator.name}`, async (t) => {
    if (!isAvailable(generator)) return t.skip(`${generator.program} is not installed`);
    const slug = generator.name.toLowerCase().replace(' ', '-');
    const url = await publish(t, generator, slug);
    const { page, errors } = await site.page({ first: true, fluent: true, viewport: { width: 1280, height: 720 } });
    await page.goto(url);
    const first = figureAt(page);
    await moves(await showFigure(first));
    await first.getByRole('button', { name: 'Cut the leader off' }).click();
    await first.getByRole('button', { name: 'Start over' }).waitFor();
    // Arrow keys also turn the pages of some generators.
    await first.getByRole('radio', { name: 'asynchronous' }).press('ArrowRight');
    await hasTheme(first, 'light');
    await shot(page, `site-${slug}`);
    await assertReplacesBlock(page, first);
    assert.equal(page.url().split('#')[0], url);

    if (generator.darken) {
      await generator.darken(page);
      await hasTheme(first, 'dark');
      await shot(page, `site-${slug}-dark`);
    }
    const printed = await printFigures(page, `site-${slug}`);
    assert.equal(printed.length, generator.isDeck ? 3 : 2);
    assert.ok(printed.every(({ shapes }) => shapes > 5), JSON.stringify(printed));

    await page.evaluate(() => { globalThis.isSameDocument = true; });
    if (generator.isDeck) await page.getByRole('heading', { name: 'Failover' }).click().then(() => page.keyboard.press('PageDown'));
    else await page.getByRole('link', { name: 'Onward' }).click();
    const second = page.locator('netsplit-figure', { hasText: 'The <second> & "last" page' });
    await moves(await showFigure(second));
    await hasTheme(second, generator.darken || generator.isDeck ? 'dark' : 'light');
    await shot(page, `site-${slug}-second`);
    if (generator.navigatesInPlace) assert.ok(await page.evaluate(() => globalThis.isSameDocument));
    if (!generator.isDeck) assert.equal(await page.locator('netsplit-figure').count(), 1);

    if (generator.isDeck) await page.keyboard.press('PageUp');
    else await page.goBack();
    await first.getByRole('radio', { name: 'asynchronous' }).waitFor();
    await moves(await showFigure(first));
    await assertReplacesBlock(page, first);
    // mdBook's highlighter warns about every language that it does not know, and Marp if it cannot keep the screen on.
    errors.none(/Could not find the language 'netsplit'|Falling back to no-highlight|Wake Lock/);
  });
}
