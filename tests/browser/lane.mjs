// Runs files of tests one after the other, with one browser. Playwright, the browser and the page's program take seconds to
// start and more to become fast; here that happens once for all files.
//
//   node lane.mjs FOLDER a.test.mjs b.test.mjs …
//
// Lanes that are given the same empty folder divide the files among them: a file is run by whoever first leaves its name there.
// @ts-check

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { share } from './support.mjs';

/** How long a whole file may take (ms). */
const TIMEOUT = 1_500_000;

const [claims, ...files] = process.argv.slice(2);

/** Whether no other lane has this file. @param {string} file */
function claim(file) {
  try {
    writeFileSync(join(claims, `${file}.taken`), '', { flag: 'wx' });
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
    throw error;
  }
}

/** What was thrown and not caught, perhaps after its test had ended. @type {unknown[]} */
const uncaught = [];
for (const event of ['uncaughtException', 'unhandledRejection']) process.on(event, (error) => uncaught.push(error));

const close = share();
for (const file of files) {
  if (!claim(file)) continue;
  describe(file, { timeout: TIMEOUT }, async () => { await import(pathToFileURL(file).href); });
  // Tests run in their order, so this one waits for the file. `outcomes.mjs` knows it by its name.
  await test(`${file} has ended without an uncaught error`, () => assert.deepEqual(uncaught.splice(0), []));
}
await close();
// What a failed test has left open does not keep the lane.
setTimeout(() => process.exit(), 10_000).unref();
