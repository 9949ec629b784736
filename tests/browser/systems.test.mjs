// The decisive moment of one story per system, in a rotation of layouts, themes and languages.
// The native tests check the geometry of every moment. This file checks that the page shows it.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { sample, slowTest } from './slow.mjs';
import { drawn, gallery, shot, suite } from './support.mjs';

const site = suite();
const SYSTEMS = new URL('../../crates/protocols/systems/', import.meta.url);

/** `stage` is the smallest size of the canvas (CSS px). Only the desktop has to show every subject. */
const LAYOUTS = [
  { name: 'desktop', viewport: { width: 1366, height: 768 }, stage: [1366, 470], showsAllSubjects: true },
  { name: 'embed', viewport: { width: 720, height: 644 }, stage: [720, 300], query: '&embed=1' },
  { name: 'phone', viewport: { width: 390, height: 844 }, stage: [390, 440] },
  { name: 'presentation', viewport: { width: 1366, height: 768 }, stage: [1366, 480], key: 'a' },
];
const LANGUAGES = ['en', 'de', 'es'];
const THEMES = ['dark', 'light'];
/** Every seventh system is audited, which reaches each layout. */
const AUDIT_INTERVAL = 7;

const UNITS = { ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
/** Converts a time such as "4.5s", "200ms" or "2h15m" to nanoseconds. */
const nanoseconds = (time) => [...time.matchAll(/([\d.]+)([a-z]+)/g)].reduce((sum, [, count, unit]) => sum + Math.round(count * UNITS[unit]), 0);

/** Returns the system's earliest decisive moment with a fixed time, because that is the quickest to simulate. */
function decisiveMoment(system) {
  const folder = new URL(`${system}/stories/`, SYSTEMS);
  const moments = readdirSync(folder).filter((file) => file.endsWith('.json')).flatMap((file) => {
    const story = JSON.parse(readFileSync(new URL(file, folder), 'utf8'));
    const all = (story.moments ?? []).map((moment, index) => ({ ...moment, index, id: file.replace(/\.json$/, '') }));
    return all.filter((moment) => moment.decisive && moment.at);
  });
  assert.ok(moments.length > 0, `${system} has no story with a decisive moment`);
  return moments.reduce((a, b) => (nanoseconds(b.at) < nanoseconds(a.at) ? b : a));
}

/** In the page: describes each text around the stage that is cut off, outside the viewport, or over the stage. */
function findClippedText() {
  const boxOf = (element) => element.getBoundingClientRect();
  const encloses = (a, b) => b.left >= a.left - 1 && b.right <= a.right + 1 && b.top >= a.top - 1 && b.bottom <= a.bottom + 1;
  const overlaps = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  const [stage, narration, legend] = ['.stage', '.narration', '.bar .legend'].map((selector) => document.querySelector(selector));
  // Legend entries that don't fit wrap to a second line, which is hidden as a whole.
  const entries = [...legend.children].filter((entry) => overlaps(boxOf(legend), boxOf(entry)));
  const texts = [...narration.querySelectorAll('.caption p, .counter')];
  const problems = entries.length > 0 ? [] : ['the legend is empty'];
  for (const element of [...texts, ...entries]) {
    const box = boxOf(element);
    const checks = {
      'is hidden': !element.checkVisibility(),
      'is outside the viewport': !encloses(new DOMRect(0, 0, innerWidth, innerHeight), box),
      'sticks out': !encloses(boxOf(texts.includes(element) ? narration : legend), box),
      'is cut off': element.scrollWidth > element.clientWidth + 1 || (element.matches('p') && element.scrollHeight > element.clientHeight + 2),
      'overlaps something': [stage, ...texts].some((other) => other !== element && overlaps(boxOf(other), box)),
    };
    problems.push(...Object.keys(checks).filter((check) => checks[check]).map((check) => `"${element.textContent}" ${check}`));
  }
  return problems;
}

// A design has a map of cards in place of the stage that the other systems share.
slowTest('a design shows its decisive moment', async () => {
  const moment = decisiveMoment('design');
  const { page, errors } = await site.open(`?scenario=${moment.id}&autoplay=0&lang=es`, { story: true, viewport: LAYOUTS[0].viewport });
  await page.locator('.play').focus();
  for (let step = 0; step <= moment.index; step += 1) await page.keyboard.press('PageDown');
  await page.locator(`[data-time="${nanoseconds(moment.at)}"]`).waitFor();
  await drawn(page);
  await shot(page, 'system-design');
  const { moments, systems: parts } = gallery('es').find(({ id }) => id === moment.id);
  assert.equal(await page.locator('.caption p').textContent(), moments[moment.index].text);
  assert.equal(await page.locator('[data-part]').count(), parts.length);
  errors.none();
});

const hasStories = (system) => existsSync(new URL(`${system}/stories/`, SYSTEMS));
const systems = readdirSync(SYSTEMS).filter((system) => system !== 'design' && hasStories(system)).sort();

for (const [order, system] of sample([...systems.entries()], 15)) {
  const layout = LAYOUTS[order % LAYOUTS.length];
  const language = LANGUAGES[order % LANGUAGES.length];
  const theme = THEMES[Math.floor(order / LAYOUTS.length) % THEMES.length];

  test(`${system} shows its decisive moment: ${layout.name}, ${theme}, ${language}`, async () => {
    const moment = decisiveMoment(system);
    const query = `?scenario=${moment.id}&autoplay=0&lang=${language}&theme=${theme}${layout.query ?? ''}`;
    const { page, errors } = await site.open(query, { story: true, viewport: layout.viewport });
    await page.locator('.play').focus();
    if (layout.key) await page.keyboard.press(layout.key);
    for (let step = 0; step <= moment.index; step += 1) await page.keyboard.press('PageDown');
    await page.locator(`[data-time="${nanoseconds(moment.at)}"] .stage[data-subjects="${moment.subjects.join(' ')}"]`).waitFor();
    await drawn(page);
    await shot(page, `system-${system}`);

    const stage = page.locator('.stage[data-problems]').first();
    const { report, size } = await stage.evaluate((element) => ({
      report: { ...element.dataset },
      // A story that compares two runs divides the space between two stages.
      size: [element.closest('.stages').clientWidth, (element.closest('.two .stages') ?? element).clientHeight],
    }));
    assert.ok(size[0] >= layout.stage[0] && size[1] >= layout.stage[1], `the stage is only ${size.join(' × ')} px`);
    assert.equal(report.problems, '0', 'something overlaps or is cut off');
    assert.equal(report.callout, moment.callout ? 'placed' : 'none');
    const required = layout.showsAllSubjects ? moment.subjects : moment.subjects.slice(0, 1);
    assert.deepEqual(required.filter((subject) => report.missingSubjects.split(' ').includes(subject)), []);

    const { moments } = gallery(language).find(({ id }) => id === moment.id);
    assert.equal(await page.locator('.caption p').textContent(), moments[moment.index].text);
    assert.ok(await page.locator('.narration .counter').count() >= 2, 'a story has two or three counters');
    assert.deepEqual(await page.evaluate(findClippedText), []);

    assert.ok(report.board !== '' || layout.name === 'phone', 'the board is drawn, unless a phone shows only the subject');
    await stage.locator('.board-text').waitFor({ state: 'attached' });
    const rows = await stage.locator('.board-text').getByRole('listitem').allTextContents();
    assert.ok(rows.length > 0, 'the board is available as text');
    assert.doesNotMatch(rows.join('\n'), /scene-|\{ ?\$/, 'the text of the board is translated');

    if (order % AUDIT_INTERVAL === 0) assert.deepEqual((await axe(page)).map(({ id, nodes }) => `${id} ${nodes[0].html}`), []);
    errors.none();
  });
}
