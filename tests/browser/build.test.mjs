// The Build page: editing a design, looking inside a part, tracing a request, and what is downloaded for it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { ready, shot, suite } from './support.mjs';
import { menuItem, openSettings } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
/** Without the dots. An audit waits for animations to end, and those of a paused run never do. */
const STILL = { reducedMotion: 'reduce' };

/** A shop whose payment provider is often slower than the timeout, paused after three seconds. */
const SHOP = {
  version: 1,
  title: 'Shop',
  duration: '20s',
  network: { latency: '500us' },
  systems: [
    { name: 'users', title: 'Users', system: 'users', params: { rate: 40, write_share: 0.5 }, calls: 'shop' },
    {
      name: 'shop',
      title: 'Checkout',
      system: 'service',
      steps: [
        { do: 'write', to: 'db', when: 'write' },
        { do: 'call', to: 'bank', when: 'write', timeout: '120ms', retries: 1, backoff: '50ms' },
      ],
    },
    { name: 'db', title: 'PostgreSQL', system: 'postgresql' },
    { name: 'bank', title: 'Payments', system: 'api' },
  ],
  view: { cursor: { time: '3s', events: 0 } },
};

const card = (page, name) => page.locator(`[data-part=${name}] .build-face`);
const button = (page, name) => page.getByRole('button', { name, exact: true });
const noViolations = async (page) => assert.deepEqual(
  (await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

/** Chooses items one after another, starting in a card's menu. */
async function choose(page, part, ...items) {
  await card(page, part).click();
  for (const name of items) await menuItem(page, name).click();
}

async function drag(page, from, to) {
  await from.hover();
  await page.mouse.down();
  await to.hover({ force: true });
  await page.mouse.up();
}

test('a newcomer follows the suggestions to a running system, which is downloaded only then', async () => {
  const { page, errors } = await site.page();
  const parts = new Set();
  page.on('request', (request) => parts.add(/netsplit-web_(\w+)\.wasm/.exec(request.url())?.[1]));
  await page.goto(`${site.server.url}#gallery`);
  await ready(page);
  await page.locator('[data-scenario]').first().waitFor();
  assert.ok(!parts.has('design'));

  await page.locator('.pages').getByRole('link', { name: 'Build', exact: true }).click();
  await button(page, 'Add Users').focus();
  assert.equal(await page.locator('.app > :not(.site, .rail, .main) button:visible').count(), 1, 'only the title has a menu');
  assert.ok(page.url().endsWith('#build') && !parts.has('single_leader'));
  for (const next of ['Add HAProxy', 'Connect Users to HAProxy', 'Add Service', 'Connect HAProxy to Service', 'Add Cache',
    'Connect Service to Cache', 'Add PostgreSQL', 'Connect Service to PostgreSQL']) {
    await page.keyboard.press('Enter');
    await button(page, next).waitFor();
  }
  await page.keyboard.press('Enter');
  await page.getByText('On a miss: Read from PostgreSQL').waitFor();
  await page.getByText('There is no bottleneck.').waitFor();
  await page.locator('.build-dot').first().waitFor({ state: 'attached' });
  await shot(page, 'build-new');

  await page.reload();
  await card(page, 'db').waitFor();
  errors.none();
});

slowTest('a setting without an effect gets a notice, and the saved images show the map', async () => {
  const [users, ...others] = SHOP.systems;
  const systems = [{ ...users, params: { ...users.params, backoff: '1s' } }, ...others];
  const { page, errors } = await site.open(linkTo({ ...SHOP, systems }));
  await page.locator('.notice', { hasText: '(backoff) has no effect' }).waitFor();
  await card(page, 'bank').waitFor();
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'Image' }).click();
  const save = async (id) => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.locator(`[data-save=${id}]`).click()]);
    return readFile(await download.path());
  };
  const svg = (await save('stage-svg')).toString();
  for (const { title } of systems) assert.ok(svg.includes(`>${title}</text>`), title);

  const png = await save('stage-png');
  const [width, colors] = await page.evaluate(async (address) => {
    const image = new Image();
    image.src = address;
    await image.decode();
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    context.drawImage(image, 0, 0);
    return [image.width, new Set(new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer)).size];
  }, `data:image/png;base64,${png.toString('base64')}`);
  assert.equal(width, 2 * Number(svg.match(/width="(\d+)"/)[1]));
  assert.equal(width * 9, 2 * 16 * Number(svg.match(/height="(\d+)"/)[1]));
  assert.ok(colors > 20, `${colors} colors`);
  errors.none();
});

slowTest('a design with the default latency of a file says so, and Compare sets current values apart', async () => {
  const { page, errors } = await site.open(linkTo({ ...SHOP, network: undefined }));
  await button(page, 'Use 0.5 ms').click();
  await page.getByText('Each message takes 5 to 15 ms').waitFor({ state: 'detached' });
  await button(page, 'Compare').click();
  await page.locator('.cmp tbody', { hasText: 'Values at' }).getByText('Requests in queues').waitFor();
  errors.none();
});

slowTest('parts are added and wired by dragging and clicking, a senseless wire is explained, and edits are undone', async () => {
  const { page, errors } = await site.open(linkTo(SHOP));
  await button(page, 'Connect Users to another part').click();
  await card(page, 'db').click();
  await page.getByText("Users can't call PostgreSQL").waitFor();

  await page.locator('[data-system=cdn]').click();
  await drag(page, button(page, 'Connect CDN to another part'), card(page, 'shop'));
  await page.getByRole('button', { name: /^CDN .*sends to Checkout/ }).waitFor();
  await drag(page, page.locator('[data-system=api]'), card(page, 'shop'));
  await page.getByRole('button', { name: /^Checkout .*Payments, External API$/ }).waitFor();
  await page.keyboard.press('Control+z');
  await card(page, 'api').waitFor({ state: 'detached' });

  // The inspector has opened for the new parts, and now follows the clicked card.
  await card(page, 'shop').click();
  await menuItem(page, 'Crash').waitFor();
  await page.keyboard.press('Escape');
  await page.getByLabel('Workers per instance').fill('1');
  await page.keyboard.press('Enter');
  await page.getByText('Checkout is the bottleneck').waitFor();
  await page.getByRole('button', { name: /Call Payments/ }).click();
  await button(page, 'Move the step up').click();
  await page.locator('.flow-steps>li:first-child', { hasText: 'Call Payments' }).waitFor();
  errors.none();
});

slowTest('a service gets endpoints, a traffic mix and a parallel group', async () => {
  const { page, errors } = await site.open(linkTo(SHOP), STILL);
  const flow = page.locator('.flow');
  await choose(page, 'shop', 'Edit settings and steps');
  for (const name of ['POST /order', 'GET /feed']) {
    await button(page, 'Add an endpoint').click();
    await flow.locator('input:focus').fill(name);
    await page.keyboard.press('Enter');
    await flow.getByRole('button', { name }).waitFor();
  }
  await page.getByLabel('Weight in the traffic mix').fill('3');
  await page.keyboard.press('Enter');
  await flow.locator('fieldset').getByText('75%').waitFor();
  for (const name of ['Parallel group', 'Call a new service', 'Connect Checkout to another part']) await button(page, name).click();
  await card(page, 'db').click();
  await flow.getByRole('button', { name: /^2 Read from PostgreSQL/ }).click();
  await button(page, 'Move into group 1').click();
  await page.getByRole('switch', { name: 'Optional' }).click();
  await flow.getByRole('button', { name: /^1\.2 Read from PostgreSQL optional, .* ms$/ }).waitFor();
  await flow.locator('.flow-figures', { hasText: /Goodput\d+\/sErrors.+%p50\d.*p99\d/ }).waitFor();
  await flow.getByRole('button', { name: /^1 In parallel/ }).click();
  await flow.getByText('With 0, the group waits for all').waitFor();
  await flow.getByLabel('Wait for the first').fill('3');
  await page.keyboard.press('Enter');
  await flow.locator('[data-wrong]').waitFor();
  await noViolations(page);
  await flow.getByRole('button', { name: 'POST /order' }).click();
  await flow.getByRole('button', { name: /Call Payments 1 retry/ }).waitFor();
  errors.none();
});

slowTest('a card opens into its own stage, where a fault hits one node', async () => {
  const { page, errors } = await site.open(linkTo(SHOP), STILL);
  await button(page, 'Look inside PostgreSQL').click();
  await page.locator('.build-node[data-name="db.n1"]').click();
  await menuItem(page, 'Crash').click();
  await card(page, 'db').getByText('1 of 3 down').waitFor();
  await shot(page, 'build-open');
  await noViolations(page);

  await button(page, 'Look inside Checkout').click();
  await page.getByRole('row', { name: /Write to PostgreSQL \d+ waiting/ }).waitFor();
  await noViolations(page);
  errors.none();
});

slowTest('a node is placed in a zone, and a power cut there takes it down', async () => {
  const { page, errors } = await site.open(linkTo(SHOP), STILL);
  assert.equal(await button(page, 'Zones and machines').count(), 0);
  await choose(page, 'db', 'Edit settings');
  await page.locator('.build-inspector').getByText('Zones and machines').click();
  await page.getByLabel('Zone of all nodes').selectOption('zone_a');
  const zones = page.locator('[data-part=db] .build-chips small');
  await zones.getByText('zone_a').waitFor();
  assert.equal(await page.getByLabel('Zone of db.n3').inputValue(), 'zone_a');
  await page.getByLabel('Zone of db.n2').selectOption('zone_b');
  const latency = page.getByRole('textbox', { name: 'Latency between zone_a and zone_b' });
  await latency.fill('0.04s');
  await page.keyboard.press('Enter');
  await page.getByLabel('Zone of db.n3').selectOption('zone_b');
  await zones.nth(2).waitFor({ state: 'detached' });
  assert.deepEqual(await zones.allTextContents(), ['a', 'b']);
  // The new field of a reopened inspector shows the document's value.
  for (const name of ['Metrics', 'Inspector']) await page.getByRole('tab', { name }).click();
  await page.locator('.build-inspector').getByText('Zones and machines').click();
  assert.match(await latency.inputValue(), /^40\s?ms$/);
  await button(page, 'Zones and machines').click();
  for (const name of ['zone_b', 'Power cut']) await menuItem(page, name).click();
  await page.locator('.down[data-node="db.n2"]').waitFor();

  await page.locator('[data-node="shop.n1"]').click();
  await menuItem(page, 'Pause').click();
  await card(page, 'shop').getByText('1 of 2 paused').waitFor();
  errors.none();
});

slowTest('a card and a wire have their faults, and All settings has the traffic', async () => {
  const { page, errors } = await site.open(linkTo(SHOP), STILL);
  await card(page, 'db').click();
  await page.getByRole('menu', { name: 'PostgreSQL' }).waitFor();
  await noViolations(page);
  await menuItem(page, 'Crash').click();
  await card(page, 'db').getByText('3 of 3 down').waitFor();
  await page.locator('.toast').getByText('Crash PostgreSQL').waitFor();
  await page.locator('.status-faults').getByText('PostgreSQL n3 are down').waitFor();
  await choose(page, 'db', 'Restart');
  await card(page, 'db').getByText('3 of 3 down').waitFor({ state: 'detached' });

  const cutWires = page.locator('.build-wires g.faulty');
  await page.locator('[data-wire="users>shop"]').click({ force: true });
  await menuItem(page, 'Cut link').click();
  await cutWires.first().waitFor({ state: 'attached' });
  await page.locator('.status-faults').getByText(/Users (to|and) Checkout/).waitFor();
  await choose(page, 'shop', 'More faults', 'Cut link', 'Checkout to Payments');
  await cutWires.nth(1).waitFor({ state: 'attached' });

  await openSettings(page);
  await page.getByRole('searchbox', { name: 'Find a setting' }).fill('users.rate');
  const rate = page.locator('.drawer .num input').first();
  await rate.fill('80');
  await rate.press('Enter');
  await choose(page, 'users', 'Edit settings');
  await page.waitForFunction(() => [...document.querySelectorAll('.build-inspector input')].some(({ value }) => value === '80'));
  errors.none();
});

slowTest('a phone wires by touch, and an embed shows the map without the editor', async () => {
  const { page, errors } = await site.open(linkTo(SHOP), PHONE);
  await button(page, 'Add a part').tap();
  await page.locator('.rail-close').tap();
  await page.locator('.rail').waitFor({ state: 'hidden' });
  await button(page, 'Add a part').tap();
  await page.locator('[data-system=cdn]').tap();
  await button(page, 'Connect CDN to another part').tap();
  await card(page, 'shop').tap();
  await page.getByRole('button', { name: /^CDN .*sends to Checkout/ }).waitFor();
  await shot(page, 'build-phone');
  errors.none();

  const embed = await site.open(`?embed=1${linkTo(SHOP)}`, { viewport: { width: 720, height: 420 } });
  await card(embed.page, 'bank').waitFor();
  assert.equal(await embed.page.locator('.build-port').count(), 0);
  embed.errors.none();
});

slowTest('the guide connects Flink to two topics and a consumer, and its card opens', async () => {
  const { page, errors } = await site.page();
  const systems = [SHOP.systems[0], { name: 'shop', system: 'service' }];
  await page.goto(`${site.server.url}${linkTo({ ...SHOP, systems })}`);
  await ready(page);
  await page.locator('[data-system=flink]').click();
  for (const name of ['Add Kafka', 'Connect shop to Kafka', 'Connect Kafka to Flink', 'Add Kafka', 'Add Service']) {
    await button(page, name).click();
  }
  await page.getByText('No record was lost or counted twice').first().waitFor();
  await button(page, 'Look inside Flink').click();
  await page.locator('.build-interior [data-name="flink.sink1"]').waitFor();
  errors.none();
});

slowTest('one click deploys a service on Kubernetes, which is downloaded only then', async () => {
  const { page, errors } = await site.page();
  const parts = new Set();
  page.on('request', (request) => parts.add(/netsplit-web_(\w+)\.wasm/.exec(request.url())?.[1]));
  const systems = [SHOP.systems[0], { name: 'shop', system: 'service' }];
  await page.goto(`${site.server.url}${linkTo({ ...SHOP, duration: '120s', systems })}`);
  await ready(page);
  await choose(page, 'shop', 'Edit settings and steps');
  assert.ok(parts.has('design') && !parts.has('kubernetes'));

  await button(page, 'Deploy on Kubernetes').click();
  await card(page, 'k8s').waitFor();
  await page.locator('[data-part=shop] [data-pod=ready]').nth(1).waitFor();
  await button(page, 'Look inside Kubernetes').click();
  await page.locator('.build-interior [data-name="k8s.worker1"]').waitFor();
  await button(page, 'Crash: k8s.worker1').click();
  await button(page, 'kubectl').waitFor();
  await page.getByText('1 of the 3 worker nodes of Kubernetes is down').first().waitFor();
  errors.none();
});

slowTest('a blueprint opens in Build, ready to edit', async () => {
  const { page, errors } = await site.open('#build&lang=en', { story: true });
  await page.locator('.build-start [data-scenario=web-shop]').click();
  await page.getByRole('heading', { name: /^A web shop/ }).waitFor();
  await page.locator('.build-palette').waitFor();
  assert.equal(await page.locator('.site [aria-current]').innerText(), 'Build');
  errors.none();
});
