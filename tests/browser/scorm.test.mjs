// A lesson as a package for learning platforms: it reports completion and score to a stand-in for the platform's API.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CLI, framed, suite } from './support.mjs';

const site = suite({ '/platform': '', '/package': '' });
const LESSON = new URL('../../crates/lab/lessons/lesson-leader-crashes.json', import.meta.url);

/** A file of an archive in which all are stored as they are. */
const stored = (archive, wanted) => {
  for (let at = 0; archive.readUInt32LE(at) === 0x04034b50;) {
    const [size, name] = [archive.readUInt32LE(at + 18), archive.readUInt16LE(at + 26)];
    const from = at + 30 + name + archive.readUInt16LE(at + 28);
    if (archive.toString('utf8', at + 30, at + 30 + name) === wanted) return archive.toString('utf8', from, from + size);
    at = from + size;
  }
  return assert.fail(`no ${wanted}`);
};

test('a platform hears that a lesson is done, and how well', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-scorm-'));
  const file = join(folder, 'lesson.zip');
  execFileSync(CLI, ['lesson', LESSON.pathname, '--scorm', file, '--page', site.server.url]);
  const archive = readFileSync(file);
  rmSync(folder, { recursive: true });
  assert.match(stored(archive, 'imsmanifest.xml'), /<schemaversion>1\.2<\/schemaversion>/);
  site.server.extra['/package'] = stored(archive, 'index.html');
  site.server.extra['/platform'] = `<!doctype html><title>A platform</title><script>
    const told = [];
    const known = {};
    window.API = {
      LMSInitialize: () => (told.push('initialize'), 'true'),
      LMSGetValue: (name) => known[name] ?? '',
      LMSSetValue: (name, value) => ((known[name] = value), 'true'),
      LMSCommit: () => (told.push('commit'), 'true'),
      LMSFinish: () => (told.push('finish'), 'true'),
    };
  </script><iframe src="/package" width="1000" height="600"></iframe>`;
  const { page, errors } = await site.page();
  await page.goto(`${site.server.origin}/platform`);
  const frame = await framed(page);
  assert.equal(await page.evaluate(() => known['cmi.core.lesson_status']), 'incomplete');
  const panel = frame.getByRole('complementary', { name: 'Lesson' });
  const { steps } = JSON.parse(readFileSync(LESSON, 'utf8')).lesson;
  for (const [at, { question, goal, takeaway }] of steps.entries()) {
    if (at > 0) await panel.getByRole('button', { name: 'Next step' }).click();
    await panel.getByText(`step ${at + 1} of`).waitFor();
    // A speed by hand ends with its step.
    await frame.locator('.chooser select').selectOption('5');
    const right = question.answers.findIndex((answer) => answer.right);
    // One first answer is wrong.
    for (const choice of at === 0 ? [right === 0 ? 1 : 0, right] : [right]) {
      await panel.getByRole('radio').nth(choice).click();
      await panel.getByRole('button', { name: /^Keep this answer/ }).click();
      for (const { kind, node } of (choice === right && at === 0 ? [] : goal?.solution?.faults) ?? []) {
        await frame.locator(`.palette [data-tool=${kind}]`).click();
        await frame.locator(`.nodes button[data-name=${node}]`).focus();
        await page.keyboard.press('Space');
        await page.keyboard.press('v');
      }
      const run = panel.getByRole('button', { name: 'Run', exact: true });
      if (await run.count()) await run.click();
      if (goal) await frame.locator('.tracker').getByText(/reached at/).waitFor({ timeout: 60_000 });
    }
    await panel.getByText(takeaway).waitFor();
  }
  await page.waitForFunction(() => known['cmi.core.lesson_status'] === 'completed');
  const score = Math.round(100 * (steps.length - 1) / steps.length);
  assert.equal(await page.evaluate(() => known['cmi.core.score.raw']), String(score));
  assert.deepEqual(await page.evaluate(() => told), ['initialize', 'commit', 'commit']);
  errors.none();
});
