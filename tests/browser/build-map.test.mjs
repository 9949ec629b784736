// The map of a design with endpoints: the path of one of them, the load, and regions.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { ready, suite } from './support.mjs';
import { menuItem } from './workbench.mjs';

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

slowTest('regions get their names and their latency in the global balancer', async () => {
  const app = (name) => ({ name, system: 'service', params: { cpu: 1 }, steps: [call('shared')] });
  const systems = [
    { name: 'users', system: 'users', calls: 'global' },
    { name: 'global', title: 'Balanceador de carga global', system: 'global_balancer', regions: ['lb', 'b'] },
    { name: 'lb', system: 'haproxy', calls: 'a' },
    app('a'),
    app('b'),
    { name: 'shared', system: 'service' },
  ];
  const { page, errors } = await site.open(linkTo({ ...SHOP, systems }), { reducedMotion: 'reduce' });
  await page.getByText(/^It would saturate if users sent about \d+ requests/).waitFor();
  assert.match(await page.locator('.verdict .counters').textContent(), /^Goodput\d+\/sp99\d+\smsErrors0%$/);
  const title = page.locator('[data-part=global] .build-face > b');
  assert.ok(await title.evaluate((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 2));

  await title.click();
  await menuItem(page, 'Edit settings').click();
  const field = (name) => page.getByRole('textbox', { name });
  for (const [name, text] of [
    ['Region name for lb', 'east'],
    ['Region name for b', 'west'],
    ['Latency between east and west', '0.04s'],
    ['Region name for lb', 'Europe'],
  ]) {
    await field(name).fill(text);
    await page.keyboard.press('Enter');
  }
  assert.match(await field('Latency between Europe and west').inputValue(), /^40\s?ms$/);
  await page.getByRole('button', { name: 'Zones and machines' }).click();
  assert.deepEqual(await page.locator('.menu em').allTextContents(), ['lb.lb1, a.n1, a.n2', 'b.n1, b.n2']);
  errors.none();
});

slowTest('a story with two regions fits a laptop', async () => {
  const { page, errors } = await site.open('?scenario=two-region-failover', { story: true, viewport: { width: 1366, height: 768 } });
  await page.locator('.build-board').waitFor();
  await page.waitForFunction(() => {
    const bounds = (selector) => document.querySelector(selector)?.getBoundingClientRect();
    return bounds('[data-part=db]')?.right <= bounds('.build-board').left;
  });
  errors.none();
});
