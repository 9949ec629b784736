// A lesson or a story as a SCORM package, in a learning platform (LMS) whose runtime is the scorm-again library.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { linkTo } from './links.mjs';
import { problemsOf, solve } from './practice.mjs';
import { QUIZ, QUIZ_FILE, QUIZ_STORY, answer, completeSteps, stepIsOpen, totals } from './quiz.mjs';
import { slowTest } from './slow.mjs';
import { CLI, framed, ready, shot, suite } from './support.mjs';

const site = suite();
const RUNTIME = readFileSync(new URL('node_modules/scorm-again/dist/scorm12.min.js', import.meta.url), 'utf8');

/** Reads a file from a zip archive without compression. */
function unzip(archive, wanted) {
  for (let offset = 0; archive.readUInt32LE(offset) === 0x04034b50;) {
    const [size, nameLength] = [archive.readUInt32LE(offset + 18), archive.readUInt16LE(offset + 26)];
    const start = offset + 30 + nameLength + archive.readUInt16LE(offset + 28);
    const name = archive.toString('utf8', offset + 30, offset + 30 + nameLength);
    if (name === wanted) return archive.toString('utf8', start, start + size);
    offset = start + size;
  }
  return assert.fail(`the package has no ${wanted}`);
}

/** Packages the quiz, or what another command names, and returns the package's page. */
function packagePage(command = ['lesson', QUIZ_FILE]) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-scorm-'));
  const file = join(folder, 'lesson.zip');
  execFileSync(CLI, [...command, '--scorm', file, '--page', site.server.url]);
  const archive = readFileSync(file);
  rmSync(folder, { recursive: true });
  assert.match(unzip(archive, 'imsmanifest.xml'), /<schemaversion>1\.2<\/schemaversion>/);
  return unzip(archive, 'index.html');
}

/** The LMS's page. Like a server, it keeps only what has been committed, and it notes every rejected value. */
const platformPage = (record) => `<!doctype html><title>LMS</title><script src="/scorm-again.js"></script><script>
  window.API = new Scorm12API({ logLevel: 5 });
  window.committed = ${JSON.stringify(record)};
  API.loadFromJSON({ cmi: committed });
  window.rejected = [];
  window.values = {};
  const setValue = API.LMSSetValue;
  API.LMSSetValue = (name, value) => {
    const result = setValue.call(API, name, value);
    if (result !== 'true') rejected.push(name);
    values[name] = value;
    return result;
  };
  API.on('LMSCommit', () => {
    const { suspend_data, core: { lesson_status, exit, score } } = API.renderCMIToJSONObject().cmi;
    window.committed = { suspend_data, core: { lesson_status, exit, score: { raw: score.raw } } };
  });
</script><iframe src="/package" width="1000" height="640"></iframe>`;

/** Opens a browser. `launch` starts a sitting from a student's record, and `leave` returns the updated record. */
async function openBrowser(html = packagePage()) {
  const { page, errors } = await site.page();
  Object.assign(site.server.extra, { '/package': html, '/scorm-again.js': RUNTIME });
  const launch = async (record = {}) => {
    site.server.extra['/platform'] = platformPage(record);
    await page.goto(`${site.server.origin}/platform`);
    return framed(page);
  };
  const leave = async () => {
    // Messages from the lesson arrive asynchronously.
    await page.waitForTimeout(200);
    assert.deepEqual(await page.evaluate(() => window.rejected), []);
    errors.none();
    return page.evaluate(() => window.committed);
  };
  return { page, launch, leave };
}

/** Returns the fields of each interaction that the package has set in this sitting. */
async function interactions(page, ...fields) {
  const values = await page.evaluate(() => window.values);
  const rows = [];
  for (let index = 0; `cmi.interactions.${index}.id` in values; index++) rows.push(fields.map((field) => values[`cmi.interactions.${index}.${field}`]));
  return rows;
}

const notice = (page) => page.frameLocator('iframe').locator('#notice').innerText();
const outcome = ({ core }) => [core.lesson_status, core.score.raw];

test('five right answers over two sittings score 100, without browser storage', async () => {
  const { page, launch, leave } = await openBrowser();
  let lesson = await launch();
  await completeSteps(lesson, 1, 2, 3);
  const paused = await leave();
  assert.deepEqual([...outcome(paused), paused.core.exit], ['incomplete', '', 'suspend']);
  const keys = await page.evaluate(() => Object.keys(localStorage));
  assert.deepEqual(keys.filter((key) => /lessons|attempt/.test(key)), []);

  lesson = await launch(paused);
  await completeSteps(lesson, 4, 5);
  assert.deepEqual(await totals(lesson), ['5 of 5', '2 of 2']);
  assert.equal(await lesson.locator('.away, .rail a, .result-next').count(), 0, 'nothing leaves the lesson');
  await shot(page, 'result-scorm');
  const finished = await leave();
  assert.deepEqual(outcome(finished), ['completed', '100']);
  assert.match(await notice(page), /^Your score of 100% was saved/);
  assert.match(await page.evaluate(() => window.values['cmi.core.session_time']), /^00:0\d:\d\d$/);
  const results = await interactions(page, 'id', 'result');
  assert.deepEqual(results.filter(([id]) => id.endsWith('question')), [1, 2, 3, 4, 5].map((step) => [`step-${step}-question`, 'correct']));
  assert.deepEqual(results.filter(([id]) => id.endsWith('goal')).map(([, result]) => result), ['correct', 'correct']);

  // Practice does not change the grade.
  lesson = await launch(finished);
  assert.deepEqual(await totals(lesson), ['5 of 5', '2 of 2']);
  await lesson.locator('.rail > footer button').click();
  await answer(lesson, 'No');
  assert.deepEqual(outcome(await leave()), ['completed', '100']);
});

slowTest('a set of practice problems keeps a first answer over two sittings, and reports its score', async () => {
  const command = ['practice', 'set', '--kinds', 'raft-votes', '--count', '2'];
  const [, code] = /Code: (\S+)/.exec(execFileSync(CLI, command, { encoding: 'utf8' }));
  const { page, launch, leave } = await openBrowser(packagePage(command));
  let set = await launch();
  await set.getByRole('button', { name: 'Show the solution' }).click();
  const paused = await leave();
  assert.deepEqual(outcome(paused), ['incomplete', '']);
  set = await launch(paused);
  await set.getByText('Problem 2 of 2').waitFor();
  await solve(set, problemsOf(code)[1]);
  assert.deepEqual(outcome(await leave()), ['completed', '50']);
  assert.deepEqual(await interactions(page, 'id', 'result', 'student_response'), [
    ['problem-1-raft-votes', 'wrong', 'solution shown'],
    ['problem-2-raft-votes', 'correct', 'own answer'],
  ]);
});

slowTest('a preview records nothing, and a student learns of a failure to save', async () => {
  const { page, launch, leave } = await openBrowser();
  await completeSteps(await launch({ core: { lesson_mode: 'browse' } }), 1, 2, 3, 4, 5);
  await leave();
  assert.deepEqual(await page.evaluate(() => window.values), {});
  assert.match(await notice(page), /nothing is recorded/);

  const lesson = await launch();
  await page.evaluate(() => { window.API.LMSCommit = () => 'false'; });
  await answer(lesson, 'No');
  await leave();
  assert.match(await notice(page), /could not save/);
  const [[type, response, right, result]] = await interactions(page, 'type', 'student_response', 'correct_responses.0.pattern', 'result');
  assert.deepEqual([type, result, /^[a-h]$/.test(response), response === right], ['choice', 'wrong', true, false]);
});

slowTest('two students share a browser, and a first answer survives a reload and a break', async () => {
  const { page, launch, leave } = await openBrowser();
  // The same lesson outside the LMS leaves progress in the browser.
  await page.goto(site.server.url + execFileSync(CLI, ['link', 'encode', QUIZ_FILE], { encoding: 'utf8' }).trim());
  await ready(page);
  await completeSteps(page, 1);

  let lesson = await launch();
  await completeSteps(lesson, 1);
  await answer(lesson, 'No');
  await leave();
  const detached = page.waitForEvent('framedetached');
  await lesson.evaluate(() => { setTimeout(() => location.reload()); });
  await detached;
  await stepIsOpen(await framed(page), 2);
  const ann = await leave();

  await completeSteps(await launch(), 1, 2, 3, 4, 5);
  assert.deepEqual(outcome(await leave()), ['completed', '100']);

  lesson = await launch(ann);
  await completeSteps(lesson, 2, 3, 4, 5);
  assert.deepEqual(outcome(await leave()), ['completed', '80']);
});

slowTest('unreadable suspend_data starts the lesson over, and a worse retake keeps the recorded score', async () => {
  const { launch, leave } = await openBrowser();
  let lesson;
  for (const data of ['{"page": 7}&s=1', '1.abcd.00000000']) {
    lesson = await launch({ suspend_data: data, core: { lesson_status: 'passed', score: { raw: '90' } } });
    await stepIsOpen(lesson, 1);
    const record = await leave();
    assert.deepEqual([...outcome(record), record.suspend_data], ['passed', '90', data]);
  }
  await completeSteps(lesson, 1);
  await answer(lesson, 'No');
  await completeSteps(lesson, 2, 3, 4, 5);
  assert.deepEqual(await totals(lesson), ['4 of 5', '2 of 2']);
  assert.deepEqual(outcome(await leave()), ['passed', '90']);
});

slowTest('a package that relies on `answer` and `goal` messages, as the first ones did, still gets its score', async () => {
  const { launch, leave } = await openBrowser(packagePage().replace('&progress=', '&unused='));
  const lesson = await launch();
  await completeSteps(lesson, 1);
  await answer(lesson, 'No');
  await completeSteps(lesson, 2, 3, 4, 5);
  assert.deepEqual(outcome(await leave()), ['completed', '80']);
  // Such a package knows only the current sitting, so the next student has to start at the first step.
  await stepIsOpen(await launch(), 1);
});

slowTest('the package of an untitled lesson or story gives its frame a title', async () => {
  for (const [scenario, title] of [[QUIZ, 'Lesson'], [QUIZ_STORY, 'Watch and predict']]) {
    const { page } = await site.open(linkTo({ ...scenario, title: undefined }));
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('tab', { name: 'File' }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), page.locator('[data-save=scorm]').click()]);
    assert.ok(unzip(readFileSync(await download.path()), 'index.html').includes(`<title>${title}</title>`), title);
    await page.close();
  }
});

slowTest('a story that the page packages reports its first answers across sittings', async () => {
  const { page: author } = await site.open(linkTo(QUIZ_STORY));
  await author.getByRole('button', { name: 'Share', exact: true }).click();
  await author.getByRole('tab', { name: 'File' }).click();
  const [download] = await Promise.all([author.waitForEvent('download'), author.locator('[data-save=scorm]').click()]);
  const { launch, leave } = await openBrowser(unzip(readFileSync(await download.path()), 'index.html'));
  const answerNext = async (record, text) => {
    const story = await launch(record);
    await story.locator('.time svg[role=slider]').press('End');
    await story.locator('.quiz').getByRole('button', { name: text }).click();
    await story.locator('.quiz .right').waitFor();
    return leave();
  };
  const first = await answerNext({}, 'No');
  assert.equal(first.core.lesson_status, 'incomplete');
  const { core } = await answerNext(first, 'Yes');
  assert.deepEqual([core.lesson_status, core.score.raw], ['completed', '50']);
});
