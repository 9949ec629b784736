// Changing settings from the chips, the drawer and the title's menu, and what happens to invalid values.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';
import { choose, expandTimeline, menuItem, openSettings, runMenu, switchSystem } from './workbench.mjs';

const site = suite();
const RAFT = '?scenario=minority-leader&autoplay=0';

const said = (page) => page.locator('#said').textContent();
/** The sentence under a field's row, as it is drawn. */
const under = (field, row) => field.evaluate((input, row) => {
  const words = getComputedStyle(input.closest(row), '::after').content;
  return words === 'none' ? '' : JSON.parse(words);
}, row);
const focused = (field) => field.evaluate((input) => input === document.activeElement);

slowTest('a setting out of bounds gives way to what was there, and its bounds are said', async () => {
  const { page, errors } = await site.open(RAFT);
  await openSettings(page);
  const nodes = page.getByRole('textbox', { name: 'Nodes, value' });
  await nodes.fill('99999');
  await nodes.press('Enter');
  const words = '“99999” is not valid. Expected: 1 to 100.';
  assert.equal(await nodes.inputValue(), '5');
  assert.equal(await under(nodes, '.setting-row'), words);
  assert.equal(await said(page), words);
  assert.equal(await page.locator('#said').getAttribute('aria-live'), 'polite');
  assert.ok(await focused(nodes));
  assert.deepEqual((await axe(page)).map((found) => found.id), []);
  // What fits takes the words away.
  await nodes.fill('7');
  await nodes.press('Enter');
  await page.locator('.nodes button[data-name=n7]').waitFor({ state: 'attached' });
  assert.equal(await under(nodes, '.setting-row'), '');
  assert.equal(await said(page), '');
  const heartbeat = page.getByRole('textbox', { name: /^Heartbeat interval, value/ });
  await heartbeat.fill('soon');
  await heartbeat.press('Enter');
  assert.match(await said(page), /^“soon” is not valid\. Expected: \S+ \S+ to \S+ \S+\.$/);
  errors.none();
});

slowTest('so do the amounts of a new fault, of an existing one and of the run beside', async () => {
  const { page, errors } = await site.open(RAFT);
  await choose(page, 'n3', 'More faults', 'All faults');
  await page.locator('[data-kind=slow]').click();
  const factor = page.getByRole('dialog').getByRole('textbox', { name: /^Factor/ });
  await factor.fill('-5');
  await factor.press('Enter');
  assert.equal(await under(factor, '.setting-row'), '“-5” is not valid. Expected: 0.01 to 10,000.');
  assert.ok(await focused(factor));
  await factor.fill('4');
  await factor.press('Enter');
  assert.equal(await said(page), '');
  await page.getByRole('button', { name: 'Inject now' }).click();
  // The fault itself.
  await expandTimeline(page);
  await page.getByRole('button', { name: /^Fault: Slow node n3/ }).press('Enter');
  const panel = page.getByRole('tabpanel', { name: 'Inspector' });
  assert.equal(await panel.getByRole('textbox', { name: 'Factor' }).inputValue(), '4');
  const lasts = panel.getByRole('textbox', { name: 'Duration' });
  await lasts.fill('a while');
  await lasts.press('Tab');
  assert.equal(await under(lasts, '.kv'), '“a while” is not valid. Expected: a duration such as 500ms or 2s.');
  // How many nodes the other run has.
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('combobox', { name: 'Setting to compare' }).selectOption('nodes');
  const nodes = page.getByRole('textbox', { name: 'Nodes for run B' });
  await page.waitForFunction(() => document.querySelectorAll('.stages canvas').length === 4);
  await nodes.fill('0');
  await nodes.press('Enter');
  assert.equal(await said(page), '“0” is not valid. Expected: 1 to 100.');
  errors.none();
});

test('what is being typed stays while the run plays, and the page is made anew around it', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader');
  const chip = page.locator('.setting-chip', { hasText: 'Minimum election timeout' });
  await chip.click();
  const timeout = page.getByRole('dialog').getByRole('textbox');
  await timeout.fill('120');
  const time = () => page.locator('[data-time]').first().getAttribute('data-time').then(Number);
  const then = await time();
  await page.waitForFunction((then) => Number(document.querySelector('[data-time]').dataset.time) > then + 1e8, then);
  assert.equal(await timeout.inputValue(), '120');
  await timeout.press('Enter');
  await chip.getByText('120 ms').waitFor();
  assert.ok(await focused(timeout), 'the menu stays open');
  await page.keyboard.press('Escape');
  await chip.and(page.locator(':focus')).waitFor();
  errors.none();
});

slowTest('after a chip changes acks, Compare shows the new value beside the previous one', async () => {
  const { page, errors } = await site.open(RAFT);
  await switchSystem(page, 'kafka');
  const chip = page.locator('[data-setting=acks]');
  const setAcks = async (value) => {
    await chip.click();
    await page.getByRole('menuitemradio', { name: value, exact: true }).click();
    await page.getByRole('button', { name: `Acknowledgments (acks) ${value}`, exact: true }).waitFor();
  };
  await setAcks('0');
  await setAcks('1');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  assert.match(await page.locator('.sh').first().innerText(), /Acknowledgments \(acks\): (acks=)?1/);
  const other = page.getByRole('combobox', { name: 'Acknowledgments (acks) for run B' });
  assert.match(await other.locator('option:checked').textContent(), /^(acks=)?0$/);
  // A chip's menu compares its own setting.
  await page.locator('.setting-chip', { hasText: 'min.insync.replicas' }).click();
  await menuItem(page, 'Compare with another value').click();
  await page.getByRole('textbox', { name: /^Minimum in-sync replicas.* for run B/ }).waitFor();
  errors.none();
});

slowTest('"Find a setting" searches every tab, including collapsed groups', async () => {
  const { page, errors } = await site.open(RAFT);
  await openSettings(page);
  const [search, panel] = [page.getByRole('searchbox', { name: 'Find a setting' }), page.getByRole('tabpanel')];
  await search.pressSequentially('timeout');
  await panel.getByRole('heading').nth(2).waitFor({ state: 'detached' });
  assert.deepEqual(await panel.getByRole('heading').allTextContents(), ['System', 'Workload']);
  await search.fill('PREVOTE');
  await panel.getByRole('switch', { name: 'PreVote' }).click();
  await page.getByRole('button', { name: 'PreVote on' }).waitFor();
  assert.equal(await search.inputValue(), 'PREVOTE');
  await search.fill('no such thing');
  await panel.getByText('No setting has that name.').waitFor();
  await openSettings(page, 'Seed');
  assert.equal(await search.inputValue(), '');
  await panel.getByRole('textbox', { name: 'Seed' }).waitFor();
  errors.none();
});

test('Rename changes only the title', async () => {
  const { page, errors } = await site.open(RAFT);
  const state = () => page.locator('[data-hash]').evaluate(({ dataset }) => [dataset.time, dataset.hash]);
  await page.locator('[data-time="4000000000"]').waitFor();
  const before = await state();
  await runMenu(page, 'Rename');
  await page.locator('.menu input:focus').fill('<b>My</b> run');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: '<b>My</b> run' }).waitFor();
  await page.locator(`[data-time="${before[0]}"]`).waitFor();
  assert.deepEqual(await state(), before);
  assert.equal(await page.locator('.menu').count(), 0);
  errors.none();
});

slowTest('"Reset settings and faults" restores the defaults, and can be undone', async () => {
  const { page, errors } = await site.open(RAFT);
  await page.getByRole('button', { name: 'PreVote off' }).click();
  await page.getByRole('menuitemradio', { name: 'on', exact: true }).click();
  await page.getByRole('button', { name: 'PreVote on' }).waitFor();
  const faults = page.locator('.strip .fblock');
  assert.equal(await faults.count(), 1);
  await runMenu(page, 'Reset settings and faults');
  await page.getByRole('button', { name: 'PreVote off' }).waitFor();
  assert.equal(await faults.count(), 0);
  await page.locator('.toast', { hasText: 'default settings' }).getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: 'PreVote on' }).waitFor();
  assert.equal(await faults.count(), 1);
  errors.none();
});

slowTest('Compare starts with a key setting, and says if no other algorithm fits the run', async () => {
  const { page, errors } = await site.open('?scenario=docker-introduction&autoplay=0');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  const differs = page.getByRole('combobox', { name: 'Setting to compare' });
  await differs.selectOption('algorithm');
  await page.locator('.toast', { hasText: 'No other algorithm' }).waitFor();
  assert.equal(await differs.locator(':checked').innerText(), 'Restart policy');
  errors.none();
});
