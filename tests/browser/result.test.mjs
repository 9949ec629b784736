// The result of a finished lesson: the card, result links, grading them, and saved progress.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { QUIZ, QUIZ_FILE, answer, completeSteps, primaryButton, reachGoal, stepIsOpen, totals } from './quiz.mjs';
import { slowTest } from './slow.mjs';
import { CLI, drawn, ready, shot, suite } from './support.mjs';

const site = suite();
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

const netsplit = (args, input) => execFileSync(CLI, args, { input, encoding: 'utf8', stdio: 'pipe' }).trim();
const linkTo = (lesson) => netsplit(['link', 'encode', '-'], JSON.stringify(lesson));
const savedWork = (page) => page.evaluate(() => Object.entries(localStorage).filter(([key]) => /lessons|attempt/.test(key)));

/** Loads a URL as a new visit. */
async function visit(page, url) {
  await page.goto('about:blank');
  await page.goto(new URL(url, site.server.url).href);
  await ready(page);
}

/** Grades one link, and returns its row. No cell of a passing row has a comma. */
function grade(link, ...lesson) {
  const [headings, cells] = netsplit(['lesson', ...lesson, '--grade', '-'], link).split('\n').map((line) => line.split(','));
  return Object.fromEntries(headings.map((heading, index) => [heading, cells[index]]));
}

async function copyResultLink(page, name) {
  await page.locator('.result-form label input').pressSequentially(name);
  await page.locator('.result-form button').click();
  return page.locator('.result-form [readonly]').inputValue();
}

/** Reveals every hint and then the solution, and plays to the goal. */
async function showSolution(page) {
  const help = page.locator('.tracker button');
  while (/\d/.test(await help.textContent())) await help.click();
  await help.click();
  await reachGoal(page);
}

test('a result survives a break, passes grading, and opens for someone else without changing their progress', async () => {
  const { page, errors } = await site.open(linkTo(QUIZ));
  await completeSteps(page, 1);
  await answer(page, 'No');
  await visit(page, linkTo(QUIZ));
  await completeSteps(page, 2);
  await answer(page, 'Yes');
  await showSolution(page);
  await primaryButton(page).click();
  await completeSteps(page, 4, 5);
  assert.deepEqual(await totals(page), ['4 of 5', '1 of 2']);
  // The student starts typing before the rest of the page has been downloaded.
  let finishDownload;
  const download = new Promise((resolve) => { finishDownload = resolve; });
  await page.route(/_declarations\.wasm/, (route) => download.then(() => route.continue()));
  await page.reload();
  assert.deepEqual(await totals(page), ['4 of 5', '1 of 2']);
  await page.locator('.result-form label input').pressSequentially('Zoë');
  // A change of theme makes the page render.
  await page.emulateMedia({ colorScheme: 'dark' });
  await drawn(page);
  await page.keyboard.type(' ');
  finishDownload();
  const link = await copyResultLink(page, 'Park');
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);
  await shot(page, 'result');
  const row = grade(link, QUIZ_FILE);
  assert.deepEqual([row.name, row.status, row.right_first_try, row.solution_shown_in], ['Zoë Park', 'passed', '4', '3']);
  errors.none();

  const viewer = await site.open(linkTo(QUIZ));
  await completeSteps(viewer.page, 1);
  const before = await savedWork(viewer.page);
  await visit(viewer.page, link);
  await viewer.page.reload();
  await viewer.page.getByRole('heading', { name: /Zoë Park/ }).waitFor();
  assert.deepEqual(await totals(viewer.page), ['4 of 5', '1 of 2']);
  await shot(viewer.page, 'result-shared');
  assert.deepEqual(await savedWork(viewer.page), before);
  await visit(viewer.page, link.replace(/(result=1\.).{4}/, '$1'));
  await viewer.page.getByRole('alertdialog').waitFor();
  viewer.errors.none();
});

slowTest('a solved challenge shows its faults and time, and leads to the next lesson', async () => {
  const { page, errors } = await site.open('?scenario=challenge-two-leaders', PHONE);
  await showSolution(page);
  await primaryButton(page).click();
  const [faults] = await totals(page);
  const link = await copyResultLink(page, '');
  await shot(page, 'result-phone');
  const row = grade(link);
  assert.deepEqual([row.lesson, row.status, row.faults], ['challenge-two-leaders', 'passed', faults]);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
  await primaryButton(page).click();
  await page.waitForURL(/scenario=lesson-/);
  await visit(page, link);
  assert.equal((await totals(page))[0], faults);
  errors.none();
});

slowTest('progress that was saved under a title is kept, and lessons with the same title do not share it', async () => {
  const { page, errors } = await site.open();
  await page.evaluate(() => localStorage.setItem('netsplit-lessons', 'einleaderstrztab 5\nfivequestions 1\n'));
  await visit(page, '#course');
  await page.locator('[data-scenario=lesson-leader-crashes] .done').waitFor();
  await visit(page, linkTo(QUIZ));
  await completeSteps(page, 2);
  const namesake = structuredClone(QUIZ);
  namesake.lesson.steps[4].question.text = 'Another question';
  await visit(page, linkTo(namesake));
  await stepIsOpen(page, 1);
  await visit(page, linkTo(QUIZ));
  await stepIsOpen(page, 3);
  errors.none();
});
