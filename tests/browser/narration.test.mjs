// Captions, moments and the end card: in story mode, in an embed, in presentation mode and through a link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { gallery, ready, shot, suite } from './support.mjs';

const site = suite();
const LAPTOP = { story: true, viewport: { width: 1366, height: 768 } };
const STORY = {
  version: 1,
  title: 'Two of three crash',
  duration: '4s',
  system: { algorithm: 'raft', nodes: 3 },
  faults: [{ at: '2s', kind: 'crash', nodes: ['n1', 'n2'] }],
  moments: [{ at: '1s', text: 'Three nodes are up.', subjects: ['n1'], callout: 'Still up' }, { at: '2s', text: 'Two nodes have crashed, and no majority is left. '.repeat(3) }],
  ending: {
    headline: 'The cluster stopped',
    cause: 'One node is not a majority.',
    fix: 'Run five nodes.',
    setting: 'nodes=5',
    replay: { nodes: 5, moments: [{ at: '2s', text: 'Three nodes are left.' }], headline: 'The cluster kept going', cause: 'Three are a majority.' },
  },
};
const LINK = linkTo(STORY);

const pausedAt = (page, seconds) => page.locator(`[data-time="${seconds * 1e9}"][data-playing=false]`).waitFor();
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();

/** Presses Page Down once for each of the times, and waits for the run to arrive there. */
async function stepTo(page, ...times) {
  for (const seconds of times) {
    await page.keyboard.press('PageDown');
    await pausedAt(page, seconds);
  }
}

test('the stage keeps its size from moment to moment, and the end card replays the story with its fix', async () => {
  const { page, errors } = await site.open(`?autoplay=0${LINK}`, LAPTOP);
  await stepTo(page, 1);
  const stage = await page.locator('.stage').boundingBox();
  await stepTo(page, 2);
  assert.deepEqual(await page.locator('.stage').boundingBox(), stage);
  assert.ok(stage.height >= 470, `${stage.height} px`);
  await stepTo(page, 4);
  await heading(page, 'The cluster stopped');
  assert.equal(await page.locator('.endcard code').innerText(), 'nodes=5');
  assert.deepEqual((await axe(page)).map((found) => found.id), []);

  await page.getByRole('button', { name: 'Replay with the fix' }).click();
  await page.locator('.caption').getByText('Three nodes are left.').waitFor();
  await page.getByRole('button', { name: 'Back to the original' }).click();
  await page.locator('.caption').getByText('Three nodes are up.').waitFor();
  errors.none();
});

slowTest('after its moment, a callout disappears and the caption gives its time', async () => {
  const { page, errors } = await site.open(`?autoplay=0&speed=0.01${LINK}`, LAPTOP);
  await stepTo(page, 1);
  await page.locator('.stage[data-callout=placed]').waitFor();
  await heading(page, 'What just happened');
  await page.locator('.play').click();
  await heading(page, 'What happened at 1.00 s');
  await page.locator('.play').click();
  await page.locator('.stage[data-subjects=n1][data-callout=none]').waitFor();
  errors.none();
});

slowTest("a design's callout appears only at its moment", async () => {
  const moments = [{ at: '1s', text: 'Busy.', subjects: ['checkout'], callout: 'Here' }];
  const { systems } = gallery().find(({ id }) => id === 'web-shop');
  const { page, errors } = await site.open(`?autoplay=0&speed=0.01${linkTo({ version: 1, duration: '2s', systems, moments })}`, LAPTOP);
  const callout = page.locator('.build-callout');
  await callout.waitFor({ state: 'attached' });
  assert.equal(await callout.isVisible(), false);
  await stepTo(page, 1);
  await callout.waitFor();
  await page.locator('.play').click();
  await callout.waitFor({ state: 'hidden' });
  errors.none();
});

slowTest('a link made in a story opens that story, even for a reader who prefers the workbench', async () => {
  const { page } = await site.open(`?autoplay=0${LINK}`, LAPTOP);
  await stepTo(page, 1);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.waitForURL(/&story=1$/);
  const reader = await site.page();
  await reader.page.goto(page.url());
  await ready(reader.page);
  await pausedAt(reader.page, 1);
  await reader.page.locator('.caption').getByText('Three nodes are up.').waitFor();
  reader.errors.none();
});

slowTest('a gallery card opens its story after a visit to the workbench', async () => {
  const { page } = await site.open('#gallery');
  await page.locator('[data-scenario=leader-crash]').first().click();
  await page.locator('.app.story').waitFor();
});

for (const [name, query, width] of [['an embed', 'embed=1', 390], ['presentation mode', 'autoplay=0&story=1', 1280]]) {
  slowTest(`${name} shows the captions, the verdict and the end card`, async () => {
    const { page, errors } = await site.open(`?${query}${LINK}`, { viewport: { width, height: 700 } });
    await page.locator('.play').focus();
    await page.keyboard.press('a');
    await stepTo(page, 1, 2);
    await page.keyboard.press('PageUp');
    await page.locator('.caption').getByText('Three nodes are up.').waitFor();
    await page.locator('.verdict b').first().waitFor();
    await stepTo(page, 2, 4);
    await heading(page, 'The cluster stopped');
    errors.none();
  });
}

slowTest('"Try it yourself" opens the workbench before the end of the run', async () => {
  const { page, errors } = await site.open(`?autoplay=0${LINK}`, LAPTOP);
  await stepTo(page, 1, 2, 4);
  await page.getByRole('button', { name: 'Try it yourself' }).click();
  await page.locator('.tool-row').waitFor();
  assert.ok(Number(await page.locator('[data-time]').getAttribute('data-time')) < 1e9);
  errors.none();
});

slowTest('a tutorial pauses at its last moment and opens the console, which answers while paused', async () => {
  const tutorial = { ...STORY, faults: [], ending: undefined, lesson: { steps: ['Write a value.'] } };
  const { page, errors } = await site.open(`?autoplay=0${linkTo(tutorial)}`, LAPTOP);
  await stepTo(page, 1, 2);
  await page.locator('#console:focus').fill('put x 1');
  await page.keyboard.press('Enter');
  await page.locator('.console li').waitFor();
  await page.locator('[data-playing=false]').waitFor();
  errors.none();
});

slowTest('a story that pauses at a violation says why', async () => {
  const buggy = gallery().find(({ id }) => id === 'broken-log-not-persisted');
  const link = linkTo({ ...buggy, id: undefined, moments: [{ at: '1ms', text: 'The log is not saved.' }] });
  const { page, errors } = await site.open(`?speed=10${link}`, LAPTOP);
  const note = page.locator('.pause-note');
  await note.getByText(/Playback is paused\.$/).waitFor();
  await shot(page, 'story-paused');
  const pausedTime = await page.locator('[data-time]').getAttribute('data-time');
  await note.getByRole('button', { name: 'Continue' }).click();
  await page.locator(`[data-time]:not([data-time="${pausedTime}"])`).waitFor();
  errors.none();
});

slowTest('the verdict under a story that loses data reports the loss', async () => {
  const { page, errors } = await site.open('?scenario=kafka-three-copies&embed=1', { viewport: { width: 720, height: 644 } });
  await page.locator('.play').focus();
  await stepTo(page, 4, 6, 25, 31, 39, 42, 48);
  await page.locator('.status-summary', { hasText: /^Acknowledged .* lost/ }).waitFor();
  await page.locator('.status-faults', { hasText: 'No active faults' }).waitFor({ state: 'attached' });
  errors.none();
});
