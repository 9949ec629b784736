// A five-question lesson for the tests of results and SCORM packages, and a student who works through it.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const QUIZ_FILE = fileURLToPath(new URL('../../crates/cli/tests/quiz.json', import.meta.url));
export const QUIZ = JSON.parse(readFileSync(QUIZ_FILE, 'utf8'));

const question = { text: 'Will it recover?', answers: [{ text: 'Yes', right: true, why: 'A majority is left.' }, { text: 'No' }] };
/** A story with two questions. */
export const QUIZ_STORY = {
  version: 1,
  title: 'A crash',
  system: 'raft',
  duration: '4s',
  faults: [{ at: '2s', kind: 'crash', node: 'n1' }],
  moments: [{ at: '1s', text: 'Before', question }, { at: '3s', text: 'After', question }],
};

/** @typedef {import('playwright-core').Page | import('playwright-core').Frame} View */

/** @param {View} view */
export const primaryButton = (view) => view.locator('.rail > footer .solid');

/**
 * Waits until a step is open.
 * @param {View} view
 * @param {number} number The step, counted from 1.
 */
export const stepIsOpen = (view, number) => view.locator('.rail').getByText(`Question ${number}`).waitFor();

/**
 * Submits an answer to the open question.
 * @param {View} view
 * @param {'Yes' | 'No'} text "Yes" is right.
 */
export async function answer(view, text) {
  await view.getByRole('radio', { name: text }).check();
  await primaryButton(view).click();
}

/**
 * Completes steps with the right answers, and goes on to the next step or to the result.
 * @param {View} view
 * @param {number[]} numbers
 */
export async function completeSteps(view, ...numbers) {
  for (const number of numbers) {
    await stepIsOpen(view, number);
    await answer(view, 'Yes');
    const node = QUIZ.lesson.steps[number - 1].goal?.solution.faults[0].node;
    if (node) {
      await view.locator(`.nodes button[data-name=${node}]`).press('Space');
      await view.locator('.menu [data-tool=crash]').click();
      await reachGoal(view);
    }
    await primaryButton(view).click();
  }
}

/**
 * Skips to the goal of the open step, or to the end of the run if the goal has been reached already.
 * @param {View} view
 */
export async function reachGoal(view) {
  await view.locator('.time svg[role=slider]').first().press('End');
  await view.locator('.tracker .c-ok').waitFor({ state: 'attached' });
}

/**
 * Returns the figures on the result card, such as "4 of 5".
 * @param {View} view
 */
export async function totals(view) {
  await view.locator('.lesson-result').waitFor();
  return view.locator('.result-totals dd').allTextContents();
}
