// Scorecards in the app and in another page, and the words of two compared runs.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { axe } from './axe.mjs';
import { block, moves, serveHostPage } from './figures.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { drawn, ready, shot, suite, workersEnded } from './support.mjs';

const site = suite();

const SMALL = `title: <img src=x> & co
base: {system: {nodes: 3}, duration: 8s, workload: {rate: 20, timeout: 500ms}}
rows: [raft, {name: <b>Bully</b>, system: bully}]
columns:
  - Healthy
  - {name: Crash, faults: [{at: 4s, kind: crash, node: leader}]}
seeds: 1`;
const CRASH = { system: { algorithm: 'raft', nodes: 3 }, duration: '10s', faults: [{ at: '4s', kind: 'crash', node: 'leader' }] };

const cells = (page) => page.locator('netsplit-scorecard td > button');
const filled = (page, count) => cells(page).nth(count - 1).waitFor({ state: 'attached', timeout: 60_000 });
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const openFile = (page, text) =>
  page.evaluate((contents) => dispatchEvent(new CustomEvent('netsplit-file', { detail: ['table.yaml', contents], cancelable: true })), text);

test('a built-in scorecard needs no worker, a cell plays its run, and an edit is measured and saved', async () => {
  const { page, errors } = await site.open('#scorecard/replication');
  await filled(page, 30);
  assert.equal(page.workers().length, 0);
  await cells(page).nth(3).click();
  await page.locator('.player .number').waitFor();
  await page.locator('.why p').first().waitFor();

  await press(page, 'Change this table');
  await page.getByLabel('Add a row…').selectOption({ label: 'Bully' });
  await filled(page, 35);
  await page.reload();
  await page.getByRole('rowheader', { name: 'Bully' }).waitFor();
  await page.getByRole('link', { name: 'Saved in Your work' }).click();
  await page.getByRole('link', { name: /Replication: which one/ }).waitFor();
  errors.none();
});

slowTest("What happened has the cell's number, and Back returns to the table", async () => {
  const { page, errors } = await site.open('#scorecard/replication');
  const cell = cells(page).nth(3);
  const [lost] = /\d+(?= writes lost)/.exec(await cell.textContent());
  await cell.click();
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  await page.getByRole('link', { name: 'What happened' }).click();
  await page.locator('.drawer').getByText(new RegExp(`${lost} acknowledged writes`)).first().waitFor({ timeout: 60_000 });
  await page.goBack();
  await filled(page, 30);
  await page.locator('.player').waitFor();
  errors.none();
});

slowTest('a file opens, its text stays text, a mistake changes nothing, and it is shared and exported', async () => {
  const { page, errors } = await site.open('');
  await openFile(page, SMALL);
  await filled(page, 4);
  await page.getByRole('rowheader', { name: '<b>Bully</b>' }).waitFor();
  assert.equal(await page.locator('.score-page img').count(), 0);

  await press(page, 'Change this table');
  await page.getByLabel('Runs per cell').fill('99');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('25').waitFor();
  // In a field, this must not leave the page.
  await page.keyboard.press('Escape');
  assert.equal(await cells(page).count(), 4);
  await press(page, 'Remove “Healthy”');
  await cells(page).nth(2).waitFor({ state: 'detached' });
  await press(page, 'Undo');
  await filled(page, 4);

  await press(page, 'Share');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'CSV')]);
  assert.equal(readFileSync(await download.path(), 'utf8').trim().split('\n').length, 5);
  const [link, texts] = [await page.getByLabel('Link', { exact: true }).inputValue(), await cells(page).allTextContents()];
  const other = await site.page();
  await other.page.goto(link);
  await filled(other.page, 4);
  assert.deepEqual(await cells(other.page).allTextContents(), texts);
  errors.none();
});

slowTest('a double click removes one column, and an open form stays with its row', async () => {
  const { page, errors } = await site.open('#scorecard/replication');
  await filled(page, 30);
  await press(page, 'Change this table');
  const [rows, columns] = [0, 1].map((index) => page.locator('.score-editor ul').nth(index).locator('> li'));
  await rows.nth(1).locator('.score-entry').click();
  const form = page.locator('.score-editor').getByLabel('Name', { exact: true });
  const name = await form.inputValue();
  await rows.first().getByRole('button', { name: /^Remove/ }).click();
  await rows.nth(5).waitFor({ state: 'detached' });
  assert.equal(await form.inputValue(), name);
  await shot(page, 'scorecard-form');
  await press(page, 'Undo');
  await rows.nth(5).waitFor();
  assert.equal(await form.inputValue(), name);

  // Only now, because the first edit moves the lists down.
  await columns.nth(1).getByRole('button', { name: /^Remove/ }).dblclick({ delay: 100 });
  await drawn(page);
  assert.equal(await columns.count(), 4);
  errors.none();
});

slowTest('a comment survives arriving cells, a change in the form, and a rename in Your work', async () => {
  const { page, errors } = await site.open('#scorecard/replication');
  await filled(page, 30);
  await press(page, 'Change this table');
  await page.locator('.score-text summary').click();
  const text = page.getByRole('textbox', { name: 'Edit as text' });
  await text.fill(`# For week 3\n${await text.inputValue()}`);
  await page.locator('.score-text button').click();
  await page.getByLabel('Title', { exact: true }).fill('Mine');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Mine' }).waitFor();
  assert.match(await text.inputValue(), /^# For week 3\n/);

  await page.getByLabel('Add a row…').selectOption({ label: 'Bully' });
  await page.getByRole('rowheader', { name: 'Bully' }).waitFor();
  await text.fill(`${await text.inputValue()}# Ask Ann\n`);
  await filled(page, 35);
  await page.locator('.score-text button').click();
  await shot(page, 'scorecard-comment');

  await page.getByRole('link', { name: 'Saved in Your work' }).click();
  await press(page, 'Rename');
  await page.getByRole('textbox').fill('Ours');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: /^Ours/ }).click();
  await press(page, 'Change this table');
  assert.match(await page.locator('.score-text textarea').inputValue(), /^# For week 3\n.*title: Ours\n.*# Ask Ann\n$/s);
  errors.none();
});

slowTest('measuring can be canceled and continued', async () => {
  const { page, errors } = await site.open('');
  await openFile(page, SMALL.replace('8s', '600s').replace('seeds: 1', 'seeds: 9'));
  await press(page, 'Cancel');
  await workersEnded(page);
  assert.ok(await cells(page).count() < 4);
  await press(page, 'Continue');
  await filled(page, 1);
  errors.none();
});

slowTest('the workbench adds its run as a row and its faults as a column', async () => {
  const { page, errors } = await site.open(linkTo(CRASH));
  const add = async (name) => {
    await page.locator('.run-bar [aria-haspopup]').first().click();
    await page.getByRole('menuitem', { name }).click();
  };
  await add('Add to a scorecard as a row');
  await filled(page, 36);
  await page.goBack();
  await add('Add the faults as a column');
  await filled(page, 42);
  errors.none();
});

slowTest('a phone shows one fault at a time', async () => {
  const { page, errors } = await site.open('#scorecard/leader_election', { viewport: { width: 360, height: 740 } });
  await press(page, 'The leader is cut off');
  await page.getByRole('row', { name: /^Bully/ }).getByText('Two leaders').waitFor();
  assert.equal(await cells(page).filter({ visible: true }).count(), 5);
  assert.ok(await page.locator('.pages').evaluate((node) => node.scrollWidth <= node.clientWidth));
  errors.none();
});

slowTest('in another page, a built-in block needs no engine, and any other is measured there', async (t) => {
  const { page, context, errors } = await site.page({ first: true, fluent: true });
  const programs = [];
  context.on('request', (request) => request.url().includes('.wasm') && programs.push(request.url()));
  await page.goto(await serveHostPage(t, site.server.url, block('scorecard: sharding')));
  await filled(page, 25);
  assert.deepEqual(programs, []);

  await page.goto(await serveHostPage(t, site.server.url, block(SMALL) + block('rows: [rfat]\ncolumns: [a]')));
  await filled(page, 4);
  await page.getByText(/Line 1: .*did you mean "raft"/).waitFor();
  await cells(page).nth(1).click();
  await moves(page.locator('netsplit-scorecard netsplit-figure'));
  await page.locator('.why p').first().waitFor();
  await page.goto(await page.getByRole('link', { name: 'Compare with the next row' }).getAttribute('href'));
  await ready(page);
  await page.getByLabel('Algorithm for run B').waitFor();
  errors.none();
});

slowTest("each compared run has its caption and its harm, and run A's next algorithm keeps the servers", async () => {
  const six = { ...CRASH, system: { algorithm: 'raft', nodes: 6 }, compare: { algorithm: 'bully' }, view: { compare: true } };
  const { page, errors } = await site.open(linkTo(six));
  const showsBoth = async () => {
    for (const half of await page.locator('.half').all()) {
      await half.locator('.live-lines').waitFor();
      await half.locator('.run-harm').waitFor({ timeout: 60_000 });
      assert.equal(await half.locator('.nodes [data-name^=n]').count(), 6);
    }
  };
  await page.getByLabel('Algorithm for run B').selectOption('chain');
  await showsBoth();
  await page.getByLabel('Algorithm for run A').selectOption('ring');
  await page.getByText('Undo').first().waitFor();
  await showsBoth();
  errors.none();
});
