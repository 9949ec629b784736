// Gets practice problems with their answers from the command, and enters those answers in the page.

import { execFileSync } from 'node:child_process';
import { CLI } from './support.mjs';

const practice = (...words) => JSON.parse(execFileSync(CLI, ['practice', ...words, '--json'], { encoding: 'utf8' }));

export const kinds = () => practice('list').map(({ id }) => id);
export const problemOf = (kind, seed) => practice('show', kind, '--seed', String(seed));
export const problemsOf = (code) => practice('code', code);

/** The ways to press a button and to enter a number. */
export const MOUSE = { press: (button) => button.click(), type: (box, text) => box.fill(text) };
export const KEYBOARD = { press: (button) => button.press('Enter'), type: (box, text) => box.pressSequentially(text) };
export const FINGER = {
  press: (button) => button.tap(),
  async type(box, text) {
    await box.tap();
    const keys = box.page().getByRole('group', { name: 'Digit keys' });
    for (const key of text.replace('-', '−')) await keys.getByRole('button', { name: key, exact: true }).tap();
  },
};

/** Enters the right answer to each step, and waits until the page has accepted it. */
export async function solve(page, { problem, answer }, { press, type } = MOUSE) {
  const fields = problem.fields.filter(({ id }) => id in answer);
  const steps = problem.is_stepwise ? fields.map((field) => [field]) : [fields];
  for (const [index, step] of steps.entries()) {
    if (index > 0) await press(page.getByRole('button', { name: /^Continue/ }));
    for (const field of step) {
      const group = page.locator(`fieldset[data-field="${field.id}"]`);
      if (answer[field.id].length === 0) await press(group.getByRole('button', { name: 'None' }));
      for (const [position, value] of answer[field.id].entries()) {
        if (field.type === 'numbers') await type(group.locator('input').nth(position), value);
        else await press(group.locator(`[data-choice="${value}"]`));
      }
    }
    await press(page.getByRole('button', { name: /^Check/ }));
    await page.locator('.practice-verdict[data-right=true]').waitFor();
  }
}
