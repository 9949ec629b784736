// The embeds of a page share the browser's HTTP cache, and a second visit downloads almost nothing.

import assert from 'node:assert/strict';
import { kilobytes, sentRepeatedly, startCountingServer } from './counting-server.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { SNIPPET_SANDBOX, ready, startServer, suite } from './support.mjs';

const site = suite();
const SYSTEMS = ['single_leader', 'single_leader', 'raft', 'raft', 'dynamo', 'two_phase_commit', 'crdt_set', 'consistent_hashing'];
const LINKS = SYSTEMS.map((system, seed) => linkTo({ version: 1, system, seed }));
const CHAPTERS = {
  iframes: (url) => LINKS.map((link) =>
    `<iframe src="${url}?embed=1&amp;theme=light${link}" sandbox="${SNIPPET_SANDBOX}" width="720" height="510"></iframe>`).join(''),
  elements: (url) => `<script type="module" src="${url}embed.js"></script>${
    LINKS.map((link) => `<netsplit-lab link="${link}" start="now" style="width:720px"></netsplit-lab>`).join('')}`,
};

for (const [name, chapter] of Object.entries(CHAPTERS)) {
  slowTest(`eight ${name} of six systems download each file once`, async (t) => {
    const server = await startCountingServer({ quality: Number(process.env.BROTLI ?? 4) });
    const host = await startServer({ '/chapter': `<!doctype html><title>Chapter</title>${chapter(server.url)}` });
    t.after(() => Promise.all([server.close(), host.close()]));
    const { page, errors } = await site.page({ fluent: true });
    const visit = async () => {
      await page.goto(`${host.origin}/chapter`);
      for (let index = 0; index < LINKS.length; index += 1) {
        const iframe = await page.locator('iframe').nth(index).elementHandle();
        await iframe.scrollIntoViewIfNeeded();
        const frame = await iframe.contentFrame();
        await ready(frame);
        await frame.locator('[data-hash]').waitFor();
      }
      const transfers = await server.takeTransfers();
      await page.goto('about:blank');
      return transfers;
    };
    const [first, second] = [await visit(), await visit()];
    t.diagnostic(`${kilobytes(first).toFixed(0)} KB in ${first.length} responses, then ${kilobytes(second).toFixed(0)} KB in ${second.length}`);
    assert.ok(first.some(({ url }) => url.startsWith('netsplit-web_bg.wasm')));
    assert.deepEqual(sentRepeatedly(first), []);
    assert.ok(kilobytes(second) <= 20, JSON.stringify(second));
    errors.none();
  });
}
