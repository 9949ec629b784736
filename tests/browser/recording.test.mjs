// Opening the recording that `netsplit maelstrom test` makes of real processes.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CLI, fileChooser, shot, skip, suite } from './support.mjs';
import { expandTimeline } from './workbench.mjs';

const site = suite();

/** Hands out duplicate IDs. Its padding makes the recording larger than any scenario file. */
const PROGRAM = `
let count = 0;
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const isInit = body.type === 'init';
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, id: isInit ? undefined : count++ };
  console.error('<b>' + body.type + '</b>');
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }) + ' '.repeat(isInit ? 1.2e6 : 0));
});`;

async function record() {
  const cwd = await mkdtemp(join(tmpdir(), 'netsplit-recording-'));
  try {
    await writeFile(join(cwd, 'ids.js'), PROGRAM);
    const args = 'maelstrom test -w unique-ids --bin ids.js --process --node-count 2 --time-limit 1 --rate 20 --json';
    const { status, stdout, stderr } = spawnSync(CLI, args.split(' '), { cwd, encoding: 'utf8' });
    assert.equal(status, 1, stderr);
    const report = JSON.parse(stdout);
    return { report, recording: await readFile(join(cwd, report.file)) };
  } finally {
    await rm(cwd, { recursive: true });
  }
}

async function openFile(page, buffer) {
  const chooser = await fileChooser(page, () => page.keyboard.press('Control+o'));
  await chooser.setFiles({ name: 'recording.jsonl', mimeType: 'application/octet-stream', buffer });
}

test('a recording replays with the same hash and verdict, and offers no changes', async () => {
  const { report, recording } = await record();
  const { page, errors } = await site.open('?scenario=minority-leader&autoplay=0');
  await openFile(page, recording.subarray(0, -10));
  await page.getByText(/line \d+ of the recording is damaged/i).waitFor();

  await openFile(page, recording);
  await page.getByRole('heading', { name: 'unique-ids: recorded run' }).first().waitFor();
  await page.locator(`[data-hash="${report.trace_hash}"]`).waitFor({ state: 'attached' });
  await page.getByText('<b>generate</b>').last().waitFor();
  await page.locator('.status-summary').click();
  await page.getByText(report.failures[0].sentence).first().waitFor();
  await page.keyboard.press('Escape');

  await expandTimeline(page);
  await page.locator('.run-bar .sub').click();
  assert.deepEqual(await page.locator('.menu .mi:visible').allInnerTexts(), ['About this model']);
  await page.keyboard.press('Escape');
  const changes = /^(Share|Compare|Try to break it|Branch|Undo|All settings|Partition)/;
  assert.deepEqual(await page.getByRole('button', { name: changes }).allInnerTexts(), []);
  await page.keyboard.press('f');
  await page.getByText('it can only be replayed').first().waitFor();

  await page.getByRole('button', { name: 'Show why' }).first().click();
  await page.locator('.why-steps li').filter({ hasText: 'generate' }).first().waitFor();
  await page.keyboard.press('Escape');
  await skip(page, -15);
  await page.keyboard.press('4');
  await page.locator('.spacetime:not([data-shown="0"])').waitFor();
  await shot(page, 'recording-diagram');

  await page.reload();
  await page.getByText('Open the recording again').first().waitFor();
  errors.none();
});
