// What a server sends for the figures of a page on another origin. With BROTLI=11, the sizes are those of a real host.

import assert from 'node:assert/strict';
import { kilobytes, sentRepeatedly, startCountingServer } from './counting-server.mjs';
import { CHAPTER, block, figureAt, moves, serveHostPage, showFigure } from './figures.mjs';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';

const site = suite();
const PAGES = { 'a plain figure': ['system: raft'], 'a figure with a caption': CHAPTER.slice(0, 1), 'eight figures of six systems': CHAPTER };

for (const [name, sources] of Object.entries(PAGES)) {
  slowTest(`a page with ${name} downloads each file once`, async (t) => {
    const server = await startCountingServer({ quality: Number(process.env.BROTLI ?? 4) });
    t.after(server.close);
    const url = await serveHostPage(t, server.url, sources.map(block).join(''));
    const { page, errors } = await site.page({ first: true, fluent: true });
    const visit = async () => {
      await page.goto(url);
      for (const index of sources.keys()) await moves(await showFigure(figureAt(page, index)));
      const transfers = await server.takeTransfers();
      await page.goto('about:blank');
      return transfers;
    };
    const [first, second] = [await visit(), await visit()];
    t.diagnostic(`${kilobytes(first).toFixed(0)} KB in ${first.length} responses, then ${kilobytes(second).toFixed(0)} KB in ${second.length}`);
    t.diagnostic(first.map((transfer) => `${transfer.url.split('?')[0]} ${kilobytes([transfer]).toFixed(0)}`).join(', '));
    assert.deepEqual(sentRepeatedly(first), []);
    assert.ok(kilobytes(second) <= 20, JSON.stringify(second));
    errors.none();
  });
}
