// An embed keeps the reader's progress in the browser, whichever origin its host page has.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before } from 'node:test';
import { axe } from './axe.mjs';
import { button } from './editors.mjs';
import { linkTo } from './links.mjs';
import { QUIZ, QUIZ_STORY, answer, completeSteps, primaryButton, stepIsOpen, totals } from './quiz.mjs';
import { slowTest } from './slow.mjs';
import { CLI, SNIPPET_SANDBOX, ready, startServer, suite } from './support.mjs';

const site = suite();
let otherOrigin;
before(async () => { otherOrigin = await startServer(); });
after(() => otherOrigin?.close());
const HOSTS = { 'another origin': () => otherOrigin, 'the same origin': () => site.server };
/** Chromium's warning about a snippet on the same origin. */
const SANDBOX_WARNING = /can escape its sandboxing/;

/** The link that Share gives for a lesson, which always names a step. */
const lessonLink = (step = 1, lesson = QUIZ) => linkTo({ ...lesson, view: { step } });
const OTHER_LESSON = { ...QUIZ, title: 'Three questions', lesson: { ...QUIZ.lesson, steps: QUIZ.lesson.steps.slice(0, 3) } };
const iframe = (suffix, sandbox = SNIPPET_SANDBOX) =>
  `<iframe src="${site.server.url}?embed=1&amp;theme=light${suffix}" ${sandbox && `sandbox="${sandbox}"`} width="720" height="640"></iframe>`;
const element = (link) => `<script type="module" src="${site.server.url}embed.js"></script><netsplit-lab link="${link}" start="now"></netsplit-lab>`;

/** Visits a page of `server` with this content anew, and returns its embeds once they run. */
async function visit(page, server, content) {
  server.extra['/week'] = `<!doctype html><title>Week 1</title><body style="display:flex;margin:0">${content.replace('<netsplit-lab ', '$&style="width:720px" ')}`;
  await page.goto('about:blank');
  await page.goto(`${server.origin}/week`);
  const frames = [];
  await page.locator('iframe').first().waitFor();
  for (const handle of await page.locator('iframe').elementHandles()) frames.push(await handle.contentFrame());
  await Promise.all(frames.map(ready));
  return frames;
}

/** Runs `work`, and waits until the browser's storage has changed. `reader` is a page with netsplit's origin. */
async function untilStored(reader, work) {
  const stored = () => JSON.stringify(Object.entries(localStorage).filter(([name]) => /attempt|set/.test(name)).sort());
  const earlier = await reader.evaluate(stored);
  await work();
  for (let tries = 0; await reader.evaluate(stored) === earlier; tries += 1) {
    assert.ok(tries < 200, 'nothing was stored');
    await reader.waitForTimeout(50);
  }
}

/** Opens a page for the course, and beside it one that can read netsplit's storage. */
async function openBrowser() {
  const opened = await site.page();
  const reader = await opened.context.newPage();
  await reader.goto(`${site.server.url}manifest.webmanifest`);
  return { ...opened, reader };
}

async function startOver(frame, opener = 'Start over') {
  await button(frame, opener).click();
  await button(frame, 'Delete and start over').click();
  await frame.locator('.start-over').waitFor({ state: 'detached' });
}

for (const [origin, host] of Object.entries(HOSTS)) {
  slowTest(`the snippet from Share keeps the step and a wrong first answer on ${origin}`, async () => {
    const { page, reader, errors } = await openBrowser();
    await page.goto(site.server.url + linkTo(QUIZ));
    await button(page, 'Share').click();
    await page.getByRole('tab', { name: 'Embed' }).click();
    const snippet = await page.locator('.snippet').textContent();

    let [frame] = await visit(page, host(), snippet);
    await untilStored(reader, () => completeSteps(frame, 1));
    await stepIsOpen(frame, 2);
    await untilStored(reader, () => answer(frame, 'No'));
    [frame] = await visit(page, host(), snippet);
    await completeSteps(frame, 2, 3, 4, 5);
    assert.deepEqual(await totals(frame), ['4 of 5', '2 of 2']);
    errors.none(SANDBOX_WARNING);
  });

  slowTest(`a finished lesson reopens at its result until the reader starts over, in an element on ${origin}`, async () => {
    const { page, reader, errors } = await openBrowser();
    const content = element(lessonLink(1, { ...QUIZ, lesson: { steps: [{ ...QUIZ.lesson.steps[1], question: QUIZ.lesson.steps[0].question }] } }));
    let [frame] = await visit(page, host(), content);
    assert.equal(await frame.locator('.start-over').count(), 0);
    await untilStored(reader, () => answer(frame, 'No'));
    await untilStored(reader, () => answer(frame, 'Yes'));
    [frame] = await visit(page, host(), content);
    assert.deepEqual(await totals(frame), ['0 of 1']);

    await button(frame, 'Start over').click();
    await page.keyboard.press('Escape');
    await button(frame, 'Delete and start over').waitFor({ state: 'hidden' });
    await untilStored(reader, () => startOver(frame));
    await stepIsOpen(frame, 1);
    [frame] = await visit(page, host(), content);
    await answer(frame, 'Yes');
    await primaryButton(frame).click();
    assert.deepEqual(await totals(frame), ['1 of 1']);
    errors.none();
  });

  slowTest(`an embed on ${origin} reaches only the progress of embeds`, async () => {
    const { page, reader } = await openBrowser();
    await page.goto(site.server.url + linkTo(QUIZ));
    await completeSteps(page, 1);
    await reader.evaluate(() => localStorage.setItem('netsplit-embedded-code-echo', 'my solution'));
    const stored = () => reader.evaluate(() => ({ ...localStorage }));
    const ownWork = await stored();

    const [frame] = await visit(page, host(), iframe(lessonLink()));
    await stepIsOpen(frame, 1);
    await untilStored(reader, () => answer(frame, 'No'));
    await untilStored(reader, () => startOver(frame));
    const reached = await frame.evaluate((names) => names.filter((name) => {
      parent.postMessage({ ns: 'netsplit-progress/1', type: 'write', name, text: 'changed' }, '*');
      return globalThis.netsplitProgress.read(name) || globalThis.netsplitProgress.write(name, 'changed');
    }), Object.keys(ownWork));
    assert.deepEqual(reached, []);
    // Once this is stored, the host page has handled the earlier messages too.
    await untilStored(reader, () => answer(frame, 'No'));
    const afterward = await stored();
    assert.deepEqual({ ...afterward, ...ownWork }, afterward);
  });

  slowTest(`an embed on ${origin} says that the storage is full, until there is room again`, async () => {
    const { page, reader } = await openBrowser();
    await reader.evaluate(() => {
      for (let size = 2 ** 22; size >= 1; size /= 2) {
        try {
          localStorage.setItem('filler', (localStorage.filler ?? '') + 'x'.repeat(size));
        } catch {
          // A smaller piece may still fit.
        }
      }
    });
    let [frame] = await visit(page, host(), iframe(lessonLink(4)));
    await answer(frame, 'No');
    await frame.getByRole('alert').getByText('Your progress here is not saved').waitFor();
    await button(frame, 'Not saved').click();
    await frame.getByRole('dialog').getByText('Your progress here is not saved').waitFor();
    await button(frame, 'Close').click();

    await reader.evaluate(() => localStorage.removeItem('filler'));
    await untilStored(reader, () => completeSteps(frame, 4));
    await button(frame, 'Start over').waitFor();
    [frame] = await visit(page, host(), iframe(lessonLink(4)));
    await completeSteps(frame, 5);
    assert.equal((await totals(frame))[0], '1 of 5');
  });
}

for (const [name, host, sandbox] of [...Object.entries(HOSTS), ['the same origin without a sandbox', () => site.server, '']]) {
  slowTest(`two lessons on one page keep their own progress on ${name}`, async () => {
    const { page, reader } = await openBrowser();
    const content = iframe(lessonLink(), sandbox) + iframe(lessonLink(1, OTHER_LESSON), sandbox);
    let [first, second] = await visit(page, host(), content);
    await untilStored(reader, () => completeSteps(first, 1));
    await untilStored(reader, () => completeSteps(second, 1));
    [first, second] = await visit(page, host(), content);
    await Promise.all([stepIsOpen(first, 2), stepIsOpen(second, 2)]);
    await untilStored(reader, () => startOver(first));
    await untilStored(reader, () => answer(second, 'No'));
    [first, second] = await visit(page, host(), content);
    await Promise.all([stepIsOpen(first, 1), stepIsOpen(second, 2)]);
  });
}

slowTest('a second embed of a lesson begins at its own step, and does not bring deleted answers back', async () => {
  const { page, reader } = await openBrowser();
  const content = iframe(lessonLink(1)) + iframe(lessonLink(3));
  let [first, second] = await visit(page, site.server, content);
  await untilStored(reader, () => completeSteps(first, 1));
  [first, second] = await visit(page, site.server, content);
  await Promise.all([stepIsOpen(first, 2), stepIsOpen(second, 3)]);
  await untilStored(reader, () => startOver(first));
  await untilStored(reader, () => answer(second, 'No'));
  [first] = await visit(page, site.server, content);
  await stepIsOpen(first, 1);
});

slowTest('progress that an earlier embed stored opens again, unless the host page passes its own', async () => {
  const { page, reader } = await openBrowser();
  // The lesson has changed since, so only the number of completed steps applies.
  await reader.evaluate(() => localStorage.setItem('netsplit-embedded-lessons', 'lesson-logical-time 2\n'));
  const position = async (suffix) => {
    const [frame] = await visit(page, otherOrigin, iframe(`&amp;scenario=lesson-logical-time${suffix}`));
    return { frame, text: await frame.locator('.lesson-position').textContent() };
  };
  const hosted = await position('#progress=');
  assert.match(hosted.text, /step 1 of/);
  assert.equal(await hosted.frame.locator('.start-over').count(), 0);
  const { frame, text } = await position('');
  assert.match(text, /step 3 of/);
  await button(frame, 'Start over').click();
  assert.deepEqual((await axe(page, { within: [['iframe', '.start-over']] })).map(({ id }) => id), []);
  await button(frame, 'Delete and start over').click();
  await frame.getByText(/step 1 of/).waitFor();
  assert.match((await position('')).text, /step 1 of/);
});

slowTest('a snippet without allow-same-origin says that it cannot save, and the preview in Share does not', async () => {
  const { page, errors } = await site.page();
  const [frame] = await visit(page, otherOrigin, iframe(lessonLink(), 'allow-scripts'));
  await completeSteps(frame, 1);
  await button(frame, 'Not saved').waitFor();
  await startOver(frame, 'Not saved');
  await stepIsOpen(frame, 1);

  await page.goto(site.server.url + linkTo(QUIZ));
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'Embed' }).click();
  const preview = page.frameLocator('.preview iframe');
  await preview.getByRole('radio', { name: 'No' }).press('Space');
  await button(preview, 'Submit').press('Enter');
  await button(preview, 'Start over').waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes('embedded'))), []);
  errors.none();
});

slowTest('an embedded story keeps its answers', async () => {
  const { page, reader, errors } = await openBrowser();
  const skipToQuestion = async (frame, number) => {
    await frame.locator('.time svg[role=slider]').press('End');
    await frame.getByText(`Question ${number} of 2`).waitFor();
  };
  let [frame] = await visit(page, otherOrigin, iframe(linkTo(QUIZ_STORY)));
  await skipToQuestion(frame, 1);
  await untilStored(reader, () => frame.locator('.quiz').getByRole('button', { name: 'No' }).click());
  [frame] = await visit(page, otherOrigin, iframe(linkTo(QUIZ_STORY)));
  await skipToQuestion(frame, 2);
  await startOver(frame);
  await skipToQuestion(frame, 1);
  errors.none();
});

slowTest('an embedded set of problems keeps its answers', async () => {
  const { page, reader, errors } = await openBrowser();
  const [, code] = /Code: (\S+)/.exec(execFileSync(CLI, ['practice', 'set', '--kinds', 'raft-votes', '--count', '2'], { encoding: 'utf8' }));
  const content = iframe(`#practice/set/${code}`);
  let [frame] = await visit(page, otherOrigin, content);
  await untilStored(reader, () => button(frame, 'Show the solution').click());
  [frame] = await visit(page, otherOrigin, content);
  await frame.locator('.practice-verdict').waitFor();
  await startOver(frame);
  [frame] = await visit(page, otherOrigin, content);
  await button(frame, 'Show the solution').waitFor();
  errors.none();
});
