// A picture of each scenario's stage at a telling moment, for the scenario's own page and for previews of links to it:
// `cargo xtask build --url` runs it with the folder whose folders are named like the scenarios.

import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CLI, startBrowser } from './support.mjs';

const run = promisify(execFile);
const [folder] = process.argv.slice(2);
const browser = await startBrowser();
try {
  // The size that previews are made for.
  const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, javaScriptEnabled: false });
  const ids = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  const stage = async (id) => (await run(CLI, ['export', `gallery:${id}`, '--format', 'stage'], { maxBuffer: 1 << 26 })).stdout;
  // The next run is made while a picture is taken.
  let next = stage(ids[0]);
  for (const [at, id] of ids.entries()) {
    const svg = await next;
    if (at + 1 < ids.length) next = stage(ids[at + 1]);
    await page.setContent(`<!doctype html><style>body{margin:0;background:#fff}svg{display:block;width:1200px;height:630px}</style>${svg}`);
    await page.screenshot({ path: join(folder, id, 'stage.png') });
  }
} finally {
  await browser.close();
}
