// A design's objectives: their chips, the status line and "Show why".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { ready, suite } from './support.mjs';

const site = suite();
const SHOP = {
  version: 1,
  duration: '2s',
  network: { latency: '500us' },
  systems: [
    { name: 'users', system: 'users', params: { rate: 200 }, calls: 'shop' },
    { name: 'shop', system: 'service', endpoints: [{ name: 'GET /<b>', work: '20ms' }] },
  ],
  objectives: ['errors < 1%'],
  view: { cursor: { time: '2s', events: 0 } },
};

test('an objective can be added, violated, explained and removed', async () => {
  const { page, errors } = await site.page({ reducedMotion: 'reduce' });
  await page.goto(site.server.url + linkTo(SHOP));
  await ready(page);
  const status = (text) => page.locator('.status-summary', { hasText: text }).waitFor();
  const chip = (text) => page.locator('.objective-chip', { hasText: text });
  await status('The objective holds');

  await page.getByRole('button', { name: 'Add an objective' }).click();
  await status('Both objectives hold');
  await chip('p99 < 30 ms').click();
  const form = page.locator('.objective-form');
  await form.getByLabel('Endpoint').selectOption('GET /<b>');
  await form.getByLabel('Limit').fill('10');
  await page.keyboard.press('Enter');
  await status('Objective violated: GET /<b>: p99 < 10 ms');
  assert.match(await page.locator('.status-summary').textContent(), /p99\u00a0<\u00a010\u00a0ms/);
  assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

  await page.keyboard.press('Escape');
  await page.locator('.status-why').click();
  await page.getByText('being processed by shop').first().waitFor();

  await chip('p99').click();
  await form.getByRole('button', { name: 'Remove' }).click();
  await chip('p99').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+z');
  await chip('GET /<b>: p99 < 10 ms').waitFor();
  errors.none();
});

slowTest('an objective can cover one group of users, or the lag of a queue', async () => {
  const { page, errors } = await site.page({ reducedMotion: 'reduce' });
  const systems = [
    SHOP.systems[0],
    { name: 'bots', system: 'users', calls: 'shop' },
    { name: 'shop', system: 'service', steps: [{ do: 'publish', to: 'jobs' }] },
    { name: 'jobs', system: 'rabbitmq', nodes: 1 },
  ];
  await page.goto(site.server.url + linkTo({ ...SHOP, systems }));
  await ready(page);
  const chip = (text) => page.locator('.objective-chip', { hasText: text });
  const form = page.locator('.objective-form');
  await chip('errors < 1%').click();
  await form.getByLabel('Users').selectOption('bots');
  await chip('errors of bots < 1%').waitFor();

  await form.getByLabel('Metric').selectOption('lag');
  await chip('lag of jobs < 1,000').waitFor();
  assert.deepEqual([await form.getByLabel('Queue').inputValue(), await form.getByLabel('Endpoint').count()], ['jobs', 0]);
  await form.getByLabel('Limit').fill('10');
  await page.keyboard.press('Enter');
  await page.locator('.status-summary', { hasText: 'Objective violated: lag of jobs < 10' }).waitFor();
  errors.none();
});
