// Saved work: that nothing replaces it, the Your work page, backups, and what earlier versions stored.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { button, EDITORS, field, SHOP } from './editors.mjs';
import { problemOf, problemsOf, solve } from './practice.mjs';
import { slowTest } from './slow.mjs';
import { drawn, fileChooser, listen, ready, shot, SOAK, suite } from './support.mjs';
import { menuItem, nodeMenu, runMenu, siteMenu, switchSystem } from './workbench.mjs';

const site = suite();
const MARKUP = '<img src=x> & co';
/** The storage of version 1, after its user had edited one of everything. */
const VERSION_1 = JSON.parse(readFileSync(new URL('stored-work-1.json', import.meta.url), 'utf8'));
const { Designs, Stories, Code } = EDITORS;

const link = (page, name) => page.getByRole('link', { name, exact: true });
const part = (page, name) => page.locator(`[data-part=${name}]`);
const rows = (page, heading) => page.locator('.work section').filter({ has: page.getByRole('heading', { name: heading }) }).locator('li');
const titles = (page) => page.locator('.work-link b').allTextContents();
const stored = (page) => page.evaluate(() => ({ ...localStorage }));

/** Waits until the page has handled a navigation, including its downloads. */
async function settled(page) {
  await ready(page);
  do await drawn(page); while (await page.locator('[aria-busy=true]').count());
}

/** Loads an address anew, as after closing the tab. */
async function visit(page, address) {
  await page.goto('about:blank');
  await page.goto(`${site.server.url}?autoplay=0${address}`);
  await ready(page);
}

async function showWork(page) {
  await siteMenu(page, 'Your work');
  await page.locator('.work').waitFor();
}

async function openRow(page, row) {
  await row.getByRole('link').click();
  await page.locator('.work').waitFor({ state: 'detached' });
  await settled(page);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path());
}

async function importFile(page, buffer, message) {
  const chooser = await fileChooser(page, () => button(page, 'Import').click());
  await chooser.setFiles({ name: 'work.json', mimeType: 'application/json', buffer });
  await page.getByText(message).first().waitFor();
}

/** Opens the Your work page in a profile with this storage. */
async function withStorage(local, session = {}) {
  const opened = await site.open('', { first: true });
  await opened.page.evaluate(([local, session]) => {
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
  }, [local, session]);
  await visit(opened.page, '#work');
  return opened;
}

test('a design survives a link and an empty canvas, and can be renamed, duplicated and restored', async () => {
  const { page, errors } = await site.open('#build');
  await button(page, 'Add Users').click();
  await link(page, 'Saved').waitFor();
  const address = new URL(page.url()).hash;
  await visit(page, SHOP);
  await link(page, 'Build').click();
  await part(page, 'shop').waitFor({ state: 'detached' });
  assert.equal(new URL(page.url()).hash, address);
  // Undo does not bring the other design here.
  await page.keyboard.press('ControlOrMeta+z');
  await runMenu(page, 'New design');
  await page.locator('.work-recent').getByRole('link', { name: /^Untitled design Users Changed / }).click();
  await link(page, 'Saved').click();

  await button(page, 'Rename').click();
  await page.getByRole('textbox').fill(MARKUP);
  await page.keyboard.press('Enter');
  await button(page, 'Duplicate').click();
  await button(page, 'Delete').nth(1).click();
  await page.getByText(`“${MARKUP}” was deleted.`).waitFor();
  await button(page, 'Undo').click();
  await button(page, 'Delete').nth(1).waitFor();
  assert.deepEqual(await titles(page), [`${MARKUP} (copy)`, MARKUP]);
  await page.keyboard.press('Escape');
  await page.getByRole('heading', { name: MARKUP }).waitFor();
  errors.none();
});

/** Edits and navigates at random in two tabs, and then looks for the last version of everything. */
async function wander(seed, stepCount, kinds) {
  const pick = (choices) => {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((seed / 2 ** 32) * choices.length)];
  };
  const { page: first, context, errors } = await site.page();
  const tabs = [{ page: first }, { page: await context.newPage() }];
  const otherErrors = listen(tabs[1].page);
  /** The marks that no later edit has replaced. */
  const expected = new Set();
  const log = [];
  const follow = (tab, address) => tab.page.evaluate((address) => { location.hash = address; }, address).then(() => settled(tab.page));
  const start = async (tab, go) => {
    tab.kind = pick(kinds);
    await go(EDITORS[tab.kind].address);
    await EDITORS[tab.kind].start?.(tab.page);
    await steps.edit(tab);
  };
  const steps = {
    async edit({ page, kind }) {
      const mark = `mark ${log.push(kind)}`;
      const [before, isSaved] = [await EDITORS[kind].read(page), await link(page, 'Saved').count()];
      await EDITORS[kind].write(page, mark);
      await link(page, 'Saved').waitFor();
      if (isSaved) expected.delete(before);
      expected.add(mark);
    },
    loadLink: (tab) => start(tab, (address) => visit(tab.page, address)),
    followLink: (tab) => start(tab, (address) => follow(tab, address)),
    reload: ({ page }) => page.reload().then(() => settled(page)),
    async lookAndGoBack(tab) {
      await follow(tab, pick(['#build', SHOP, '#scenario=leader-crash', '#glossary']));
      await tab.page.goBack();
      await settled(tab.page);
    },
    async openSaved(tab) {
      await showWork(tab.page);
      await openRow(tab.page, pick(await rows(tab.page, tab.kind).all()));
    },
    async editInBothTabs(tab) {
      const other = tabs.find((it) => it !== tab);
      tab.kind = other.kind;
      await visit(tab.page, new URL(other.page.url()).hash);
      await steps.edit(tab);
      await other.page.bringToFront();
      await steps.edit(other);
    },
  };
  for (let index = 0; index < stepCount; index++) {
    const [tab, name] = index < 2 ? [tabs[index], 'loadLink'] : [pick(tabs), pick([...Object.keys(steps), 'edit'])];
    log.push(`tab ${tabs.indexOf(tab)} ${name}`);
    await tab.page.bringToFront();
    await steps[name](tab).catch((error) => assert.fail(`${error.message}\nafter ${log.join(', ')}`));
  }
  otherErrors.none();
  await tabs[1].page.close();
  await visit(first, '#work');
  const found = [];
  for (const kind of kinds) {
    for (const row of await rows(first, kind).all()) {
      await openRow(first, row);
      found.push(await EDITORS[kind].read(first));
      await showWork(first);
    }
  }
  assert.deepEqual(found.sort(), [...expected].sort(), `found ${found}, expected ${[...expected]}, after ${log.join(', ')}`);
  errors.none();
}

test('a few random steps in two tabs lose nothing', () => wander(7, 6, ['Designs', 'Stories']));
for (let seed = 1; seed <= (SOAK ? 40 : 4); seed++) {
  slowTest(`random steps in two tabs lose nothing, with seed ${seed}`, () => wander(seed * 7919, 24, Object.keys(EDITORS)));
}

slowTest('a version survives a tab that saves before the news of it has arrived', async () => {
  const { page, context } = await site.open(SHOP);
  await Designs.write(page, 'Base');
  const other = await context.newPage();
  await visit(other, new URL(page.url()).hash);
  await other.evaluate(() => {
    const stale = { ...localStorage };
    Storage.prototype.getItem = function (key) { return (this === localStorage ? stale : this)[key] ?? null; };
  });
  for (const [tab, mark] of [[page, 'First'], [other, 'Second']]) {
    await tab.bringToFront();
    await Designs.write(tab, mark);
  }
  await other.close();
  await showWork(page);
  assert.deepEqual(await titles(page), ['Second', 'First']);
});

slowTest('a reloaded story without questions is still the same item', async () => {
  const { page } = await site.open('?scenario=leader-crash&autoplay=0', { story: true });
  await Stories.start(page);
  await Stories.write(page, 'Before');
  await page.waitForFunction(() => history.state.endsWith('&story=1'));
  await page.reload();
  await Stories.write(page, 'After');
  await showWork(page);
  assert.deepEqual(await page.locator('.work-link span').allTextContents(), ['After']);
});

slowTest('a copy of code can become the version that its exercise opens with', async () => {
  const { page } = await site.open('?autoplay=0#code');
  await Code.write(page, 'original');
  await showWork(page);
  await button(page, 'Duplicate').click();
  await openRow(page, rows(page, 'Code').filter({ hasText: '(copy)' }));
  await Code.write(page, 'better');
  await button(page, 'Use this version').click();
  await page.waitForURL(/exercise=echo$/);
  await visit(page, '#code');
  assert.equal(await Code.read(page), 'better');
  await showWork(page);
  assert.deepEqual(await titles(page), ['Echo (copy)', 'Echo']);
});

slowTest('a link opens although the story editor saves during its download', async () => {
  const { page } = await site.open(Stories.address);
  await Stories.start(page);
  await page.route(/_code\.wasm/, (route) => setTimeout(() => route.continue(), 1500));
  await Stories.write(page, 'Mine');
  await page.evaluate(() => { location.hash = '#code'; });
  await page.locator('.cm-content').waitFor();
});

slowTest('undo, another system and another file leave saved work as it is, and the search finds it', async () => {
  const { page, errors } = await site.open(SHOP);
  await Designs.write(page, 'Zebra');
  await button(page, 'New design').click();
  await page.locator('.work-recent').waitFor();
  await runMenu(page, 'Undo');
  await link(page, 'Saved').waitFor();
  await Designs.write(page, 'Zebra shop');

  await visit(page, Stories.address);
  await Stories.start(page);
  await Stories.write(page, 'Mine');
  await button(page, 'Back to the workbench').click();
  await link(page, 'Saved in your story').waitFor();
  const before = Object.entries(await stored(page)).filter(([key]) => !key.includes('last-'));
  await switchSystem(page, 'kubernetes');
  await EDITORS['Kubernetes manifests'].write(page, 'name: first');
  const chooser = await fileChooser(page, () => siteMenu(page, 'Open file'));
  const manifest = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: second\n';
  await chooser.setFiles({ name: 'second.yaml', mimeType: 'text/yaml', buffer: Buffer.from(manifest) });
  await page.locator('.manifest').waitFor();

  await visit(page, '#work');
  const after = await stored(page);
  for (const [key, text] of before) assert.equal(after[key], text, key);
  assert.deepEqual(await page.locator('.work-link span').allTextContents(), ['users, shop', 'Mine', 'second', 'first']);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('zebra');
  await page.getByRole('option', { name: 'Zebra shop' }).click();
  await part(page, 'shop').waitFor();
  errors.none();
});

slowTest('looking creates nothing, and an embed leaves saved work alone', async () => {
  const { page, errors } = await site.page();
  for (const editor of Object.values(EDITORS)) {
    await visit(page, editor.address);
    await editor.start?.(page);
    await editor.read(page);
  }
  await visit(page, '#code');
  assert.deepEqual(Object.keys(await stored(page)), ['netsplit-last-task']);
  await Code.write(page, 'mine');
  const before = await stored(page);
  await visit(page, '&embed=1&exercise=echo');
  await button(page, 'Editor').click();
  await Code.write(page, 'in the embed');
  const after = await stored(page);
  assert.deepEqual({ ...after, ...before }, after);
  await visit(page, '#work');
  assert.equal((await titles(page)).length, 1);
  errors.none();
});

slowTest('everything that version 1 stored opens whole', async () => {
  const { page, errors } = await withStorage(VERSION_1.local, VERSION_1.session);
  await shot(page, 'work');
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  const found = [];
  for (const kind of ['Designs', 'Stories', 'Code']) {
    for (const row of await rows(page, kind).all()) {
      await openRow(page, row);
      found.push(await EDITORS[kind].read(page));
      await showWork(page);
    }
  }
  assert.deepEqual(found.sort(), ['old code', 'old code in a tab', 'old design', 'old story']);
  await visit(page, EDITORS['Kubernetes manifests'].address);
  assert.equal(await EDITORS['Kubernetes manifests'].read(page), 'old manifest');
  await visit(page, '&scenario=lesson-three-words');
  await page.getByText(/^Lesson 1, step 2 of \d/).waitFor();
  await showWork(page);
  assert.equal((await titles(page)).length, 4);
  errors.none();
});

slowTest('an export moves to another browser, and overwrites nothing there', async () => {
  const backup = await download((await withStorage(VERSION_1.local)).page, 'Export everything');
  const { page, errors } = await site.open('?autoplay=0#code', { fluent: true });
  await Code.write(page, 'already here');
  await showWork(page);
  await importFile(page, backup.subarray(0, backup.length / 2), 'incomplete or damaged');
  await page.keyboard.press('Escape');
  await importFile(page, backup, 'Imported 3 items and your course progress.');
  await importFile(page, Buffer.from(`\ufeff${backup}`.replaceAll('\n', '\r\n'), 'utf16le'), 'already has all the work');
  await openRow(page, rows(page, 'Stories'));
  assert.equal(await Stories.read(page), 'old story');
  await visit(page, '#code');
  assert.equal(await Code.read(page), 'already here');
  await link(page, 'netsplit home page').click();
  await page.getByRole('link', { name: /^Lesson 1: .* Step 2 of \d/ }).waitFor();
  errors.none();
});

slowTest('practice and a set survive a second tab, are listed, and move with a backup', async () => {
  const code = '0001-R01W-VD6Z';
  const { page, context, errors } = await site.page();
  await page.addInitScript(() => {
    if (navigator.storage) navigator.storage.persist = async () => { window.persistCount = (window.persistCount ?? 0) + 1; };
  });
  const second = await context.newPage();
  for (const tab of [second, page]) await visit(tab, `#practice/set/${code}`);
  await button(page, 'Check').waitFor();
  assert.equal(await page.evaluate(() => window.persistCount), undefined);
  await solve(page, problemsOf(code)[0]);
  assert.equal(await page.evaluate(() => window.persistCount), 1);
  await second.bringToFront();
  await second.locator('.practice-verdict[data-right=true]').waitFor();
  await button(second, 'Next').click();
  await button(second, 'Skip').click();
  await second.close();
  await page.reload();
  await page.locator('.practice-verdict[data-right=true]').waitFor();
  await visit(page, '#work');
  await rows(page, 'Practice').getByText('1 correct in a row').waitFor();
  const backup = await download(page, 'Export everything');

  const other = await site.page();
  for (const seed of [1, 2, 3]) {
    await visit(other.page, `#practice/clock-offset/${seed}`);
    await solve(other.page, problemOf('clock-offset', seed));
  }
  await visit(other.page, '#work');
  await importFile(other.page, backup, 'Imported your course progress.');
  await rows(other.page, 'Practice').getByText('Mastered').waitFor();
  await shot(other.page, 'work-practice');
  assert.deepEqual((await axe(other.page)).map(({ id }) => id), []);
  await rows(other.page, 'Problem sets').getByRole('link', { name: `${code} 1 problem answered` }).click();
  await other.page.getByText(/^Problem \d of/).waitFor();
  errors.none();
  other.errors.none();
});

slowTest('a deleted design that an import brings back is listed once', async () => {
  const { page, errors } = await site.open(SHOP);
  await Designs.write(page, 'Mine');
  await showWork(page);
  const backup = await download(page, 'Export everything');
  await button(page, 'Delete').click();
  await page.getByText('“Mine” was deleted.').waitFor();
  await importFile(page, backup, 'Imported 1 item.');
  await shot(page, 'work-imported-again');
  assert.deepEqual([await titles(page), await rows(page, 'Designs').count()], [['Mine'], 1]);
  errors.none();
});

for (const [way, goBack] of Object.entries({
  Escape: (page) => page.keyboard.press('Escape'),
  Back: (page) => page.goBack(),
  'its link': (page) => page.locator('.work-link').click(),
})) {
  slowTest(`a design that was renamed in the list keeps its undo steps, after a return by ${way}`, async () => {
    const { page, errors } = await site.open(SHOP);
    await button(page, 'Load 5 requests/s').click();
    await page.getByRole('dialog').getByLabel('users').fill('75');
    await page.keyboard.press('Enter');
    await button(page, 'Load 75 requests/s').waitFor();
    await page.keyboard.press('Escape');
    await link(page, 'Saved').click();
    await button(page, 'Rename').click();
    await page.getByRole('textbox').fill('Mine');
    await page.keyboard.press('Enter');
    await page.locator('.work-link', { hasText: 'Mine' }).waitFor();
    await goBack(page);
    await page.getByRole('heading', { name: 'Mine' }).waitFor();
    await page.keyboard.press('ControlOrMeta+z');
    await button(page, 'Load 5 requests/s').waitFor();
    assert.equal(await Designs.read(page), 'Mine');
    await shot(page, 'work-undo-after-rename');
    await showWork(page);
    assert.deepEqual(await titles(page), ['Mine']);
    errors.none();
  });
}

slowTest('a miss in one browser outweighs a later solution of that problem in another', async () => {
  const miss = { 'retry-load': { streak: 0, mistake: '', time: 1_700_000_000, seeds: [77] } };
  const backup = await download((await withStorage({ 'netsplit-practice': JSON.stringify(miss) })).page, 'Export everything');
  const { page, errors } = await site.page();
  await visit(page, '#practice/retry-load/77');
  await solve(page, problemOf('retry-load', 77));
  await visit(page, '#work');
  await rows(page, 'Practice').getByText('1 correct in a row').waitFor();
  await importFile(page, backup, 'Imported your course progress.');
  await shot(page, 'work-first-attempt');
  assert.match(await rows(page, 'Practice').innerText(), /Last one missed/);
  errors.none();
});

slowTest('a new name arrives by import', async () => {
  const { page } = await site.open(SHOP);
  await Designs.write(page, 'Old name');
  await showWork(page);
  const other = await site.open('#work', { fluent: true });
  await importFile(other.page, await download(page, 'Export everything'), 'Imported 1 item.');
  await button(page, 'Rename').click();
  await page.getByRole('textbox').fill('New name');
  await page.keyboard.press('Enter');
  await importFile(other.page, await download(page, 'Export everything'), 'New name');
  assert.deepEqual(await titles(other.page), ['New name']);
});

slowTest('full storage is reported, and the work survives a reload and can be downloaded', async () => {
  const { page, errors } = await site.open(SHOP, { fluent: true });
  await Designs.write(page, 'Short');
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', (localStorage.filler ?? '') + 'x'.repeat(size));
      } catch { /* Try half as much. */ }
    }
  });
  await Designs.write(page, 'A title for which there is no room');
  await link(page, 'Not saved').waitFor();
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.accept()), page.reload()]);
  assert.match(`${await download(page, 'Download your work')}`, /there is no room/);
  await shot(page, 'work-refused');
  await page.evaluate(() => localStorage.removeItem('filler'));
  await Designs.write(page, 'Room again');
  await link(page, 'Saved').waitFor();
  assert.equal(await page.locator('.work-refused').count(), 0);
  errors.none();
});

slowTest('Continue skips a solved challenge, and Build in the manual returns to the last design', async () => {
  const { page, errors } = await withStorage({
    'netsplit-lessons': 'lesson-three-words 99\nchallenge-two-leaders 1 1 9000\n',
    'netsplit-last-lesson': '#s=1.a\n0 1 1\nchallenge-two-leaders\nen\nTwo leaders',
  });
  await visit(page, SHOP);
  await Designs.write(page, 'Mine');
  await visit(page, '&scenario=leader-crash');
  await link(page, 'netsplit home page').click();
  await page.getByRole('link', { name: /^Lesson 2: .* Step 1 of \d/ }).waitFor();
  await link(page, 'Mine Your last edit').waitFor();
  await page.goto(`${site.server.url}manual/`);
  await page.locator('.site').getByRole('link', { name: 'Build' }).click();
  assert.equal(await Designs.read(page), 'Mine');
  await visit(page, '#work=design-1');
  await page.getByText('saved in another browser').waitFor();
  errors.none();
});

slowTest('a pasted Secret stays out of permanent storage', async () => {
  const manifests = EDITORS['Kubernetes manifests'];
  const { page } = await site.open(manifests.address);
  await manifests.write(page, 'kind: "Secret"');
  await button(page, 'Not saved').waitFor();
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.accept()), page.reload()]);
  assert.equal(await manifests.read(page), 'kind: "Secret"');
  assert.deepEqual(await stored(page), {});
});

slowTest('typed code survives the files that replace it', async () => {
  const { page, errors } = await site.open('?autoplay=0#code');
  await Code.write(page, 'typed');
  for (const name of ['first', 'second']) {
    const chooser = await fileChooser(page, () => siteMenu(page, 'Open file'));
    await chooser.setFiles({ name: `${name}.js`, mimeType: 'text/javascript', buffer: Buffer.from(`// ${name}`) });
    await page.locator('.cm-content', { hasText: name }).waitFor();
  }
  await showWork(page);
  assert.deepEqual(await titles(page), ['Echo', 'Echo']);
  await openRow(page, rows(page, 'Code').filter({ hasText: 'before the code was replaced' }));
  assert.equal(await Code.read(page), 'typed');
  errors.none();
});

slowTest('typed code survives a second Reset, and is kept only once', async () => {
  const { page, errors } = await site.open('?autoplay=0#code');
  await Code.write(page, 'typed');
  for (const name of ['Reset', 'Previous version', 'Reset']) await button(page, name).click();
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.type('// x');
  await button(page, 'Reset').click();
  await showWork(page);
  const versions = rows(page, 'Code').filter({ hasText: 'before the code was replaced' });
  assert.equal(await versions.count(), 2);
  await openRow(page, versions.last());
  assert.equal(await Code.read(page), 'typed');
  errors.none();
});

slowTest('typed code survives a reload after it was pasted over or deleted', async () => {
  const { page, errors } = await site.open('?autoplay=0#code');
  const editor = page.locator('.cm-content');
  await Code.write(page, 'my own work');
  for (const replace of [() => page.keyboard.insertText('// pasted'), () => page.keyboard.press('Delete')]) {
    await editor.press('ControlOrMeta+a');
    await replace();
    await page.waitForFunction(() => !document.querySelector('code-editor').dataset.text.includes('my own work'));
    await page.reload();
    await button(page, 'Previous version').click();
    await editor.filter({ hasText: 'my own work' }).waitFor();
  }
  errors.none();
});

slowTest('a challenge keeps its changed settings until they are set back', async () => {
  const address = '&scenario=challenge-flash-sale';
  const { page, errors } = await site.page();
  const workers = field(page, 'Shop: Workers per instance');
  await visit(page, address);
  const original = await workers.inputValue();
  await workers.fill('77');
  await workers.press('Enter');
  await link(page, 'Saved').waitFor();
  await page.reload();
  assert.equal(await workers.inputValue(), '77');
  await visit(page, address);
  assert.equal(await workers.inputValue(), '77');
  await workers.fill(original);
  await workers.press('Enter');
  await link(page, 'Saved').waitFor({ state: 'detached' });
  await visit(page, address);
  assert.equal(await workers.inputValue(), original);
  errors.none();
});

slowTest('a field that still has the focus is saved, and Continue moves on from a deleted item', async () => {
  const { page, errors } = await site.open(SHOP);
  await Designs.write(page, 'Older');
  await part(page, 'shop').locator('.build-face').click();
  await menuItem(page, 'Edit settings').click();
  await field(page, 'Name').fill('Typed');
  await visit(page, SHOP);
  await Designs.write(page, 'Newer');
  await showWork(page);
  await rows(page, 'Designs').filter({ hasText: 'Older' }).getByText('Typed').waitFor();
  await button(page, 'Delete').first().click();
  await link(page, 'netsplit home page').click();
  await link(page, 'Older Your last edit').waitFor();
  errors.none();
});

slowTest("a fault in a challenge leaves another tab's settings alone", async () => {
  const key = 'netsplit-challenge-settings-challenge-two-leaders';
  const { page } = await site.open('?scenario=challenge-two-leaders');
  await page.evaluate((key) => localStorage.setItem(key, '{}'), key);
  await nodeMenu(page, 'n2');
  await page.locator('.menu [data-tool=crash]').click();
  await page.locator('.menu').waitFor({ state: 'detached' });
  await settled(page);
  assert.equal((await stored(page))[key], '{}');
});
