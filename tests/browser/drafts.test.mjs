// Typed text stays saved when the user pastes over it, clears it or goes on without applying it.

import assert from 'node:assert/strict';
import { button, EDITORS, field } from './editors.mjs';
import { slowTest } from './slow.mjs';
import { drawn, ready, suite } from './support.mjs';
import { menuItem, runMenu, siteMenu } from './workbench.mjs';

const site = suite();
const MANIFESTS = EDITORS['Kubernetes manifests'];
const MINE = 'UPDATE t SET value = 777 WHERE id = 1';

const address = (page) => new URL(page.url()).hash;
const manifest = (name) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - image: app:1
          name: app
`;

async function submit(page, name, action) {
  await button(page, 'kubectl').click();
  await menuItem(page, 'Paste YAML').click();
  await field(page, 'YAML manifest').fill(manifest(name));
  await button(page, action).click();
  await page.locator('.manifest').waitFor({ state: 'detached' });
  await drawn(page);
}

async function run(page, sql) {
  await field(page, 'Session A').fill(sql);
  await field(page, 'Session A').press('Enter');
  await page.locator('li', { hasText: `issued “${sql}”` }).last().waitFor({ state: 'attached' });
}

/** Opens a saved item in another tab. */
async function reopen(page, hash) {
  const tab = await page.context().newPage();
  await tab.goto(page.url().split('#')[0] + hash);
  await ready(tab);
  return tab;
}

/** Returns the statements in the script editor, and dismisses it. */
async function draft(page) {
  await button(page, 'Edit script').click();
  await field(page, 'Setup').waitFor();
  const texts = await page.locator('.script-editor li textarea').evaluateAll((all) => all.map((it) => it.value));
  await page.keyboard.press('Escape');
  return texts;
}

slowTest('a manifest that is pasted over an unapplied one is a new item', async () => {
  const { page, errors } = await site.open(MANIFESTS.address);
  await MANIFESTS.write(page, manifest('alpha'));
  const alpha = address(page);
  await submit(page, 'beta', 'Start a new cluster');
  assert.notEqual(address(page), alpha);
  await runMenu(page, 'Undo');
  await page.waitForURL((url) => url.hash === alpha);
  assert.equal(await MANIFESTS.read(page), manifest('alpha'));
  await siteMenu(page, 'Your work');
  await page.locator('.work').waitFor();
  assert.equal(await page.locator('.work-link').count(), 2);
  errors.none();
});

slowTest('a new cluster leaves the last applied manifest in the old item', async () => {
  const { page, errors } = await site.open(MANIFESTS.address);
  await submit(page, 'beta', 'Start a new cluster');
  await submit(page, 'gamma', 'Apply to this cluster');
  const old = address(page);
  await submit(page, 'delta', 'Start a new cluster');
  assert.notEqual(address(page), old);
  await runMenu(page, 'Undo');
  await page.waitForURL((url) => url.hash === old);
  assert.equal(await MANIFESTS.read(page), manifest('gamma'));
  errors.none();
});

slowTest('a paste over saved text in a script dialog is a new item', async () => {
  const { page, errors } = await site.open(EDITORS['SQL scripts'].address);
  await run(page, 'BEGIN');
  for (const [dialog, name] of [['Edit script', 'Statement 1'], ['Paste script', 'Script']]) {
    await button(page, dialog).click();
    await field(page, name).fill(MINE);
    const old = address(page);
    await field(page, name).fill('SELECT * FROM t');
    await page.waitForURL((url) => url.hash !== old);
    assert.equal(await field(page, name).inputValue(), 'SELECT * FROM t');
    await page.keyboard.press('Escape');
    const tab = await reopen(page, old);
    await button(tab, dialog).click();
    assert.equal(await field(tab, name).inputValue(), MINE);
    await tab.close();
  }
  errors.none();
});

slowTest('clearing a saved script starts a new item', async () => {
  const { page, errors } = await site.open('?scenario=isolation-two-sessions&story=0');
  await run(page, 'ROLLBACK');
  const [old, statements] = [address(page), await draft(page)];
  await button(page, 'Clear script').click();
  await page.getByText('The previous one is still in Your work.').waitFor();
  await run(page, 'BEGIN');
  assert.notEqual(address(page), old);
  assert.deepEqual(await draft(await reopen(page, old)), statements);
  await page.bringToFront();
  await runMenu(page, 'Undo');
  await runMenu(page, 'Undo');
  await page.waitForURL((url) => url.hash === old);
  assert.deepEqual(await draft(page), statements);
  errors.none();
});

slowTest('the draft in the script editor outlives further statements, undo and a reload', async () => {
  const { page, errors } = await site.open(EDITORS['SQL scripts'].address);
  await run(page, 'BEGIN');
  await button(page, 'Edit script').click();
  await field(page, 'Statement 1').fill(MINE);
  await page.keyboard.press('Escape');
  await run(page, 'COMMIT');
  assert.deepEqual(await draft(page), [MINE, 'COMMIT']);
  await button(page, 'Paste script').click();
  await button(page, 'Cancel').click();
  await page.reload();
  assert.deepEqual(await draft(page), [MINE, 'COMMIT']);
  await runMenu(page, 'Undo');
  assert.deepEqual(await draft(page), [MINE]);
  await page.reload();
  assert.deepEqual(await draft(page), [MINE]);
  await button(page, 'Edit script').click();
  await button(page, 'Cancel').click();
  assert.deepEqual(await draft(page), ['BEGIN']);
  errors.none();
});
