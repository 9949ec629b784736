// Work that takes seconds shows its progress, and can be canceled.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { CLI, suite } from './support.mjs';

const site = suite();
const button = (page, name) => page.getByRole('button', { name, exact: true });
const raft = (duration) => ({ version: 1, system: 'raft', duration, workload: { mode: 'open', rate: 100 } });
const openAtEnd = (scenario) => site.open(`?autoplay=0${linkTo({ ...scenario, view: { cursor: { time: scenario.duration } } })}`);
const time = async (page) => Number(await page.locator('[data-time]').first().getAttribute('data-time'));

async function saveTrace(page) {
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'File' }).click();
  await page.locator('[data-save=jsonl]').click();
  await page.locator('.toast progress').waitFor();
}

slowTest('Escape and Cancel stop the way to a distant cursor', async () => {
  for (const stop of [(page) => page.keyboard.press('Escape'), (page) => button(page, 'Cancel').click()]) {
    const { page, errors } = await openAtEnd(raft('3000s'));
    await page.getByText(/^Simulating up to/).waitFor();
    await stop(page);
    await page.getByText(/^Simulating up to/).waitFor({ state: 'detached' });
    assert.ok(await time(page) < 3000e9);
    errors.none();
  }
});

slowTest('a long seek dims the stage, and Cancel keeps what has been simulated since the last render', async () => {
  const { page, errors } = await openAtEnd(raft('3000s'));
  const opacityIs = (opacity) => page.waitForFunction((opacity) => getComputedStyle(document.querySelector('.stage > :not(.seeking)')).opacity === opacity, opacity);
  await page.getByText(/^Simulating up to/).waitFor();
  await opacityIs('0.3');

  const rendered = await page.evaluate(async () => {
    const shown = () => document.querySelector('[data-time]').dataset.time;
    // The seek has moved on in any frame that leaves the time on the page as it was.
    let before;
    do {
      before = shown();
      await new Promise(requestAnimationFrame);
    } while (shown() !== before);
    document.querySelector('.seeking button').click();
    return Number(before);
  });
  await page.getByText(/^Simulating up to/).waitFor({ state: 'detached' });
  assert.ok(await time(page) > rendered);
  await opacityIs('1');
  errors.none();
});

slowTest('the command reports the progress of a long run on standard error', async () => {
  const command = spawn(CLI, ['run', '-']);
  command.stdin.end(JSON.stringify(raft('86400s')));
  const [line] = await Promise.race([once(command.stderr, 'data'), once(command, 'close')]);
  command.kill();
  assert.match(String(line), /^Simulating: \d+% complete, about .+ left/);
});

slowTest("a long trace can be canceled, and otherwise is the command's", async () => {
  const { page, errors } = await openAtEnd(raft('100s'));
  await page.locator('[data-time="100000000000"]').first().waitFor({ state: 'attached', timeout: 60_000 });
  const downloads = [];
  page.on('download', (download) => downloads.push(download));
  await saveTrace(page);
  await page.locator('.exporting button:focus').press('Enter');
  await page.locator('.toast').waitFor({ state: 'detached' });
  assert.equal(downloads.length, 0);
  assert.equal(await page.locator(':focus').innerText(), 'Share');

  const download = page.waitForEvent('download', { timeout: 60_000 });
  await saveTrace(page);
  const saved = readFileSync(await (await download).path());
  const expected = execFileSync(CLI, ['export', '-', '--format', 'jsonl'], { input: JSON.stringify(raft('100s')), maxBuffer: Infinity });
  assert.ok(saved.equals(expected));
  assert.equal(downloads.length, 1);
  await page.locator(':focus', { hasText: 'Share' }).waitFor();
  errors.none();
});

slowTest('the sheets of a large class can be canceled', async () => {
  const { page, errors } = await site.open('#practice/sheets');
  await page.getByLabel('Students, one identifier').fill(Array.from({ length: 300 }, (_, index) => `student${index}`).join('\n'));
  await button(page, 'Make the sheets').click();
  await page.getByText(/^Sheets ready: \d\d+ of 300/).waitFor();
  assert.ok((await button(page, 'Cancel').boundingBox()).y < page.viewportSize().height - 20);
  await page.locator('#sheet-buttons button:focus').press('Enter');
  await page.getByText(/^Sheets ready/).waitFor({ state: 'detached' });

  await page.getByLabel('Students, one identifier').fill('a\nb\nc');
  await button(page, 'Make the sheets').click();
  await page.getByText('Sheets ready: 3 of 3').waitFor();
  assert.match(await page.locator(':focus').innerText(), /^Download/);
  errors.none();
});
