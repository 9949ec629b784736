// A lesson's question and feedback are visible without scrolling, and nothing gives the answer away.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linkTo } from './links.mjs';
import { firstOrAll } from './slow.mjs';
import { SOAK, gallery, suite } from './support.mjs';

const site = suite();
const SIZES = [
  { name: 'a laptop', query: '', viewport: { width: 1366, height: 768 } },
  { name: 'a 720 px embed', query: '&embed=1', viewport: { width: 720, height: 640 } },
  { name: 'a phone', query: '', viewport: { width: 390, height: 750 }, isMobile: true, hasTouch: true },
];

/** Every step with a question, as a lesson that opens there. Without its goal, an answer is graded at once. */
const questionSteps = (lang) => gallery(lang).flatMap(({ id, ...scenario }) =>
  (scenario.lesson?.number ? scenario.lesson.steps : []).flatMap((step, index, steps) => {
    if (!step.question) return [];
    const lesson = { ...scenario.lesson, steps: steps.with(index, { ...step, goal: undefined }) };
    return [{ name: `${id} ${index + 1}`, step, link: linkTo({ ...scenario, lesson, view: { step: index + 1 } }) }];
  }));

const length = (texts) => texts.join('').length;
const questionLength = ({ question }) => length([question.text, ...question.answers.map((answer) => answer.text)]);
const longest = (cases, measure) => cases.toSorted((a, b) => measure(b.step) - measure(a.step))[0];

/** The steps with the longest text before the answer and after it. */
const longestSteps = (cases) => new Set([
  longest(cases, (step) => step.text.length + questionLength(step)),
  longest(cases, (step) => questionLength(step) + Math.max(...step.question.answers.map((answer) => answer.why.length))),
]);

const hiddenHeight = (page) => page.locator('.rail > .scroll').evaluate((panel) =>
  Math.max(0, panel.scrollHeight - panel.clientHeight - Number.parseFloat(getComputedStyle(panel).paddingBottom)));

for (const { name: size, query, ...options } of firstOrAll(SIZES)) {
  test(`the question and the feedback fit on ${size}`, async () => {
    const problems = [];
    for (const lang of ['en', 'de', 'es']) {
      const cases = questionSteps(lang);
      for (const { name, step, link } of SOAK ? cases : longestSteps(cases)) {
        const { page, errors } = await site.open(`?lang=${lang}${query}${link}`, options);
        const check = async (phase) => {
          const hidden = await hiddenHeight(page);
          if (hidden > 1) problems.push(`${lang} ${name}, ${phase}: ${hidden} px are hidden`);
        };
        await page.locator('.rail legend').waitFor();
        await check('question');
        assert.ok((await page.locator('.stage').boundingBox()).height >= 80, `${name}: the picture is visible`);
        for (const answer of step.question.answers.toSorted((a, b) => Boolean(a.right) - Boolean(b.right))) {
          await page.getByRole('radio', { name: answer.text, exact: true }).check();
          await page.locator('.rail > footer .btn.solid').click();
          await page.locator('.why', { hasText: answer.why }).waitFor();
          await check(answer.text);
        }
        errors.none();
        await page.close();
      }
    }
    assert.deepEqual(problems, []);
  });
}

test('the goal and the tools appear only after the answer', async () => {
  const { page, errors } = await site.open('?scenario=lesson-leader-crashes');
  const { goal } = gallery().find(({ id }) => id === 'lesson-leader-crashes').lesson.steps[0];
  const giveaways = [page.getByText(goal.text, { exact: true }), page.locator('.palette [data-tool=crash]'), page.locator('.aims-at')];
  await page.getByRole('radio').first().check();
  assert.deepEqual(await Promise.all(giveaways.map((element) => element.count())), [0, 0, 0]);
  await page.locator('.rail > footer .btn.solid').click();
  await Promise.all(giveaways.map((element) => element.waitFor()));
  errors.none();
});
