// Lessons and challenges: each is done to its end by pointer and by keys alone, the wrong thing first; the course; an embed.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { clickNode, drawn, SOAK, framed, ready, shot, skip, suite } from './support.mjs';
import { menuItem, nodeMenu, runMenu } from './workbench.mjs';

const site = suite({ '/host': '' });
const FOLDER = new URL('../../crates/lab/lessons/', import.meta.url);
const LESSONS = readdirSync(FOLDER).map((file) => ({
  id: file.replace('.json', ''),
  ...JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')),
}));
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const menuLabels = (page) => page.locator('.menu .mi > span').filter({ visible: true })
  .evaluateAll((labels) => labels.map((label) => label.firstChild.textContent));
const audit = async (page) => (await axe(page)).map((found) => `${found.id}: ${found.nodes[0].html.slice(0, 160)}`);

/** A hand that presses with the pointer, or with keys alone. */
const hand = (page, keys) => async (what) => {
  if (!keys) return what.click();
  // Focus and key in one go: the page has its own idea of where the focus belongs.
  return what.press(await what.getAttribute('type') === 'radio' ? 'Space' : 'Enter');
};

const UNITS = { s: 1e9, ms: 1e6 };
/** "1500ms" in ns. */
const nanos = (span) => UNITS[span.replace(/[\d.]+/, '')] * Number.parseFloat(span);
const time = (page) => page.locator('[data-time]').first().getAttribute('data-time').then(Number);
const stepIsOpen = (page, number) => page.locator('.run-bar').getByText(`step ${number} of`).waitFor();
const blur = (page) => page.evaluate(() => document.activeElement.blur());

/** Lets so much time pass (ns), tenth of a second by tenth. */
const wait = async (page, keys, span) => {
  if (span < 1e8) return;
  await blur(page);
  const to = await time(page) + span;
  if (keys) for (let at = 0; at < span; at += 1e8) await page.keyboard.press('Shift+ArrowRight');
  else await skip(page, Math.ceil(span / 1e8));
  await page.waitForFunction((to) => Number(document.querySelector('[data-time]').dataset.time) >= to - 1e6, to);
};

/** Goes to the end of the run, or as far as the goal lets it; nowhere where that is reached. */
const end = async (page) => {
  const settled = page.locator('.tracker').getByText(/reached at/).or(page.getByText('your goal is not met')).first();
  for (let tries = 0; tries < 12 && !await settled.count(); tries++) {
    await page.locator('.time svg[role=slider]').first().press('End');
    await settled.waitFor({ timeout: 5_000 }).catch(() => undefined);
  }
};

/** Activates a node, or a design's part. */
const activate = (page, keys, name) => {
  const button = page.locator(`.nodes button[data-name=${name}], [data-part=${name}] .build-face`);
  return keys ? button.press('Space') : clickNode(button);
};

/** Cuts these nodes off from the others. A node is marked once it is picked, so that a lost key is seen. */
const cutOff = async (page, keys, names) => {
  await hand(page, keys)(page.locator('.tool-row [data-tool=partition]'));
  await page.locator('.aimbar').waitFor();
  for (const name of names) {
    const marked = page.locator(`.nodes button[data-name=${name}][aria-pressed=true], [data-part=${name}].selected`);
    for (let tries = 0; tries < 3; tries += 1) {
      await activate(page, keys, name);
      if (await marked.waitFor({ timeout: 4000 }).then(() => true, () => false)) break;
    }
  }
  await hand(page, keys)(page.getByRole('button', { name: 'Apply' }));
  await page.locator('.aimbar').waitFor({ state: 'detached' });
};

/** Breaks something, mends it, or has servers come and go: in the menu of a node, or in the tool row. */
const does = async (page, keys, { kind, node, link, groups, replicas, statement, host }) => {
  const press = hand(page, keys);
  if (['scale', 'set_image', 'rollout_undo', 'rollout_restart', 'drain_node', 'delete_pod'].includes(kind)) {
    const kubectl = page.locator('.kubectl');
    await press(page.locator('.kubectl-open'));
    await press(page.locator(`.menu [data-command=${kind}]`));
    if (replicas) await kubectl.getByLabel('Replicas').fill(String(replicas));
    await press(kubectl.getByRole('button', { name: 'Run', exact: true }));
    return;
  }
  if (statement) {
    const field = page.getByRole('textbox', { name: /^Session / }).nth(Number(node.slice(1)) - 1);
    await field.fill(statement);
    await field.press('Enter');
  } else if (kind === 'heal') {
    await press(page.locator('.tool-row [data-tool=heal]'));
  } else if (groups) {
    // One line after the other: the largest group is what is left.
    for (const side of groups.toSorted((a, b) => a.length - b.length).slice(0, -1)) await cutOff(page, keys, side);
  } else {
    const [from, to] = link?.split(/<?>/) ?? [];
    // Any server offers to add another, and any client offers the faults of the traffic.
    const server = kind === 'add_node' && await page.locator('.nodes button:not([data-name^=c])').last().getAttribute('data-name');
    await activate(page, keys, server || (from ?? node ?? 'c1'));
    await press(page.locator(`.menu [data-tool=${host ? 'power_cut' : kind}]`));
    if (to) await press(page.getByRole('menuitem', { name: `${from} to ${to}`, exact: true }));
    await page.locator('.menu').waitFor({ state: 'detached' });
  }
};

/** Enters a design's settings. The step shows one switch or text field for each, in the order of their names. */
const enter = async (page, keys, params) => {
  const controls = page.locator('.settings').locator('[role=switch], input[type=text]');
  for (const [index, name] of Object.keys(params).toSorted().entries()) {
    const [control, value] = [controls.nth(index), params[name]];
    if (typeof value !== 'boolean') {
      await control.fill(String(value));
      await control.press('Enter');
    } else if (await control.isChecked() !== value) await hand(page, keys)(control);
    await drawn(page);
  }
};

/** Sets the one thing that the step shows: to the algorithm, or to the value of a parameter that is among its entries. */
const set = async (page, keys, { algorithm, params = {} }, initialParams) => {
  if (await page.locator('.app.design').count()) return enter(page, keys, params);
  const list = page.locator('.settings select');
  await page.locator('.settings').waitFor();
  if (!await list.count()) {
    return enter(page, keys, Object.fromEntries(Object.entries(params).filter(([name, value]) => !isDeepStrictEqual(value, initialParams[name]))));
  }
  const entries = await list.locator('option').evaluateAll((all) => all.map((entry) => entry.value));
  const wanted = [algorithm, ...Object.values(params)].find((value) => entries.includes(value));
  if (!keys) return list.selectOption(wanted);
  await list.focus();
  for (const key of ['Home', ...entries.map(() => 'ArrowDown')]) {
    if (await list.inputValue() === wanted) return undefined;
    await page.keyboard.press(key);
  }
  return assert.equal(await list.inputValue(), wanted);
};

/** Does what a goal's solution says, when it says so. */
const solve = async (page, keys, { system, heal, faults = [], actions = [] } = {}, initialParams = {}) => {
  if (system) await set(page, keys, system, initialParams);
  const mend = heal ? [{ at: heal, kind: 'heal' }] : [];
  let now = 0;
  for (const deed of [...faults, ...actions, ...mend].toSorted((a, b) => nanos(a.at) - nanos(b.at))) {
    await wait(page, keys, nanos(deed.at) - now);
    now = nanos(deed.at);
    await does(page, keys, deed);
  }
};

/** Answers a question: the first wrong answer, or the right one. */
const answer = async (panel, press, question, right) => {
  const at = question.answers.findIndex((answer) => Boolean(answer.right) === right);
  const radio = panel.getByRole('radio').nth(at);
  // A new step takes the focus to its title, perhaps while the key is down.
  for (let tries = 0; tries < 3 && !await radio.isChecked(); tries++) await press(radio);
  await press(panel.getByRole('button', { name: /^Submit/, disabled: false }));
  return question.answers[at];
};

/** Does a lesson to its end; in each step the wrong thing first: nothing where there is something to do, and a wrong answer. */
const play = async (lesson, keys) => {
  const { page, errors } = await site.open(`?scenario=${lesson.id}`);
  const panel = page.getByRole('complementary', { name: 'Lesson' });
  const press = hand(page, keys);
  const steps = lesson.lesson.steps;
  for (const [at, { question, goal, takeaway, run }] of steps.entries()) {
    if (at > 0) await press(panel.getByRole('button', { name: 'Next step' }));
    if (steps.length > 1) await stepIsOpen(page, at + 1);
    const wrong = question && await answer(panel, press, question, false);
    if (goal?.solution) {
      await end(page);
      await panel.getByText('your goal is not met').waitFor({ timeout: 60_000 });
      const over = await time(page);
      await press(panel.getByRole('button', { name: 'Restart step' }));
      await page.waitForFunction((over) => Number(document.querySelector('[data-time]').dataset.time) < over, over);
      await solve(page, keys, goal.solution, run?.system?.params);
    }
    if (goal) {
      await end(page);
      await page.locator('.tracker').getByText(/reached at/).waitFor({ timeout: 60_000 });
    }
    if (question) {
      // It stays open and says why.
      await panel.getByText(wrong.why).waitFor();
      assert.equal(await panel.getByRole('button', { name: 'Next step' }).count(), 0);
      await answer(panel, press, question, true);
    }
    await panel.getByText(takeaway).waitFor();
  }
  await press(panel.getByRole('button', { name: 'Show result' }));
  await panel.locator('.lesson-result').waitFor();
  errors.none();
};

// A native test solves every lesson. These use each kind of control: questions, settings, and tools for nodes, links,
// partitions and traffic.
const SAMPLE = ['lesson-last-writer', 'challenge-last-ticket', 'challenge-three-copies', 'lesson-latency', 'lesson-on-call'];

// Both hands at the same time: most of it is waiting for the page.
for (const lesson of LESSONS.filter(({ id }) => SOAK || SAMPLE.includes(id))) {
  slowTest(`${lesson.id} is done to its end by pointer and by keys alone, the wrong thing first`, () =>
    Promise.all([play(lesson, false), play(lesson, true)]));
}

slowTest('what the page shows reaches the goal', async () => {
  const { page, errors } = await site.open('?scenario=challenge-three-copies&speed=100');
  const tracker = page.locator('.tracker');
  const [hint, show] = [/^Hint/, 'Show solution'].map((name) => tracker.getByRole('button', { name }));
  while (await hint.or(show).textContent() !== 'Show solution') await hint.click();
  await show.click();
  await tracker.getByText(/reached at/).waitFor({ timeout: 60_000 });
  errors.none();
});

/** A lesson of which so many steps are done already. */
const after = async (id, done, options) => {
  const lesson = LESSONS.find((lesson) => lesson.id === id);
  const { page, errors } = await site.page(options);
  const line = `${id} ${done}\n`;
  await page.addInitScript((line) => localStorage.setItem('netsplit-lessons', line), line);
  await page.goto(`${site.server.url}?scenario=${id}`);
  await ready(page);
  const panel = page.getByRole('complementary', { name: 'Lesson' });
  await stepIsOpen(page, done + 1);
  return { page, errors, panel, step: lesson.lesson.steps[done] };
};

slowTest('a lost write is seen, so is what success looks like, and a speed by hand ends with its step', async () => {
  const { page, errors, panel, step } = await after('lesson-write-vanishes', 3);
  const press = hand(page, false);
  const says = (words) => page.locator(`.nodes [data-name=n1][aria-label*="${words}"]`).waitFor({ state: 'attached' });
  await says('only on this node');
  await answer(panel, press, step.question, true);
  await panel.getByRole('button', { name: 'What success looks like' }).click();
  await panel.getByRole('img', { name: /acknowledged writes lost/ }).waitFor();
  await shot(page, 'lesson-success');
  const pace = (name) => page.waitForFunction((auto) =>
    (document.querySelector('.speed').textContent === 'Speed: Auto') === auto, name === 'Auto');
  await pace('Auto');
  await blur(page);
  await page.keyboard.press(']');
  await pace('Manual');
  await solve(page, false, step.goal.solution);
  await end(page);
  await says('acknowledged writes lost');
  await shot(page, 'lesson-lost');
  await press(panel.getByRole('button', { name: 'Next step' }));
  await pace('Auto');
  await answer(panel, press, LESSONS.find(({ id }) => id === 'lesson-write-vanishes').lesson.steps[4].question, true);
  // Of the set-up the step shows what it asks for, and nothing else.
  await panel.getByRole('combobox', { name: 'Replication' }).waitFor();
  assert.equal(await panel.getByRole('combobox').count(), 1);
  errors.none();
});

slowTest('a phone has the setting of a step in its card', async () => {
  const { page, errors, panel, step } = await after('lesson-write-vanishes', 4, PHONE);
  await answer(panel, hand(page, false), step.question, true);
  const list = panel.getByRole('combobox', { name: 'Replication' });
  await list.selectOption('synchronous');
  await page.waitForFunction(() => document.querySelector('.settings select').value === 'synchronous');
  await list.scrollIntoViewIfNeeded();
  const [card, box] = [await panel.boundingBox(), await list.boundingBox()];
  assert.ok(box.y >= card.y && box.y + box.height <= card.y + card.height, JSON.stringify({ card, box }));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
  errors.none();
});

slowTest('on a phone, a lesson with panels offers its tabs, and the next step starts uncovered', async () => {
  const { page, errors, panel, step } = await after('lesson-what-happened', 3, PHONE);
  const press = hand(page, false);
  assert.equal((await panel.boundingBox()).width, PHONE.viewport.width);
  await answer(panel, press, step.question, true);
  assert.equal(await page.locator('[data-playing]').getAttribute('data-playing'), 'false');
  await page.getByRole('button', { name: 'Details' }).tap();
  await page.getByRole('tab', { name: 'Events' }).tap();
  await page.getByRole('tabpanel', { name: 'Events' }).waitFor();
  await page.getByRole('tab', { name: 'Diagram' }).tap();
  await page.locator('.drawer-close').tap();
  await page.locator('.app.times:not(:has(.drawer))').waitFor();
  await end(page);
  await panel.getByRole('button', { name: 'Next step' }).tap();
  await answer(panel, press, LESSONS.find(({ id }) => id === 'lesson-what-happened').lesson.steps[4].question, true);
  await page.locator('.app:not(.times) .tool-row [data-tool=heal]').waitFor();
  errors.none();
});

slowTest('on a phone, a partition is made by tapping its nodes and Apply', async () => {
  const { page, errors } = await site.open('?scenario=challenge-two-leaders', PHONE);
  await does(page, false, LESSONS.find(({ id }) => id === 'challenge-two-leaders').lesson.steps[0].goal.solution.faults[0]);
  await page.locator('.play').tap();
  await page.locator('.keep').waitFor({ timeout: 60_000 });
  errors.none();
});

test('time waits for an answer, tools come one after the other, and a reload finds the step', async () => {
  const { page, errors } = await site.open('?scenario=lesson-leader-crashes');
  const panel = page.getByRole('complementary', { name: 'Lesson' });
  await page.locator('.run-bar').getByText('Lesson 9, step 1 of 5').waitFor();
  assert.deepEqual(await audit(page), []);
  await shot(page, 'lesson');
  await page.locator('.play').click();
  await page.getByText('Answer the question first.').waitFor();
  assert.equal(await page.locator('[data-playing]').getAttribute('data-playing'), 'false');
  const press = hand(page, false);
  const { question, goal } = LESSONS.find((lesson) => lesson.id === 'lesson-leader-crashes').lesson.steps[0];
  await answer(panel, press, question, true);
  await page.locator('#app').getByText('Select a node in the picture. This step allows: Crash.').waitFor();
  await nodeMenu(page, 'n2');
  assert.deepEqual(await menuLabels(page), ['Crash', 'Fault options…']);
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('.tool-row button').count(), 0);
  await runMenu(page);
  assert.deepEqual(await menuLabels(page), ['Notes on this run', 'About this model', 'Undo', 'Redo']);
  await page.keyboard.press('Escape');
  await page.keyboard.press('p');
  await page.getByText('This step does not allow that.').waitFor();
  await solve(page, false, goal.solution);
  await end(page);
  await panel.getByRole('button', { name: 'Next step' }).click();
  await stepIsOpen(page, 2);
  await page.reload();
  await stepIsOpen(page, 2);
  await shot(page, 'lesson-second');
  errors.none();
});

slowTest('a lesson that a user wrote offers its own tools, with a duration and parameters', async () => {
  const goal = { text: 'Crash n3', when: [{ fact: 'state', becomes: 'crashed', node: 'n3' }] };
  const steps = [{ text: 'Try the tools.', at: '1s', tools: ['pause', 'loss', 'settings', 'panels', 'heal'], goal }];
  const system = { pattern: 'leader_election', algorithm: 'raft', nodes: 3 };
  const { page, errors } = await site.open(linkTo({ version: 1, title: 'My lesson', duration: '4s', system, lesson: { steps } }));
  await page.locator('#app').getByText('Select a node in the picture. This step allows: Pause, Message loss.').waitFor();
  for (const name of ['All settings', 'Heal', 'Details']) await page.locator('.tool-row').getByRole('button', { name }).waitFor();
  await nodeMenu(page, 'n1');
  assert.deepEqual(await menuLabels(page), ['Pause', 'Message loss', 'Fault options…', 'Inspect']);
  await menuItem(page, 'Fault options').click();
  assert.deepEqual(await page.locator('[data-kind]').allTextContents(), ['Pause', 'Message loss']);
  await page.locator('.faultlist label.line input').fill('200ms');
  await page.keyboard.press('Tab');
  await page.locator('.dlg footer .solid').click();
  await wait(page, false, 1e8);
  await page.locator('.nodes [data-name=n1][aria-label*=paused i]').waitFor({ state: 'attached' });
  await wait(page, false, 2e8);
  await page.locator('.nodes [data-name=n1]:not([aria-label*=paused i])').waitFor({ state: 'attached' });
  errors.none();
});

slowTest('the course says what is done, and leads on', async () => {
  const { page, errors } = await site.open('#course');
  await page.getByRole('heading', { name: 'Distributed Systems 101' }).waitFor();
  assert.deepEqual(await audit(page), []);
  await shot(page, 'course');
  await page.getByRole('link', { name: 'Start lesson 1' }).waitFor();
  await page.locator('[data-scenario=lesson-leader-crashes]').click();
  await page.getByRole('complementary', { name: 'Lesson' }).waitFor();
  errors.none();
});

slowTest('a phone has the step below the picture, and everything within reach', async () => {
  const { page, errors } = await site.open('?scenario=lesson-leader-crashes', { ...PHONE, colorScheme: 'light' });
  const panel = page.getByRole('complementary', { name: 'Lesson' });
  const [words, stage] = [await panel.boundingBox(), await page.locator('.stage').boundingBox()];
  assert.ok(stage.y + stage.height <= words.y + 1 && stage.height > 120, JSON.stringify({ words, stage }));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
  await shot(page, 'lesson-phone');
  await page.goto(`${site.server.url}#course`);
  await page.getByRole('heading', { name: 'Distributed Systems 101' }).waitFor();
  await shot(page, 'course-phone');
  errors.none();
});

slowTest('the page around an embed hears of answers and goals', async () => {
  site.server.extra['/host'] = `<!doctype html><title>A lecture</title>
    <iframe src="${site.server.url}?embed=1&scenario=lesson-leader-crashes" width="900" height="560"></iframe>
    <script>
      const told = [];
      addEventListener('message', ({ data, ports }) => {
        if (data?.ns === 'netsplit/1') ports[0].onmessage = ({ data }) => told.push(data);
      });
    </script>`;
  const { page, errors } = await site.page();
  await page.goto(`${site.server.origin}/host`);
  const frame = await framed(page);
  const panel = frame.getByRole('complementary', { name: 'Lesson' });
  const { question, goal } = LESSONS.find((lesson) => lesson.id === 'lesson-leader-crashes').lesson.steps[0];
  await answer(panel, (what) => what.click(), question, true);
  await does(frame, false, goal.solution.faults[0]);
  // A deed may reach the goal at once.
  const [go, next] = ['Play', 'Next step'].map((name) => panel.getByRole('button', { name, exact: true }));
  await go.or(next).waitFor();
  if (await go.count()) await go.click();
  await next.waitFor();
  await shot(page, 'lesson-embed');
  const told = await page.evaluate(() => told.filter(({ type }) => type === 'answer' || type === 'goal'));
  assert.deepEqual(told.map(({ ns, ...rest }) => rest), [
    { type: 'answer', step: 1, chosen: 3, right: true },
    { type: 'goal', id: 1, reached: true },
  ]);
  errors.none();
});

slowTest('counters, warnings and the board\'s events do not give away an answer', async () => {
  const openStep = async (id, step) => {
    const { id: _, ...scenario } = LESSONS.find((lesson) => lesson.id === id);
    const { page } = await site.open(linkTo({ ...scenario, view: { step } }));
    await stepIsOpen(page, step);
    const panel = page.getByRole('complementary', { name: 'Lesson' });
    return { page, submit: () => answer(panel, (what) => what.click(), scenario.lesson.steps[step - 1].question, true) };
  };
  const writes = await openStep('lesson-write-vanishes', 1);
  await writes.page.locator('.counter-bar').waitFor({ state: 'attached' });
  assert.equal(await writes.page.locator('.counter-bar').isVisible(), false);
  await writes.submit();
  await writes.page.locator('.counter-bar').waitFor();

  const events = await openStep('lesson-logical-time', 2);
  await events.page.locator('[data-target][data-id=B1]').click();
  await events.page.getByText('Answer the question first.').first().waitFor();
  await events.submit();
  await events.page.locator('[data-target][data-id=B1]').click();
  await events.page.getByRole('button', { name: 'A3 (Concurrent)' }).waitFor();

  const breaker = await openStep('lesson-cascading-failures', 7);
  await breaker.submit();
  assert.equal(await breaker.page.getByText('has no effect').count(), 0);
});
