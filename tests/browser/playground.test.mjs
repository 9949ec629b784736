// The playground as a person uses it: every pattern runs, faults come and go by pointer and by keyboard, a link
// opens the same run in another browser and on the command line, and a bad link says what is wrong.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import test from 'node:test';
import { promisify } from 'node:util';
import { slowTest } from './slow.mjs';
import { CLI, SOAK, shot, suite } from './support.mjs';
import { choose, expandTimeline, menuItem, nodeMenu, openDetails, openSettings, runMenu } from './workbench.mjs';

const site = suite();
const run = promisify(execFile);

const PATTERNS = [
  ['Load balancing', 'Round robin', 3],
  ['Sharding', 'Consistent hashing', 1],
  ['Replication', 'Single leader', 8],
  ['Leader election', 'Raft', 1],
  ['Eventual consistency', 'Anti-entropy, last write wins', 3],
];

/** The cursor in seconds. */
const now = async (page) => Number(await page.locator('[aria-label="Timeline"]').getAttribute('aria-valuenow'));

/** Waits until the cursor is at or after an instant. */
const reach = (page, seconds) => page.waitForFunction((least) =>
  Number(document.querySelector('[aria-label="Timeline"]')?.getAttribute('aria-valuenow')) >= least, seconds);

const pause = async (page) => {
  const button = page.getByRole('contentinfo').getByRole('button', { name: 'Pause', exact: true });
  if (await button.count()) await button.click();
};

/** A coarse picture of the stage: how many pixels are not its background, and a number that changes with any of them. */
const picture = (page) => page.evaluate(() => {
  const canvas = document.querySelector('.stage canvas');
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d', { willReadFrequently: true });
  copy.drawImage(canvas, 0, 0);
  const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
  let [ink, mark] = [0, 0];
  for (let at = 0; at < data.length; at += 44) {
    ink += Math.abs(data[at] - data[0]) + Math.abs(data[at + 1] - data[1]) + Math.abs(data[at + 2] - data[2]) > 24;
    mark = (Math.imul(mark, 31) + data[at] + data[at + 1] + data[at + 2]) | 0;
  }
  return { ink, mark };
});

/** Waits until the picture is another one. It may stand still for a while: no message need be on its way. */
async function moves(page, name) {
  const [began, first] = [await now(page), await picture(page)];
  assert.ok(first.ink > 500, `${name}: something is drawn`);
  for (let at = began; (await picture(page)).mark === first.mark; at = await now(page)) {
    assert.ok(at < began + 3, `${name}: the picture moves`);
    await reach(page, at + 0.02);
  }
}

const node = (page, name) => page.locator(`.nodes button[data-name="${name}"]`);

/** Opens the share dialog and reads the link and the trace hash from it. */
const shared = async (page) => {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog');
  const link = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  const hash = (await dialog.innerText()).match(/\b[0-9a-f]{32}\b/)?.[0];
  await page.keyboard.press('Escape');
  return { link, hash };
};

/** Runs to the end of the scenario, and waits for it. */
const toEnd = async (page) => {
  const slider = page.getByRole('slider', { name: 'Timeline' });
  await slider.focus();
  await slider.press('End');
  await page.getByText('end of the run').waitFor({ timeout: 60_000 });
};

for (const [pattern, first, algorithms] of PATTERNS) {
  slowTest(`${pattern}: algorithms run, move and answer`, async () => {
    const { page, errors } = await site.open();
    await openDetails(page, 'Metrics');
    const systems = page.getByRole('menu').getByRole('group', { name: pattern });
    await runMenu(page, 'Switch system');
    await systems.waitFor();
    const names = await systems.getByRole('menuitemradio').allTextContents();
    await page.keyboard.press('Escape');
    assert.ok(names.length >= algorithms && names.includes(first), names.join());
    // Native tests check the frames and charts of every algorithm, and parts.test.mjs opens each one in the page.
    for (const name of SOAK ? names : names.slice(0, 2)) {
      await runMenu(page, 'Switch system');
      await systems.getByRole('menuitemradio', { name, exact: true }).click();
      // The previous run stays until the new system's module has loaded.
      await page.getByRole('button', { name: `${name}: options for this run` }).waitFor();
      await reach(page, 0.2);
      await moves(page, name);
      const slider = page.getByRole('slider', { name: 'Timeline' });
      await slider.focus();
      await slider.press('PageUp');
      await page.locator('.verdict .counters').filter({ hasText: /[1-9]/ }).waitFor();
      // Some need longer than others until anybody leads and answers.
      const empty = () => page.locator('[role=tabpanel] [role=img]').evaluateAll((charts) =>
        charts.map((chart) => chart.getAttribute('aria-label')).filter((label) => !/\d/.test(label)));
      for (let more = 0; more < 6 && (await empty()).length; more += 1) {
        await slider.press('PageUp');
        await page.waitForTimeout(300);
      }
      assert.deepEqual(await empty(), [], `${name}: every chart has values`);
    }
    await shot(page, `pattern-${pattern.toLowerCase()}`);
    errors.none();
  });
}

slowTest('a node is crashed by a click and brought back', async () => {
  const { page, errors } = await site.open();
  await pause(page);
  await choose(page, 'n1', 'Crash');
  await page.waitForFunction(() => /crashed/i.test(document.querySelector('.nodes [data-name=n1]').ariaLabel));
  await page.getByRole('region', { name: 'Verdict' }).getByText('n1 is down').waitFor();
  await page.locator('body').press('Space');
  // The others elect a leader.
  await page.waitForFunction(() => [...document.querySelectorAll('.nodes [data-name]')].some((button) =>
    button.dataset.name !== 'n1' && /Leader/.test(button.ariaLabel)), undefined, { timeout: 30_000 });
  await shot(page, 'crashed');
  await page.getByRole('region', { name: 'Verdict' }).getByRole('button', { name: /Heal/ }).click();
  await page.waitForFunction(() => !/crashed/i.test(document.querySelector('.nodes [data-name=n1]').ariaLabel));
  errors.none();
});

slowTest("every fault in a node's menu can be injected, healed and removed", async () => {
  const { page, errors } = await site.open();
  await pause(page);
  await expandTimeline(page);
  const offered = () => page.locator('.menu [data-tool]').evaluateAll((all) => all.map((item) => item.dataset.tool));
  await nodeMenu(page, 'n1');
  const common = (await offered()).filter((kind) => !['byzantine', 'add_node', 'remove_node'].includes(kind));
  await menuItem(page, 'More faults').click();
  const more = await offered();
  await page.keyboard.press('Escape');
  assert.deepEqual(common, ['crash', 'power_cut', 'pause', 'slow']);
  assert.ok(more.length >= 12, more.join());
  const faults = page.getByRole('button', { name: /^Fault: / });
  let count = 0;
  // A stopped node offers fewer faults, so each of the common ones gets a node of its own.
  const cases = [...more.map((kind) => [kind, 'n5']), ...common.map((kind, index) => [kind, `n${index + 1}`])];
  for (const [kind, name] of cases) {
    await node(page, name).press('Enter');
    if (more.includes(kind)) await menuItem(page, 'More faults').press('Enter');
    const item = page.locator(`.menu [data-tool=${kind}]`);
    const needsPeer = await item.getAttribute('aria-haspopup');
    await item.press('Enter');
    if (needsPeer) await menuItem(page, `${name} to n1`).press('Enter');
    await faults.nth(count).waitFor({ timeout: 5000 }).catch(() => assert.fail(`${kind} did nothing`));
    count += 1;
  }
  await page.locator('body').press('h');
  await page.locator('.status-faults').getByText(/^No active faults/).waitFor();
  for (let left = count; left > 0; left -= 1) {
    const block = faults.first();
    await block.press('Enter');
    await page.locator('body').press('Delete');
    await page.waitForFunction((most) => document.querySelectorAll('[aria-label^="Fault: "]').length < most, left);
  }
  errors.none();
});

slowTest('a partition is drawn by hand, and the sides are named', async () => {
  const { page, errors } = await site.open();
  await pause(page);
  const start = page.getByRole('button', { name: 'Partition the network' });
  await start.click();
  const box = await page.locator('.stage canvas').first().boundingBox();
  const x = box.x + box.width * 0.33;
  await page.mouse.move(x, box.y + 60);
  await page.mouse.down();
  await page.mouse.move(x, box.y + box.height * 0.5, { steps: 5 });
  await page.mouse.move(x, box.y + box.height - 90, { steps: 5 });
  await page.mouse.up();
  await page.getByRole('group', { name: /^Cluster.*partitioned/ }).waitFor();
  assert.match(await page.locator('.status-faults').innerText(), /^n\d.* cut off from n\d/);
  assert.equal(await start.getAttribute('aria-pressed'), 'false', 'the mode has ended');
  await shot(page, 'partition');
  errors.none();
});

slowTest('with the keyboard alone: crash, step, heal', async () => {
  const { page, errors } = await site.open();
  await pause(page);
  const before = await page.locator('[data-events]').getAttribute('data-events');
  await page.locator('body').press('ArrowRight');
  await page.locator(`[data-events="${Number(before) + 1}"]`).waitFor();
  await node(page, 'n3').press('c');
  await page.waitForFunction(() => /crashed/i.test(document.querySelector('.nodes [data-name=n3]').ariaLabel));
  await page.keyboard.press('h');
  await page.waitForFunction(() => !/crashed/i.test(document.querySelector('.nodes [data-name=n3]').ariaLabel));
  errors.none();
});

slowTest('what is folded away stays open, and says how much of it is set', async () => {
  const { page, errors } = await site.open();
  const fold = (name) => page.locator('.drawer details').filter({ has: page.locator('summary', { hasText: name }) });
  await openSettings(page, 'Workload');
  const more = fold('More workload settings');
  const summary = more.locator('summary');
  assert.equal(await more.getAttribute('open'), null);
  await summary.focus();
  await page.keyboard.press('Enter');
  const retries = more.getByRole('textbox', { name: 'Retries, value' });
  await retries.fill('2');
  // The run goes on, and leaves alone what is being typed.
  await page.waitForTimeout(500);
  await retries.press('Enter');
  await summary.getByText('1 changed').waitFor();
  await more.getByRole('switch', { name: 'Sessions' }).click();
  await summary.getByText('2 changed').waitFor();
  // A skew of the clients means something only where nobody waits for answers.
  assert.equal(await more.getByRole('slider', { name: 'Client skew' }).count(), 0);
  await page.getByRole('button', { name: 'Open loop' }).click();
  await more.getByRole('slider', { name: 'Client skew' }).waitFor();
  assert.notEqual(await more.getAttribute('open'), null, 'it is still open');
  await retries.fill('0');
  await retries.press('Enter');
  await summary.getByText('1 changed').waitFor();
  await openSettings(page, 'Network');
  assert.equal(await fold('More network settings').getAttribute('open'), null, 'the other one is still closed');
  errors.none();
});

slowTest("a product's defaults are chosen, and say where they come from", async () => {
  const { page, errors } = await site.open('?scenario=queue-in-balancer');
  await openSettings(page);
  const defaults = page.getByRole('combobox', { name: 'Defaults from', exact: true });
  const chosen = () => defaults.evaluate((list) => list.selectedOptions[0].textContent);
  const becomes = (name) => page.waitForFunction((start) =>
    document.querySelector('#preset').selectedOptions[0].textContent.startsWith(start), name);
  const fold = (name) => page.locator('.drawer details').filter({ has: page.locator('summary', { hasText: name }) });
  assert.match(await chosen(), /custom/i, 'a limit of connections is nobody\'s default');
  await defaults.selectOption(await defaults.locator('option', { hasText: 'HAProxy' }).innerText());
  await becomes('HAProxy');
  await fold('Health checks').locator('summary').getByText(/\d changed/).waitFor();
  // Where the values come from: a link for each, to the product's own page.
  await page.locator('.drawer summary', { hasText: 'Where these values come from' }).click();
  const links = page.locator('.drawer details a[href^="https://"]');
  assert.ok(await links.count() > 10);
  for (const link of await links.all()) assert.match(await link.getAttribute('rel'), /noopener/);
  // A value of one's own, and back.
  await fold('Health checks').locator('summary').click();
  const fall = fold('Health checks').getByRole('textbox', { name: 'Unhealthy threshold, value' });
  await fall.fill('5');
  await fall.press('Enter');
  await becomes('Custom');
  await runMenu(page, 'Undo');
  await becomes('HAProxy');
  await defaults.selectOption(await defaults.locator('option', { hasText: 'netsplit' }).innerText());
  await becomes('netsplit');
  assert.equal(await page.getByRole('textbox', { name: /^Service time/ }).first().inputValue(), '40ms', 'what no product names stays');
  errors.none();
});

slowTest('a list shows what holds, also after an undo', async () => {
  const { page, errors } = await site.open();
  await reach(page, 0.1);
  await openSettings(page, 'Network');
  await page.locator('.drawer summary', { hasText: 'More network settings' }).click();
  const transport = page.getByRole('combobox', { name: 'Transport' });
  for (const [choice, value] of [['Datagrams', 'datagram'], ['Streams', 'stream'], ['Datagrams', 'datagram']]) {
    await transport.selectOption(choice);
    await page.getByText('Restarted the run').waitFor();
    assert.equal(await transport.inputValue(), value);
    await page.waitForTimeout(300);
  }
  await runMenu(page, 'Undo');
  await page.waitForFunction(() => document.querySelector('.drawer [aria-label=Transport]').value === 'stream');
  errors.none();
});

test('a fault from the list of all faults', async () => {
  const { page, errors } = await site.open();
  await pause(page);
  await choose(page, 'n2', 'More faults', 'All faults');
  const dialog = page.getByRole('dialog');
  assert.deepEqual(await dialog.locator('.picks [aria-pressed=true]').allInnerTexts(), ['n2']);
  const kinds = await dialog.locator('[data-kind]').evaluateAll((all) => all.map((one) => one.dataset.kind));
  assert.ok(kinds.length >= 20, kinds.join());
  for (const kind of kinds) {
    await dialog.locator(`[data-kind="${kind}"]`).click();
    assert.match(await dialog.getByRole('heading', { level: 3 }).innerText(), /\S/);
  }
  await dialog.locator('[data-kind="loss"]').click();
  await dialog.getByRole('button', { name: 'n4', exact: true }).click();
  await dialog.getByRole('textbox', { name: 'Duration' }).fill('2s');
  await dialog.getByRole('textbox', { name: 'Duration' }).press('Tab');
  await shot(page, 'fault-list');
  await dialog.getByRole('button', { name: 'Inject now' }).click();
  await expandTimeline(page);
  const label = await page.getByRole('button', { name: /^Fault: Message loss.*n2.*n4/ }).getAttribute('aria-label');
  const [from, to] = label.match(/from ([\d.]+) s to ([\d.]+) s/).slice(1).map(Number);
  assert.ok(Math.abs(to - from - 2) < 0.02, label);
  errors.none();
});

test('a shared run opens at the same moment with the same hash, in another browser and on the command line', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader');
  // Two faults by hand, in the midst of the traffic.
  await choose(page, 'n2', 'Crash');
  await reach(page, 2.2);
  await choose(page, 'n4', 'Pause');
  await pause(page);
  const moment = await now(page);
  const first = await shared(page);
  assert.match(first.hash ?? '', /^[0-9a-f]{32}$/);
  assert.match(first.link, /#s=1\.[\w-]+\.[0-9a-f]{8}$/);

  const other = await site.open(first.link.slice(first.link.indexOf('#')));
  await other.page.waitForFunction((there) =>
    Number(document.querySelector('[aria-label="Timeline"]')?.getAttribute('aria-valuenow')) >= there - 0.001, moment);
  await pause(other.page);
  assert.equal((await shared(other.page)).link.length > 0, true);
  assert.equal(await now(other.page), moment);
  assert.equal((await shared(other.page)).hash, first.hash);

  await toEnd(other.page);
  const { hash } = await shared(other.page);
  const native = JSON.parse((await run(CLI, ['run', first.link, '--json'])).stdout);
  assert.equal(hash, native.trace_hash);
  errors.none();
  other.errors.none();
});

slowTest('the address follows what is shared, and Back leads back', async () => {
  const { page, errors } = await site.open();
  await pause(page);
  const { link } = await shared(page);
  await page.goto('about:blank');
  await page.goto(link);
  await page.getByRole('heading', { level: 1, name: 'Leader election' }).waitFor();
  errors.none();
});

slowTest('each way in which a link can be bad is told apart', async () => {
  const { page } = await site.open();
  await pause(page);
  const { link } = await shared(page);
  const fragment = link.slice(link.indexOf('#'));
  const [, payload, check] = fragment.match(/^#s=1\.([\w-]+)\.([0-9a-f]{8})$/);
  const cases = [
    [fragment.slice(0, -20), /cut short/],
    [`#s=1.${payload.slice(0, 30)}${payload[30] === 'A' ? 'B' : 'A'}${payload.slice(31)}.${check}`, /link is damaged/],
    [`#s=9.${payload}.${check}`, /newer version of netsplit/],
    [`#s=1.${'A'.repeat(2 ** 20 + 1)}.00000000`, /too long/],
    ['?scenario=no-such-thing', /Scenario not found/],
  ];
  for (const [where, says] of cases) {
    const { page: visitor, errors } = await site.open(where);
    const dialog = visitor.getByRole('alertdialog');
    await dialog.waitFor();
    assert.match(await dialog.innerText(), says);
    // What is seen behind it is named; a name of the gallery that is wrong has no rest to be pasted.
    assert.match(await dialog.innerText(), /Showing instead: Leader election \(Raft, 5 nodes, 3 clients\)\./);
    assert.equal(await dialog.getByRole('textbox').count(), where.startsWith('#') ? 1 : 0);
    await dialog.getByRole('button', { name: 'Continue with this run' }).click();
    await visitor.getByRole('heading', { level: 1, name: 'Leader election' }).waitFor();
    await dialog.waitFor({ state: 'detached' });
    // It is played, and the address no longer asks for what could not be opened.
    await visitor.getByRole('contentinfo').getByRole('button', { name: 'Pause' }).waitFor();
    assert.equal(new URL(visitor.url()).search + new URL(visitor.url()).hash, '');
    errors.none();
    await visitor.close();
  }
  // A whole link can be pasted in its place.
  const { page: visitor } = await site.open(fragment.slice(0, -9));
  await visitor.getByRole('alertdialog').getByRole('textbox').fill(link);
  await visitor.getByRole('alertdialog').getByRole('button', { name: 'Open', exact: true }).click();
  await visitor.getByRole('alertdialog').waitFor({ state: 'detached' });
});

test('a scenario that cannot run names each fault with its path', async () => {
  const { page } = await site.open();
  const document = { version: 1, system: { pattern: 'leader_election', algorithm: 'raft', nodes: 999 }, surprise: true };
  const refused = await page.evaluate(async ({ document, api }) => {
    const { default: start, Lab } = await import(api);
    await start();
    try {
      return String(new Lab(document));
    } catch (error) {
      return error.message;
    }
  }, { document, api: `${site.server.url}api/netsplit-wasm.js` });
  assert.match(refused, /system\.nodes/);
  assert.match(refused, /surprise/);
});

// How long their pictures take is for `cargo xtask frames` to say.
slowTest('200 nodes with 2,000 messages in flight play', async () => {
  const { page, errors } = await site.open(await scenarioLink({
    version: 1,
    title: 'A crowd',
    seed: 1,
    duration: '60s',
    system: { pattern: 'load_balancing', algorithm: 'two_choices', nodes: 190, params: { service: { kind: 'exponential', mean: '5ms' } } },
    workload: { clients: 9, mode: 'open', rate: 6000 },
    network: { latency: { kind: 'uniform', min: '80ms', max: '120ms' } },
    view: { speed: 0.05 },
  }));
  await reach(page, 0.8);
  await page.waitForTimeout(500);
  const flying = Number(await page.locator('[data-messages]').getAttribute('data-messages'));
  assert.ok(flying >= 1900, `${flying} messages`);
  await shot(page, 'crowd');
  errors.none();
});

slowTest('10,000 backends: every one is reached by the arrows, and the picture goes on', async () => {
  const { page, errors } = await site.open(await scenarioLink({
    version: 1,
    title: 'Ten thousand',
    seed: 1,
    duration: '60s',
    system: { pattern: 'load_balancing', algorithm: 'round_robin', nodes: 10000 },
    workload: { clients: 20, mode: 'open', rate: 20000 },
    view: { speed: 0.05 },
  }));
  await reach(page, 0.3);
  // Not every node has a button, but the arrows lead to each.
  assert.ok(await page.locator('.nodes button').count() < 300);
  await page.locator('.nodes [tabindex="0"]').focus();
  const names = [];
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowDown', 'ArrowDown']) {
    const before = await page.evaluate(() => document.activeElement.dataset.name);
    await page.keyboard.press(key);
    await page.waitForFunction((name) => (document.activeElement.dataset.name ?? name) !== name, before, { timeout: 3000 });
    names.push(await page.evaluate(() => document.activeElement.dataset.name));
  }
  assert.equal(new Set(names).size, names.length, names.join());
  const numbers = names.slice(-3).map((name) => Number(name.replace('b', '')));
  assert.ok(numbers.every((number) => number > 256), names.join());
  assert.equal(await page.locator('.nodes [tabindex="0"]').count(), 1);
  // Enter opens its menu, and a second Enter inspects it.
  await page.keyboard.press('Enter');
  await page.locator('.menu:focus').waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.ins').getByText(names.at(-1)).first().waitFor();
  // Back to the clients at the other end.
  for (let at = 0; at < 8; at += 1) {
    const before = await page.evaluate(() => document.activeElement.dataset.name);
    if (/^c\d+$/.test(before)) break;
    await page.keyboard.press('ArrowLeft');
    await page.waitForFunction((name) => (document.activeElement.dataset.name ?? name) !== name, before);
  }
  await page.waitForFunction(() => /^c\d+$/.test(document.activeElement.dataset.name ?? ''));
  errors.none();
});

/** A scenario as a link's fragment, made by the command line. */
async function scenarioLink(document) {
  const child = run(CLI, ['link', 'encode', '-']);
  child.child.stdin.end(JSON.stringify(document));
  const { stdout } = await child;
  return stdout.trim().replace(/^[^#]*/, '');
}
