// Typing SQL into two sessions, editing the script, and searching its interleavings.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { clickNode, drawn, suite } from './support.mjs';

const site = suite();

test('typed statements block, survive a reload, and are searched and replayed at another level', async () => {
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'isolation' })}`);
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const input = (session) => page.getByRole('textbox', { name: `Session ${session}` });
  const shows = (text) => page.locator('.script').getByText(text).first().waitFor();
  const run = async (session, sql, result) => {
    await input(session).fill(sql);
    await input(session).press('Enter');
    await shows(result);
  };

  await run('A', 'SELECT * FROM users', 'There is no table “users”');
  assert.equal(await input('A').inputValue(), 'SELECT * FROM users');
  await run('A', 'BEGIN; -- A\nSELECT * FROM t;\nUPDATE t SET value = 1', '2 rows updated');
  await run('B', 'BEGIN; SELECT * FROM t; UPDATE t SET value = 2; COMMIT', 'Blocked, 1 queued');
  // A reload returns to the time of the last frame.
  await drawn(page);
  await page.reload();
  await shows('Blocked, 1 queued');
  await input('A').press('ArrowUp');
  await input('A').press('Enter');
  await page.locator('.verdict').getByText(/lost/i).first().waitFor();

  await page.locator('[data-setting=level]').click();
  await page.getByRole('menuitemradio', { name: 'Serializable' }).click();
  await shows('rolled back');
  await click('Edit script');
  await click('Remove statement 7');
  await click('Run the script');
  await shows('Error 40001');

  await click('Try to break it');
  await click('Start the search');
  await page.getByText('The search tried all 35 interleavings.').waitFor();
  await page.keyboard.press('Escape');

  const setSessions = async (count) => {
    await page.locator('[data-setting=sessions]').click();
    await page.getByRole('textbox', { name: 'Sessions, value' }).fill(count);
    await page.keyboard.press('Enter');
    await input('C').waitFor({ state: count === '3' ? 'visible' : 'detached' });
    await page.keyboard.press('Escape');
  };
  await run('A', `${'SELECT * FROM t;'.repeat(30)} SELECT count(*) FROM t`, 'returns 2');
  const later = page.getByRole('button', { name: 'Show later statements' });
  await page.getByRole('button', { name: 'Show earlier statements' }).press('Enter');
  await later.waitFor();
  await page.locator('[aria-label="Show earlier statements"]:focus').waitFor();
  await run('A', 'COMMIT', 'no open transaction');
  await later.waitFor({ state: 'detached' });

  await click('Clear script');
  await setSessions('3');
  await run('C', 'DELETE FROM t', '2 rows deleted');
  await setSessions('2');

  // A fault at the end of the run extends it.
  await run('A', 'BEGIN; UPDATE t SET value = 1', '2 rows updated');
  await run('B', 'DELETE FROM t', 'Blocked');
  await clickNode(page.getByRole('button', { name: /^s1,/ }));
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await shows('2 rows deleted');
  await run('A', 'COMMIT', 'Session A has crashed');
  errors.none();
});

slowTest('a pasted script replaces the current one, or stays in its field with the reason', async () => {
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'isolation' })}`);
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const input = (name) => page.getByRole('textbox', { name, exact: true });
  const shows = (text) => page.locator('.script').getByText(text).first().waitFor();
  const script = `CREATE TABLE pots (id int PRIMARY KEY, tea text) ENGINE=InnoDB;
    INSERT INTO pots VALUES (1, '<b>green</b>');
    BEGIN; SELECT tea FROM pots FOR UPDATE; -- T1
    DELETE FROM pots; -- T3`;

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((text) => navigator.clipboard.writeText(text), script);
  await input('Session B').press('ControlOrMeta+V');
  await input('Session C').waitFor();
  await shows('written for MySQL');
  await shows('<b>green</b>');
  await shows('Blocked');
  assert.equal(await input('Session B').inputValue(), '');
  await page.locator('.toast').getByRole('button', { name: 'Undo' }).click();
  await input('Session C').waitFor({ state: 'detached' });

  await click('Paste script');
  const misspelled = script.replace('DELETE FROM pots', 'DELETE FROM pot');
  await input('Script').fill(misspelled);
  await click('Run the script');
  await page.getByRole('alert').getByText('There is no table “pot”').waitFor();
  assert.equal(await input('Script').inputValue(), misspelled);
  await input('Script').fill(script);
  await input('Script').press('ControlOrMeta+Enter');
  await shows('Blocked');

  await click('Clear script');
  await shows('SELECT * FROM pots');
  await page.evaluate(() => navigator.clipboard.writeText('SELECT * FROM pots;\n'.repeat(250_000)));
  await input('Session A').press('ControlOrMeta+V');
  await shows('larger than the limit');
  errors.none();
});

slowTest('a double click removes one statement', async () => {
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'isolation' })}`);
  const input = page.getByRole('textbox', { name: 'Session A' });
  // A shorter list would move as it shrinks.
  await input.fill('SELECT * FROM t; '.repeat(30));
  await input.press('Enter');
  await page.getByRole('button', { name: 'Edit script' }).click();
  await page.getByRole('button', { name: 'Remove statement 30' }).waitFor();
  await page.getByRole('button', { name: 'Remove statement 2', exact: true }).dblclick({ delay: 100 });
  await drawn(page);
  assert.equal(await page.locator('.script-editor .script-remove').count(), 29);
  errors.none();
});
