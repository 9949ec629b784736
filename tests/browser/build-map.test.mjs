// The map of a design with endpoints: the path of one of them, and the load.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { ready, suite } from './support.mjs';

const site = suite();
const call = (to) => ({ do: 'call', to });
const SHOP = {
  version: 1,
  network: { latency: '500us' },
  systems: [
    { name: 'users', system: 'users', params: { rate: 40 }, calls: 'shop' },
    {
      name: 'shop',
      system: 'service',
      endpoints: [
        { name: 'GET /<b>', steps: [{ ...call('stock'), repeat: 4 }, { do: 'parallel', steps: [call('ads'), call('reviews')] }] },
        ...['a', 'b', 'c', 'd'].map((name) => ({ name })),
        { name: 'GET /search', steps: [call('search')] },
      ],
    },
    ...['stock', 'ads', 'reviews', 'search'].map((name) => ({ name, system: 'service' })),
  ],
  view: { cursor: { time: '1s', events: 0 } },
};

test('selecting an endpoint shows its path, and the chip changes the load', async () => {
  const { page, errors } = await site.page({ reducedMotion: 'reduce' });
  await page.goto(site.server.url + linkTo(SHOP));
  await ready(page);
  const dimmed = () => page.locator('.build-card.dimmed .build-face > b').allTextContents();

  await page.locator('[data-part=shop]').getByTitle('GET /<b>').click();
  await page.getByText('Path of GET /<b>').waitFor();
  assert.deepEqual(await page.locator('.build-pill').allTextContents(), ['1Call×4', '2In parallel', 'GET /search']);
  assert.deepEqual(await dimmed(), ['search']);
  assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

  await page.getByLabel('2 more').selectOption('5');
  await page.getByText('Path of GET /search').waitFor();
  assert.deepEqual(await dimmed(), ['stock', 'ads', 'reviews']);

  await page.getByRole('button', { name: 'Load 40 requests/s' }).click();
  await page.getByRole('dialog').getByLabel('users').fill('75');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Load 75 requests/s' }).waitFor();
  errors.none();
});
