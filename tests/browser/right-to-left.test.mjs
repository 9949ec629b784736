// Right-to-left text from users. Each such text here ends with "!", which must be drawn to the left of what precedes it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { shot, suite } from './support.mjs';

const site = suite();
const CAPTION = 'n1 קרס, והשרת n2 ממשיך לעבוד כרגיל, כי רוב השרתים עדיין זמינים ויכולים לבחור מנהיג חדש בעזרת Raft ולשמור את כל הנתונים אצל n3!';
const question = { text: 'מי מחליף את n1!', answers: [{ text: 'אף אחד!', why: 'יש רוב!' }, { text: 'الخادم n2!', right: true, why: 'יש לו quorum מלא!' }] };
const RUN = { version: 1, title: 'סיפור על Raft!', notes: 'הערה על n1!', duration: '20ms', system: { algorithm: 'raft', nodes: 3 } };
const STORY = {
  ...RUN,
  moments: [
    { at: '5ms', label: 'קריסה!', text: CAPTION, subjects: ['n1'], callout: 'השרת n1 לא עונה!' },
    { at: '10ms', label: 'שאלה!', text: 'توقف الخادم n1!', question },
  ],
  ending: { headline: 'הכול עובד!', cause: CAPTION },
};

const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Checks the position of each visible exclamation mark. */
async function assertOrder(page, name) {
  await shot(page, `rtl-${name}`);
  const marks = await page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const bounds = (index) => {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + 1);
        return range.getBoundingClientRect();
      };
      const index = node.data.indexOf('!');
      if (index < 1 || bounds(index).width === 0 || node.parentElement.closest('.sr')) continue;
      found.push({ text: node.data, isLeft: bounds(index).x < bounds(index - 1).x });
    }
    return found;
  });
  assert.ok(marks.length > 0, name);
  assert.deepEqual(marks.filter(({ isLeft }) => !isLeft), [], name);
}

/** Replaces the page with its saved SVG image. */
async function showSavedImage(page) {
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'Image' }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.locator('[data-save=stage-svg]').click()]);
  const svg = await readFile(await download.path(), 'utf8');
  await page.goto('about:blank');
  await page.setContent(svg);
}

async function openStory() {
  const { page } = await site.open(`?autoplay=0&story=1${linkTo(STORY)}`, { story: true });
  await page.locator('.caption p', { hasText: CAPTION }).waitFor();
  await page.keyboard.press('PageDown');
  await page.locator('.stage[data-callout=placed]').waitFor();
  return page;
}

slowTest('a story reads from right to left in the page, in its slides and in its image', async () => {
  const page = await openStory();
  await assertOrder(page, 'story');
  await button(page, 'Share').click();
  await button(page, 'Slides').click();
  await page.getByRole('button', { name: /^Print or save/ }).waitFor();
  await assertOrder(page, 'slides');
  await page.keyboard.press('Escape');
  await showSavedImage(page);
  await assertOrder(page, 'story-image');
});

slowTest('a field follows the direction of its text', async () => {
  const page = await openStory();
  await button(page, 'Edit a copy').click();
  const field = page.getByRole('textbox', { name: 'Caption', exact: true });
  await field.and(page.locator(':dir(rtl)')).waitFor();
  await assertOrder(page, 'editor');
  await field.fill('The word שלום is Hebrew.');
  await field.and(page.locator(':dir(ltr)')).waitFor();
});

slowTest('a lesson reads from right to left around a glossary link', async () => {
  const steps = [{ title: 'צעד ראשון!', text: 'המנהיג שולח heartbeat אל n2!', question }];
  const { page } = await site.open(`?autoplay=0${linkTo({ ...RUN, lesson: { topic: 'בחירות!', minutes: 1, steps } })}`);
  await page.getByText(question.text).first().waitFor();
  await page.getByText(question.answers[1].text).click();
  await button(page, 'Submit').click();
  await page.locator('.rail').getByText('מלא!').first().waitFor();
  await assertOrder(page, 'lesson');
});

slowTest("a part's name keeps its direction on the map, in sentences and in the image", async () => {
  const systems = [
    { name: 'users', title: 'לקוחות!', system: 'users', params: { rate: 10 }, calls: 'shop' },
    { name: 'shop', title: 'חנות API!', system: 'service', steps: [{ do: 'read', to: 'db' }] },
    { name: 'db', title: 'قاعدة البيانات!', system: 'postgresql' },
  ];
  const faults = [{ at: '1s', kind: 'crash', node: 'db.leader' }];
  const { page } = await site.open(`?autoplay=0${linkTo({ version: 1, duration: '6s', systems, faults, view: { cursor: { time: '5s', events: 0 } } })}`);
  await page.locator('.build-card[data-part=shop] .build-face').click();
  await page.locator('.menu .mi', { hasText: /^(Inspect|Edit|Settings)/ }).first().click();
  await page.locator('.flow-row').first().waitFor();
  await assertOrder(page, 'design');
  await showSavedImage(page);
  await assertOrder(page, 'design-image');
});
