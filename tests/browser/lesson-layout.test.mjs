// A lesson's picture, question and feedback are visible together, a phone's map stays in place, and nothing gives the answer away.

import assert from 'node:assert/strict';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { SOAK, drawn, gallery, suite } from './support.mjs';

const site = suite();
const phone = (width, height) => ({ viewport: { width, height }, isMobile: true, hasTouch: true });
const SIZES = [
  { name: 'a laptop', query: '', viewport: { width: 1366, height: 768 } },
  { name: 'a 720 px embed', query: '&embed=1', viewport: { width: 720, height: 640 } },
  { name: 'a phone', query: '', ...phone(390, 750) },
  { name: 'a small phone', query: '', ...phone(360, 640) },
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

/** The most pixels by which one of these elements reaches past the visible part of the panel. */
const clippedHeight = (page, selector) => page.locator(selector).evaluateAll((elements) => {
  const panel = document.querySelector('.rail > .scroll').getBoundingClientRect();
  const boxes = elements.map((element) => element.getBoundingClientRect());
  return Math.max(...boxes.map((box) => (box.height ? Math.max(panel.top - box.top, box.bottom - panel.bottom) : Infinity)));
});

for (const { name: size, query, ...options } of SIZES) {
  slowTest(`the question and the feedback fit on ${size}`, async () => {
    const problems = [];
    for (const lang of ['en', 'de', 'es']) {
      const cases = questionSteps(lang);
      for (const { name, step, link } of SOAK ? cases : longestSteps(cases)) {
        const { page, errors } = await site.open(`?lang=${lang}${query}${link}`, options);
        const check = async (phase) => {
          // A phone keeps its picture, so a long step's other parts scroll.
          const hidden = await (options.isMobile ? clippedHeight(page, '.rail legend, .rail .why') : hiddenHeight(page));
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

for (const [width, height] of [[360, 640], [375, 667], [390, 844]]) {
  slowTest(`the map stays in place throughout a step on a ${width}×${height} phone`, async () => {
    const { page, errors } = await site.open('?scenario=lesson-leader-crashes&speed=10', phone(width, height));
    const [node, primary] = [page.locator('.nodes [data-name=n1]'), page.locator('.rail > footer .btn').last()];
    const geometry = async () => {
      await drawn(page);
      return Promise.all([page.locator('.stage').boundingBox(), node.boundingBox()]);
    };
    await page.getByRole('radio').first().tap();
    const [stage, circle] = await geometry();
    const stays = async (phase) => assert.deepEqual(await geometry(), [stage, circle], phase);
    const isBelowMap = async (selector) => (await page.locator(selector).boundingBox()).y >= stage.y + stage.height - 1;
    assert.ok(stage.height >= 190 && await isBelowMap('.rail'));
    assert.ok(await clippedHeight(page, '.rail legend') <= 1);
    await primary.tap();
    await page.locator('.tracker .btn').tap();
    await stays('a hint');
    await page.touchscreen.tap(circle.x + circle.width / 2, circle.y + circle.height / 2);
    await page.locator('.menu:not(.held)').waitFor();
    assert.ok(await isBelowMap('.menu'));
    await stays('the menu');
    await page.locator('.menu [data-tool=crash]').tap();
    await page.locator('.time svg[role=slider]').press('End');
    await page.locator('.rail .why').waitFor();
    await stays('the feedback');
    assert.ok(await clippedHeight(page, '.rail legend, .rail .why') <= 1);
    await page.getByRole('radio').last().tap();
    await primary.tap();
    await page.locator('.keep').waitFor();
    await stays('the takeaway');
    assert.ok(await clippedHeight(page, '.rail legend, .rail .why') <= 1);
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), height);
    errors.none();
  });
}

slowTest('the goal and the tools appear only after the answer', async () => {
  const { page, errors } = await site.open('?scenario=lesson-leader-crashes');
  const { goal } = gallery().find(({ id }) => id === 'lesson-leader-crashes').lesson.steps[0];
  const giveaways = [page.getByText(goal.text, { exact: true }), page.locator('.tool-hint'), page.locator('.aims-at')];
  await page.getByRole('radio').first().check();
  assert.deepEqual(await Promise.all(giveaways.map((element) => element.count())), [0, 0, 0]);
  await page.locator('.rail > footer .btn.solid').click();
  await Promise.all(giveaways.map((element) => element.waitFor()));
  errors.none();
});

slowTest('on a phone, a question about the data shows the board, and a fault is injected on the map', async () => {
  const { page, errors } = await site.open('?scenario=lesson-load-balancing', phone(390, 750));
  await page.getByRole('button', { name: 'Board', exact: true, pressed: true }).waitFor();
  await page.locator('.stage[data-board=queue]').waitFor();
  await page.locator('.rail').getByRole('radio').first().check();
  await page.locator('.rail > footer .btn.solid').tap();
  await page.getByRole('button', { name: 'Map', exact: true, pressed: true }).waitFor();
  errors.none();
});

slowTest('a phone shows the map or the board, with the counters and the limit on faults', async () => {
  const { page, errors } = await site.open('?scenario=challenge-one-wire', phone(390, 750));
  const node = page.locator('.nodes [data-name=n1]');
  await page.locator('.stage[data-board=""]').waitFor();
  await page.locator('.counter').first().waitFor();
  await page.getByText('Faults used: 0 of 1').waitFor();
  const place = await node.boundingBox();
  await page.getByRole('button', { name: 'Board', exact: true }).tap();
  await page.locator('.stage[data-board=logs][data-problems="0"]').waitFor();
  assert.equal(await node.isVisible(), false);
  await page.getByRole('button', { name: 'Map', exact: true }).tap();
  await page.locator('.stage[data-board=""]').waitFor();
  assert.deepEqual(await node.boundingBox(), place);
  errors.none();
});
