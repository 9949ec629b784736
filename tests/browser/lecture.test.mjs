// A story as a picture, as slides and as a video. present.test.mjs covers the large room.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';

const site = suite();
const question = { text: 'Who <b>leads</b>?', answers: [{ text: 'Nobody' }, { text: 'One node', right: true }] };
const STORY = {
  version: 1,
  title: 'My story',
  duration: '20ms',
  system: { algorithm: 'raft', nodes: 3 },
  moments: [{ at: '5ms', text: 'First' }, { at: '10ms', text: 'Second', question }],
};

const button = (page, name) => page.getByRole('button', { name, exact: true });
const downloaded = (page) => page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).join());

async function openShareDialog() {
  const opened = await site.open(`?autoplay=0&story=1${linkTo(STORY)}`);
  await button(opened.page, 'Share').click();
  await button(opened.page, 'Slides').waitFor();
  return opened;
}

async function save(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download', { timeout: 180_000 }), button(page, name).click()]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

test('slides load on demand, save as pictures, and print on one 16:9 page each', async () => {
  const { page, errors } = await openShareDialog();
  assert.doesNotMatch(await downloaded(page), /lecture/);
  await button(page, 'Slides').click();
  await button(page, 'Print or save 4 slides').waitFor();
  await page.locator('.slides text', { hasText: question.text }).waitFor();
  const { name, bytes } = await save(page, 'Save slide 2 as PNG');
  assert.deepEqual([name, bytes.readUInt32BE(16), bytes.readUInt32BE(20)], ['my-story-2.png', 1920, 1080]);
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  assert.deepEqual(pdf.match(/MediaBox \[.*?\]/g), Array(4).fill('MediaBox [0 0 960 540]'));
  assert.doesNotMatch(await downloaded(page), /video-encoder|lecture_/);
  errors.none();
});

slowTest('the video dialog says if its script is missing, or if the browser has no encoder', async () => {
  const { page, errors } = await openShareDialog();
  await page.evaluate(() => { delete globalThis.VideoEncoder; });
  await page.route('**/video-encoder.js*', (route) => route.abort(), { times: 1 });
  await button(page, 'Video').click();
  await page.getByText('The video encoder could not be downloaded.').waitFor();
  await button(page, 'Close').click();
  await button(page, 'Share').click();
  await button(page, 'Video').click();
  await page.getByText('This browser cannot encode video.').waitFor();
  errors.none(/video-encoder/);
});

slowTest('a video can be canceled, and a finished one plays', async () => {
  const { page, errors } = await openShareDialog();
  let downloads = 0;
  page.on('download', () => { downloads += 1; });
  await button(page, 'Video').click();
  await button(page, 'Save as WebM').click();
  await page.locator('.lecture progress[value]').waitFor();
  await button(page, 'Cancel').click();
  await page.getByRole('progressbar').waitFor({ state: 'detached' });
  assert.deepEqual((await axe(page)).map(({ id }) => id), []);

  const { name, bytes } = await save(page, 'Save as WebM');
  // The page's content security policy allows no media.
  await page.goto('about:blank');
  const { width, duration, isFullRange } = await page.evaluate(async (src) => {
    const video = Object.assign(document.createElement('video'), { src, muted: true });
    await video.play();
    return { width: video.videoWidth, duration: video.duration, isFullRange: new VideoFrame(video).colorSpace.fullRange };
  }, `data:video/webm;base64,${bytes.toString('base64')}`);
  assert.deepEqual([name, width, downloads, isFullRange], ['my-story.webm', 1920, 1, false]);
  // The rests at two captions, the question, its answer and the end card take 19 seconds.
  assert.ok(duration > 19 && duration < 40, `${duration} s`);
  errors.none();
});
