// What a screen reader hears in stories and lessons, and about partitions.

import assert from 'node:assert/strict';
import { linkTo } from './links.mjs';
import { QUIZ, QUIZ_STORY, answer, primaryButton, reachGoal, stepIsOpen } from './quiz.mjs';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';
import { expandTimeline } from './workbench.mjs';

const site = suite();

/** Waits for a text in a live region that has been there since the page loaded. */
const hears = (page, hasText) => page.locator('body > [aria-live]', { hasText }).waitFor({ state: 'attached' });

for (const [place, query] of [['the page', '?autoplay=0'], ['an embed', '?embed=1&autoplay=0']]) {
  slowTest(`a story's question, end card and score are announced in ${place}`, async () => {
    const ending = { headline: 'The cluster recovered', cause: 'Four nodes were left.' };
    const { page, errors } = await site.open(query + linkTo({ ...QUIZ_STORY, moments: QUIZ_STORY.moments.slice(1), ending }), { story: true });
    const skip = () => page.locator('.time svg[role=slider]').press('End');
    await skip();
    await hears(page, 'Will it recover? Yes. No.');
    await page.locator('.quiz').getByRole('button', { name: 'Yes' }).click();
    await page.locator('.quiz').getByRole('status').getByText('A majority is left.').waitFor();
    await page.getByRole('button', { name: 'Continue' }).click();
    await skip();
    await hears(page, /The cluster recovered\. .*Four nodes were left\. .*1 of 1/);
    errors.none();
  });

  slowTest(`a lesson's task, feedback and result are announced in ${place}`, async () => {
    const { page, errors } = await site.open(query + linkTo({ ...QUIZ, lesson: { steps: QUIZ.lesson.steps.slice(0, 2) } }));
    await answer(page, 'Yes');
    await hears(page, 'Crash n2');
    await page.locator('.nodes button[data-name=n2]').press('Space');
    await page.locator('.menu [data-tool=crash]').click();
    await reachGoal(page);
    await primaryButton(page).click();
    await stepIsOpen(page, 2);
    await answer(page, 'No');
    await hears(page, 'It is yes.');
    await answer(page, 'Yes');
    await page.getByRole('button', { name: /result/i }).waitFor();
    await primaryButton(page).click();
    await hears(page, '1 of 2');
    errors.none();
  });
}

slowTest('partitions and cut links are put into words', async () => {
  const faults = [{ at: '1s', kind: 'partition', groups: [['n1', 'n2'], ['n3', 'n4', 'n5']] }, { at: '1s', kind: 'one_way', link: 'n3>n4' }];
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'raft', duration: '4s', faults, view: { cursor: { time: '2s' } } })}`);
  await page.getByRole('group', { name: /^Cluster.*cut off from.*n1 and n2/ }).waitFor();
  await expandTimeline(page);
  await page.getByRole('button', { name: /^Fault: .*n1 and n2 are cut off from n3, n4 and n5/ }).waitFor();
  await page.getByRole('button', { name: /^Fault: .* from n3 to n4/ }).waitFor();
  await page.locator('.nodes button[data-name=n3]').press('Space');
  await page.getByRole('menuitem', { name: /n1 and n2 are cut off/ }).waitFor();
  assert.doesNotMatch(await page.locator('#app').ariaSnapshot(), /n\d ?[|→>] ?n\d/);
  errors.none();
});
