// The small static page of each scenario: there, readable without a script, and a way into the run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { slowTest } from './slow.mjs';
import { gallery, ready, suite } from './support.mjs';

const site = suite();
const scenarios = gallery();

slowTest('scenarios have pages, with what previews show', async () => {
  const { page, errors } = await site.page({ javaScriptEnabled: false });
  const said = (name) => page.locator(`meta[property="${name}"], meta[name="${name}"]`).getAttribute('content');
  await page.goto(`${site.server.url}scenario/`);
  assert.equal(await page.locator('li a').count(), scenarios.length);
  // That all have theirs is tested where they are made.
  for (const { id, title, notes } of scenarios.slice(0, 3)) {
    await page.goto(`${site.server.url}scenario/${id}/`);
    assert.equal(await page.title(), `${title} · netsplit`);
    assert.deepEqual([await said('og:title'), await said('og:description'), await said('description')], [title, notes, notes]);
    assert.equal(await page.locator('a.open').getAttribute('href'), `../../?scenario=${id}`);
    assert.ok(await page.locator('a.open img').evaluate((picture) => picture.decode().then(() => picture.naturalWidth > 0)));
  }
  errors.none();
});

test('its link opens that run', async () => {
  const { page, errors } = await site.page();
  await page.goto(`${site.server.url}scenario/no-quorum/`);
  await page.getByRole('link', { name: 'Open in the simulator' }).click();
  await ready(page);
  const { title } = scenarios.find((entry) => entry.id === 'no-quorum');
  assert.match(await page.getByRole('heading', { level: 1 }).textContent(), new RegExp(title.slice(0, 20)));
  errors.none();
});

slowTest('the page itself has what previews show', async () => {
  const { page } = await site.page({ javaScriptEnabled: false });
  await page.goto(site.server.url);
  const description = await page.locator('meta[name="description"]').getAttribute('content');
  assert.equal(await page.locator('meta[property="og:description"]').getAttribute('content'), description);
  assert.equal(await page.locator('meta[property="og:title"]').getAttribute('content'), 'netsplit');
});
