// What a story keeps when it is saved, translated or changed: the one-file page, the exported SVG and the end card.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { gallery, listen, ready, suite } from './support.mjs';
import { choose, menuItem, openSettings, runMenu } from './workbench.mjs';

const site = suite();
const STORY_ID = 'leader-crash';
const STORY_QUERY = `?scenario=${STORY_ID}&autoplay=0&story=1`;

const galleryStory = (lang) => gallery(lang).find(({ id }) => id === STORY_ID);

/** Clicks a download button in a tab of the share dialog, and returns the download. */
async function download(page, tab, format) {
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('dialog').getByRole('tab', { name: tab }).click();
  const started = page.waitForEvent('download');
  await page.locator(`[data-save=${format}]`).click();
  return started;
}

/** Seeks to the end of the story, and returns the text of its end card. */
async function endCardText(page) {
  await page.locator('.app.story .time [role=slider]').press('End');
  return page.locator('.endcard').textContent();
}

slowTest('a one-file page made from a story opens as that story', async (context) => {
  const { page } = await site.open(STORY_QUERY);
  const [{ text }] = galleryStory().moments;
  await page.keyboard.press('PageDown');
  await page.locator('.caption', { hasText: text }).waitFor();
  const file = await download(page, 'File', 'page');
  const path = `${await file.path()}.html`;
  await file.saveAs(path);

  const reader = await page.context().newPage();
  context.after(() => reader.close());
  const errors = listen(reader);
  await reader.goto(pathToFileURL(path).href);
  await ready(reader);
  await reader.locator('.app.story .caption', { hasText: text }).waitFor();
  assert.ok((await endCardText(reader)).includes(galleryStory().ending.headline));
  errors.none();
});

test("the exported SVG shows the map and the board, and escapes the user's text", async () => {
  const markup = '<b a="1">&</b>';
  const story = {
    version: 1,
    title: `Title ${markup}`,
    duration: '2s',
    system: { algorithm: 'raft', nodes: 3 },
    moments: [{ at: '1s', text: `Caption ${markup}`, subjects: ['n1'], callout: `Callout ${markup}` }],
  };
  const { page, errors } = await site.open(`?autoplay=0&story=1${linkTo(story)}`);
  await page.keyboard.press('PageDown');
  await page.locator('[data-time="1000000000"][data-playing=false]').waitFor();
  const svg = await readFile(await (await download(page, 'Image', 'stage-svg')).path(), 'utf8');
  const { text, unexpectedElements } = await page.evaluate((source) => {
    const image = new DOMParser().parseFromString(source, 'image/svg+xml');
    return { text: image.documentElement.textContent, unexpectedElements: image.querySelectorAll('b, parsererror').length };
  }, svg.replace(/<style[^]*?<\/style>/g, ''));
  assert.equal(unexpectedElements, 0);
  for (const expected of ['Cluster', 'Client c1', 'Replicated log', story.title, `Caption ${markup}`, `Callout ${markup}`]) {
    assert.ok(text.includes(expected), `${expected} is missing from: ${text}`);
  }
  errors.none();
});

for (const lang of ['de', 'es']) {
  slowTest(`the end card is translated: ${lang}`, async () => {
    const { page, errors } = await site.open(`${STORY_QUERY}&lang=${lang}`);
    const text = await endCardText(page);
    for (const field of ['headline', 'cause']) {
      assert.notEqual(galleryStory(lang).ending[field], galleryStory().ending[field]);
      assert.ok(text.includes(galleryStory(lang).ending[field]), text);
    }
    assert.doesNotMatch(text, /Cause|Explanation|Watch again|Try it yourself|Next:/);
    errors.none();
  });
}

const EDITS = {
  async 'a setting'(page) {
    await openSettings(page);
    const field = page.getByRole('textbox', { name: /^Heartbeat interval, value/ });
    await field.fill('20');
    await field.press('Enter');
  },
  'the faults': (page) => choose(page, 'n4', 'Crash'),
};

for (const [name, edit] of Object.entries(EDITS)) {
  slowTest(`after a change to ${name}, neither the page nor a link to it shows the story's ending`, async () => {
    const { page, errors } = await site.open(`?scenario=${STORY_ID}&autoplay=0`);
    await edit(page);
    await runMenu(page);
    await page.getByRole('menuitem', { name: 'Undo', disabled: false }).waitFor();
    await menuItem(page, 'Watch as a story').click();
    await page.getByRole('heading', { name: 'Run changed: captions describe the original' }).waitFor();
    await page.locator('.bar .legend').waitFor();
    assert.ok(!(await endCardText(page)).includes(galleryStory().ending.headline));
    await page.getByRole('button', { name: 'Share' }).click();
    const link = new URL(await page.locator('#share-link').inputValue());

    // The link's reader gets the story in their own language, which must not bring the ending back.
    const reader = await site.open(`?lang=de${link.hash}`);
    await reader.page.getByRole('heading', { name: galleryStory('de').title }).waitFor();
    assert.ok(!(await endCardText(reader.page)).includes(galleryStory('de').ending.headline));
    errors.none();
  });
}
