// Writing a story in the editor, and answering its questions.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { QUIZ_STORY } from './quiz.mjs';
import { slowTest } from './slow.mjs';
import { CLI, linkToGallery, ready, shot, suite } from './support.mjs';
import { choose, openDetails } from './workbench.mjs';

const site = suite();
const MARKUP = '<img src=x> & { $n }';
const LAPTOP = { story: true, viewport: { width: 1366, height: 768 } };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page, name) => page.getByRole('textbox', { name, exact: true });
const card = (page, index) => page.locator('.author-card').nth(index);
const restsAt = (page, seconds) => page.locator(`[data-time="${seconds * 1e9}"][data-playing=false]`).waitFor({ state: 'attached' });
const audit = async (page) => assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);

async function addMoment(page, seconds, caption) {
  // The run keeps playing until the editor has been downloaded.
  await button(page, 'Add a moment').waitFor();
  await page.locator('.time svg[role=slider]').press('Home');
  await restsAt(page, 0);
  await button(page, 'Add a moment').click();
  await field(page, 'Caption').fill(caption);
  await field(page, 'Time of the moment').fill(String(seconds));
  await page.keyboard.press('Enter');
  await restsAt(page, seconds);
}

async function editCopy(address, options) {
  const opened = await site.open(address, { ...LAPTOP, ...options });
  await button(opened.page, 'Edit a copy').click();
  await field(opened.page, 'Caption').waitFor();
  return opened;
}

test('a run becomes a story with a question, which survives a reload and is graded like a lesson', async () => {
  const { page, errors } = await site.open(linkTo({ ...QUIZ_STORY, moments: [] }), LAPTOP);
  await button(page, 'Make a story').click();
  await addMoment(page, 3, 'Afterward');
  await addMoment(page, 1, MARKUP);
  await page.locator('[data-subject=n1]').first().click();
  await field(page, 'Callout').fill('Still up');
  await page.locator('.stage[data-subjects=n1][data-callout=placed]').waitFor();
  await page.getByRole('switch', { name: 'Ask a prediction question' }).click();
  for (const [name, text] of [['Question', MARKUP], ['Answer 1', 'Yes'], ['Answer 2', 'No']]) await field(page, name).fill(text);
  await button(page, 'Link').click();
  await page.locator('.toast', { hasText: 'Select the correct answer for moment 1.' }).waitFor();

  await page.reload();
  await page.getByRole('radio', { name: 'Answer 1 is correct' }).check();
  assert.equal(await page.locator('.author-issue').count(), 0);
  await button(page, 'Delete').click();
  await card(page, 0).getByText('Afterward').waitFor();
  await page.keyboard.press('Control+z');
  await card(page, 0).getByText(MARKUP).waitFor();
  await shot(page, 'story-editor');
  await button(page, 'Link').click();
  const link = await page.locator('#share-link').inputValue();

  await page.goto(link.replace('#', '?embed=1#'));
  await ready(page);
  const skipToEnd = () => page.locator('.time svg[role=slider]').press('End');
  await skipToEnd();
  await restsAt(page, 1);
  assert.deepEqual(await page.locator('.caption p, .quiz h2').allTextContents(), [MARKUP, MARKUP]);
  await button(page, 'Yes').click();
  await page.locator('.quiz').getByText('Correct.').waitFor();
  await skipToEnd();
  await page.getByText('Hand in your answers').click();
  await button(page, 'Copy result link').click();
  const result = await page.locator('.result-form [readonly]').inputValue();
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-story-'));
  writeFileSync(join(folder, 'student.txt'), result);
  const csv = execFileSync(CLI, ['lesson', link, '--grade', folder], { encoding: 'utf8', stdio: 'pipe' });
  rmSync(folder, { recursive: true });
  assert.match(csv, /,passed,1,1,1,1,/);
  await page.goto(result);
  await page.locator('.quiz-score', { hasText: /Shared result.*1 of 1/ }).waitFor();
  errors.none();
});

slowTest('a story ends where its author stops it, and the draft keeps the rest of the run', async () => {
  const { page, errors } = await editCopy(linkTo({ ...QUIZ_STORY, duration: '9s' }));
  await card(page, 1).click();
  await restsAt(page, 3);
  await button(page, 'End the story here').click();
  await button(page, 'Preview').click();
  for (const seconds of [1, 3]) {
    await restsAt(page, seconds);
    await button(page, 'No').click();
    await page.locator('.time svg[role=slider]').press('End');
  }
  await restsAt(page, 3.001);
  await page.locator('.endcard').waitFor();
  await page.reload();
  await button(page, 'Use the whole run').click();
  await card(page, -1).getByText(/^9\ss$/).waitFor();
  assert.equal(await page.locator('.author-issue').count(), 0);
  errors.none();
});

slowTest("the Build link leaves the preview of a design's story", async () => {
  const { page, errors } = await editCopy('?scenario=web-shop&autoplay=0');
  await button(page, 'Preview').click();
  await field(page, 'Caption').waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'Build', exact: true }).click();
  await button(page, 'Add Users').waitFor();
  errors.none();
});

slowTest('the workbench is as the author left it', async () => {
  const { page, errors } = await site.open(linkToGallery('five-servers', [{ at: '2s', kind: 'crash', node: 'n4' }], '6s'));
  await restsAt(page, 6);
  await openDetails(page, 'Metrics');
  await button(page, 'Make a story').click();
  await restsAt(page, 2);
  await button(page, 'Back to the workbench').click();
  await restsAt(page, 6);
  await page.getByRole('tab', { name: 'Metrics', selected: true }).waitFor();
  errors.none();
});

slowTest('a marker drags its moment, and a new fault flags the moments after it', async () => {
  const { page, errors } = await editCopy(linkTo(QUIZ_STORY));
  const track = await page.locator('.strip').boundingBox();
  await page.locator('.strip .author-number').first().dragTo(page.locator('.strip'), { targetPosition: { x: track.width * 0.95, y: 24 } });
  await card(page, 1).getByText('Before').waitFor();
  await button(page, 'Undo').click();
  await restsAt(page, 1);
  await button(page, 'Back to the workbench').click();
  await choose(page, 'n2', 'Crash');
  await button(page, 'Edit your story').click();
  await card(page, 1).getByText('The run has changed before moment 2').waitFor();
  assert.equal(await page.locator('.author-issue').count(), 1);
  await button(page, 'It is still correct').click();
  await button(page, 'Preview').click();
  await button(page, 'No').click();
  await audit(page);
  await shot(page, 'story-question');
  await button(page, 'Back to the editor').click();
  await card(page, 1).getByText('After').waitFor();
  await button(page, 'Preview').click();
  await button(page, 'Back to the editor').waitFor();
  await page.reload();
  await card(page, 1).getByText('After').waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('attempt'))), []);
  errors.none();
});

slowTest('a copy of a gallery story keeps its replay, and an earlier draft can be reopened', async () => {
  const { page, errors } = await editCopy('?scenario=kafka-three-copies');
  await card(page, 2).click();
  await page.locator('.author-picks [aria-pressed=true]').first().waitFor();
  await field(page, 'Caption').fill('My words');
  await shot(page, 'story-editor-kafka');
  await audit(page);
  await card(page, -1).click();
  await page.locator('.author-replay .c-ok').waitFor({ timeout: 60_000 });
  await shot(page, 'story-editor-ending');
  await audit(page);

  await page.goto(`${site.server.url}?lang=en${linkTo(QUIZ_STORY)}`);
  await button(page, 'Edit a copy').click();
  // The open draft saves itself while Kafka is downloading.
  await page.route(/kafka\.wasm/, (route) => setTimeout(() => route.continue(), 1000));
  await field(page, 'Caption').fill('Another draft');
  await page.getByRole('link', { name: 'Saved', exact: true }).click();
  await page.locator('.work-link', { hasText: '(copy)' }).click();
  await card(page, 2).getByText('My words').waitFor();
  assert.equal(await page.locator('.author-issue').count(), 0);
  errors.none();
});

slowTest('a click on a part of a design makes it a subject', async () => {
  const { page, errors } = await editCopy('?scenario=cdn-origin-load');
  const count = await page.locator('.author-chip').count();
  await page.locator('.build-card:not(.subject) .build-face').first().click({ position: { x: 12, y: 12 } });
  await page.locator('.author-chip').nth(count).waitFor();
  await shot(page, 'story-editor-design');
  await page.reload();
  await page.locator('.author-chip').nth(count).waitFor();
  assert.equal(await page.locator('.author-issue').count(), 0);
  errors.none();
});

slowTest('a clicker reveals the answer before it moves on', async () => {
  const { page, errors } = await site.open(linkTo(QUIZ_STORY), LAPTOP);
  await page.locator('.quiz').waitFor();
  await page.keyboard.press('a');
  await page.locator('.presenting').waitFor();
  await page.keyboard.press('PageDown');
  await page.locator('.quiz .right').waitFor();
  await restsAt(page, 1);
  await shot(page, 'story-question-presented');
  await page.keyboard.press('PageDown');
  await restsAt(page, 3);
  errors.none();
});

slowTest('undo and redo keep their steps across a reload', async () => {
  const { page, errors } = await editCopy('?scenario=leader-crash&autoplay=0');
  const typed = page.locator('.author-card', { hasText: 'My caption' });
  await field(page, 'Caption').fill('My caption');
  await typed.waitFor();
  await button(page, 'Delete').click();
  await typed.waitFor({ state: 'detached' });
  await page.reload();
  await button(page, 'Undo').click();
  await typed.waitFor();
  assert.equal(await field(page, 'Caption').inputValue(), 'My caption');
  await page.reload();
  await typed.waitFor();
  await button(page, 'Redo').click();
  await typed.waitFor({ state: 'detached' });
  errors.none();
});
