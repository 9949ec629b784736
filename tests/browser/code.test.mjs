// "Write your own node": the editor, the goals, the console, and never losing the user's code.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { fileChooser, ready, shot, suite, workersEnded } from './support.mjs';
import { expandTimeline, menuItem, openDetails, openSettings, runMenu, showEvidence } from './workbench.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const ECHO = '?exercise=echo&autoplay=0';
const SOLUTION = 'node.on("echo", (message) => node.reply(message, { echo: message.body.echo }));';
const MARKUP = '<img src=x>';

/** A program that logs in one file, and throws in another on its second request. */
const CRASHING = {
  main: 'main.js',
  files: {
    'main.js': `const count = require('./count.js');
node.on('echo', (message) => {
  console.log('${MARKUP}');
  count();
  node.reply(message, { echo: message.body.echo });
});`,
    'count.js': `let calls = 0;\nmodule.exports = () => {\n  if (++calls === 2) throw new Error('${MARKUP}');\n};`,
  },
};

const linkWith = (code) => linkTo({
  version: 1,
  duration: '5s',
  system: { pattern: 'code', algorithm: 'code_echo', nodes: 2, code },
  workload: { clients: 2, rate: 20 },
  view: { story: 'exercise-echo' },
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const editor = (page) => page.locator('.cm-content');
const source = (page) => page.locator('code-editor').evaluate((element) => element.value);
const shows = (page, text) => editor(page).filter({ hasText: text }).waitFor();
const time = async (page) => Number(await page.locator('[data-time]').getAttribute('data-time'));
const noViolations = async (page) => assert.deepEqual(
  (await axe(page)).map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`), []);

async function write(page, text) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await page.waitForFunction((text) => document.querySelector('code-editor').dataset.text === text, text);
}

async function download(page, trigger) {
  const [file] = await Promise.all([page.waitForEvent('download'), trigger()]);
  return [file.suggestedFilename(), readFileSync(await file.path(), 'utf8')];
}

async function openFile(page, name, text) {
  const chooser = await fileChooser(page, () => page.locator('.code-files [data-open-file]').click());
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
}

test('a student fails the first exercise, solves it and hands it in', async () => {
  const { page, errors } = await site.open('#course');
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).join());
  assert.doesNotMatch(loaded, /code-editor|exercises\.json/);
  await page.locator('.course').getByRole('link', { name: 'Write your own node' }).click();
  await page.getByRole('button', { name: /^Show hint 1/ }).click();
  await page.getByRole('button', { name: /^Show hint 2/ }).waitFor();
  assert.equal(await page.locator('.code-hints li').count(), 1);

  await button(page, 'Run').click();
  await button(page, 'Go to the failure').click();
  assert.match(await page.locator('.code-status').innerText(), /shown below.*Hello!/s);
  await noViolations(page);
  await button(page, 'Show why').click();
  await showEvidence(page);
  await button(page, 'Back to the run').click();
  await page.locator('.side').waitFor({ state: 'hidden' });

  await write(page, SOLUTION);
  await page.keyboard.press('Control+Enter');
  await page.getByText('Your code meets every goal.').waitFor();
  await workersEnded(page);
  assert.deepEqual(await download(page, () => button(page, 'Download').click()), ['echo.js', SOLUTION]);
  assert.match((await download(page, () => runMenu(page, 'Export for Maelstrom')))[1], /^#!.*message\.body\.echo/s);

  await button(page, 'Next exercise').click();
  await page.getByRole('tab', { name: 'unique-ids.js' }).waitFor();
  await button(page, 'Exercise 2 of 8').click();
  assert.match(await menuItem(page, 'Exercise 1 of 8').textContent(), /solved/);
  await page.keyboard.press('Escape');
  await page.goBack();
  await shows(page, SOLUTION);
  errors.none();
});

slowTest('the top bar and the gallery lead to the exercises', async () => {
  const { page, errors } = await site.open('', { first: true });
  for (const width of [1440, 1024, 768]) {
    await page.setViewportSize({ width, height: 844 });
    assert.equal(await page.locator('.site').getByRole('link', { name: 'Code', exact: true }).count(), 1, `${width} px`);
  }
  await page.setViewportSize(PHONE.viewport);
  await button(page, 'Menu').click();
  await menuItem(page, 'Code').waitFor();
  await menuItem(page, 'Explore').click();
  const link = page.locator('.shelf').getByRole('link', { name: 'Write your own node' });
  for (const query of ['raft exercise', 'Maelstrom']) {
    await page.getByRole('searchbox').fill('split brain');
    await link.waitFor({ state: 'detached' });
    await page.getByRole('searchbox').fill(query);
    await link.waitFor();
    assert.equal(await page.locator('.shelf h2').first().innerText(), 'Programming');
    assert.equal(await page.locator('.pagefind:focus').count(), 1);
  }
  await link.click();
  await page.getByRole('tab', { name: 'echo.js' }).waitFor();
  errors.none();
});

slowTest('a small laptop shows the hint button, a long fault label, and each kind of fault once', async () => {
  const { page, errors } = await site.open('?exercise=counter&autoplay=0', { viewport: { width: 1280, height: 720 } });
  const hint = await button(page, 'Show hint 1 of 3').boundingBox();
  assert.ok(hint.y + hint.height <= (await page.locator('.code-tabs').boundingBox()).y);

  const names = Array.from({ length: 25 }, (_, index) => `n${index}`);
  await openFile(page, 'run.json', JSON.stringify({
    version: 1,
    duration: '2s',
    system: { pattern: 'code', algorithm: 'code_echo', nodes: names.length, code: SOLUTION },
    faults: [
      { at: '0s', for: '100ms', kind: 'duplicate', all: true, p: 0.1 },
      { at: '1400ms', for: '400ms', kind: 'partition', groups: [names.slice(0, 12), names.slice(12)] },
    ],
  }));
  await page.locator('.run-bar [title*="25 nodes"]').waitFor();
  await expandTimeline(page);
  await page.locator('.flab').filter({ hasText: /^Partition \(n0.*…$/ }).waitFor();
  await button(page, 'Try to break it').click();
  assert.ok(await page.getByRole('checkbox', { name: /duplicat/i }).isChecked());
  errors.none();
});

test('an exception pauses playback at its line, and console lines lead to their moment and source', async () => {
  const { page, errors } = await site.open(linkWith(CRASHING), { colorScheme: 'dark' });
  await page.getByText('paused on an error').waitFor();
  assert.match(await page.locator('.cm-crash-line').innerText(), /throw new Error/);
  assert.match(await page.locator('.cm-crash').innerText(), /Error: <img src=x>\s+n\d crashed at .*"type":"echo"/s);
  assert.equal(await page.locator('#app img').count(), 0);
  await noViolations(page);
  await shot(page, 'code-exception');

  const crashTime = await time(page);
  await page.getByRole('button', { name: /^n\d 1 error$/ }).click();
  const lines = page.locator('.code-lines li');
  await lines.first().getByText(MARKUP).click();
  await page.locator('.cm-crash').waitFor({ state: 'detached' });
  assert.ok(await time(page) < crashTime);
  assert.equal(await lines.count(), 3, 'the later lines stay, so that the user can jump forward again');
  await button(lines.first(), 'main.js:3').click();
  await page.locator('.cm-activeLine', { hasText: 'console.log' }).waitFor();

  await openDetails(page, 'Diagram');
  await button(page, 'Show the map').click();
  await openSettings(page);
  await page.locator('.drawer').getByText('The goals are always checked').waitFor();
  // Every latency is zero here, which a logarithmic axis must survive.
  await button(page, 'Compare').click();
  await page.locator('.app.two').waitFor();
  errors.none();
});

slowTest('typing completes the API without triggering shortcuts or trapping the keyboard, and a syntax error is shown', async () => {
  const { page, errors } = await site.open(ECHO);
  await write(page, 'x');
  await page.keyboard.type(' / a ? node.disk.s');
  await page.getByRole('option', { name: /^sync/ }).waitFor();
  assert.equal(await source(page), 'x / a ? node.disk.s');
  assert.equal(await page.locator('.dlg, .pages, .presenting, [data-playing=true]').count(), 0);
  // The first Escape closes the completions.
  for (const key of ['Escape', 'Escape', 'Tab']) await page.keyboard.press(key);
  await page.locator('.code-files :focus').waitFor();

  await page.keyboard.press('Control+Enter');
  await page.getByText('paused on an error').waitFor();
  assert.match(await page.locator('.cm-crash').innerText(), /SyntaxError/);
  assert.doesNotMatch(await page.locator('.verdict').innerText(), /[3-9] nodes down/);
  errors.none();
});

slowTest('a comparison at time 0 shows running nodes, and Share says that the link contains the code', async () => {
  const { page, errors } = await site.open('?exercise=efficient-broadcast&autoplay=0');
  await button(page, 'Compare').click();
  await button(page, 'n26, Node, run B').waitFor();
  await button(page, 'Share').click();
  await page.getByText('Included, as it was last run').waitFor();
  errors.none();
});

test('saved code survives a reload, Reset, a link and another tab', async () => {
  const { page, context, errors } = await site.open(ECHO);
  await write(page, 'mine is unfinished');
  await page.reload();
  await shows(page, 'mine is unfinished');
  await button(page, 'Reset').click();
  await shows(page, 'Hello!');
  await button(page, 'Previous version').click();
  await shows(page, 'mine is unfinished');

  const other = await context.newPage();
  await other.goto(site.server.url + linkWith('// theirs'));
  await shows(other, '// theirs');
  await write(other, '// theirs, edited');
  await button(other, 'Switch to the other version').click();
  await shows(other, 'mine is unfinished');
  await write(other, '// second tab');
  await other.close();

  await write(page, '// first tab');
  await page.getByText('Another tab has saved different code').waitFor();
  await button(page, 'Use this version').click();
  await button(page, 'Previous version').click();
  await shows(page, '// second tab');
  errors.none();
});

test("a lecturer's exercise and a script open from files", async () => {
  const { page, errors } = await site.open(ECHO);
  const exercise = JSON.parse(readFileSync(new URL('../../crates/lab/exercises/echo.json', import.meta.url), 'utf8'));
  const literal = `${MARKUP} 2*n*m [a](javascript:void(0))`;
  const instructions = ['Read *all* of [the **notes**](https://example.org/notes).', literal];
  const homework = { ...exercise, id: 'week-1', title: MARKUP, instructions, starter: '// Start here' };
  await openFile(page, 'week-1.json', JSON.stringify({ ...homework, goals: 3 }));
  await page.getByRole('alertdialog').filter({ hasText: 'goals' }).waitFor();
  await page.keyboard.press('Escape');
  await openFile(page, 'week-1.json', JSON.stringify(homework));
  await page.getByRole('heading', { name: MARKUP, level: 2 }).waitFor();
  const guide = page.locator('.code-instructions');
  assert.deepEqual(await guide.locator('p').allTextContents(), ['Read all of the notes.', literal]);
  assert.deepEqual(await guide.locator('em, a strong').allTextContents(), ['all', 'notes']);
  assert.equal(await guide.locator('p').getByRole('link').getAttribute('href'), 'https://example.org/notes');
  await page.reload();
  await shows(page, '// Start here');
  await page.locator('.code-status').waitFor();
  await openFile(page, 'answer.js', SOLUTION);
  await page.getByText('Your code meets every goal.').waitFor();
  errors.none();
});

slowTest('the German run bar fits, and the editor opens and closes wherever it covers the map', async () => {
  const address = '?exercise=efficient-broadcast&autoplay=0&lang=de';
  const { page, errors } = await site.open(address);
  await button(page, 'Aufgabe 4 von 8').waitFor();
  for (const width of [1366, 1024]) {
    await page.setViewportSize({ width, height: 768 });
    const isClipped = (elements) => elements.some((element) => element.scrollWidth > element.clientWidth);
    assert.equal(await page.locator('.run-bar, .run-bar h1, .key-settings').evaluateAll(isClipped), false, `${width} px`);
  }
  const opensAndCloses = async (frame) => {
    await button(frame, 'Editor').click();
    await editor(frame).waitFor();
    await button(frame, 'Editor schließen').click();
    await editor(frame).waitFor({ state: 'hidden' });
    await frame.locator('.rail-open:focus').waitFor();
  };
  for (const width of [768, 390]) {
    await page.setViewportSize({ width, height: 844 });
    await opensAndCloses(page);
  }
  errors.none();
  const embed = await site.open(`${address}&embed=1`, { viewport: { width: 960, height: 540 } });
  await opensAndCloses(embed.page);
  embed.errors.none();
});

slowTest('a phone without CodeMirror, storage or workers can still solve an exercise', async () => {
  const { page, errors } = await site.page(PHONE);
  await page.route('**/code-editor.js*', (route) => route.abort());
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };
    delete globalThis.Worker;
  });
  await page.goto(site.server.url + ECHO);
  await ready(page);
  await page.locator('textarea.code-source').fill(SOLUTION);
  await page.getByText('Your code could not be saved').waitFor();
  await button(page, 'Run').click();
  await page.getByText('Your code meets every goal.').waitFor();
  await noViolations(page);
  errors.none(/code-editor\.js/);
});
