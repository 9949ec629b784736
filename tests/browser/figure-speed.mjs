// Measures how soon a page's first figure moves at 20 Mbit/s, and the frame rate of three visible figures.
//
//   node figure-speed.mjs     (after `cargo xtask build`)

import { startCountingServer } from './counting-server.mjs';
import { CHAPTER, block, figureAt, hostPage, moves } from './figures.mjs';
import { startBrowser, startServer } from './support.mjs';

const VISITS = 5;
const SPAN_MS = 10_000;
const THREE = [CHAPTER[0], CHAPTER[2], CHAPTER[4]];

/** In the page: notes the time of each frame that the engine sends, by figure. */
function watchFrames() {
  /** @type {Record<number, number[]>} */
  const frames = {};
  Object.assign(globalThis, { figureFrames: frames });
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function post(/** @type {any} */ message) {
    const { id, seconds } = message.request;
    const onReply = (/** @type {MessageEvent} */ { data }) => {
      if (data.number !== message.number) return;
      (frames[id] ??= []).push(performance.now());
      this.removeEventListener('message', onReply);
    };
    if (seconds > 0) this.addEventListener('message', onReply);
    postMessage.call(this, message);
  };
}

const [browser, server] = [await startBrowser(), await startCountingServer({ quality: 11, bitsPerSecond: 20e6, latency: 20 })];
const host = await startServer({ '/one': hostPage(server.url, block(CHAPTER[0])), '/three': hostPage(server.url, THREE.map(block).join('')) });

/** Opens a page in a fresh profile, and returns the times of each figure's frames. */
async function visit(/** @type {string} */ path, /** @type {number} */ duration) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1200 } });
  await page.addInitScript(watchFrames);
  await page.goto(host.origin + path);
  await page.waitForTimeout(duration);
  await moves(figureAt(page));
  /** @type {number[][]} */
  const frames = Object.values(await page.evaluate('figureFrames'));
  await page.close();
  return frames;
}

try {
  // The server compresses each file on its first request.
  await visit('/three', 30_000);
  const starts = [];
  for (let round = 0; round < VISITS; round += 1) starts.push(Math.round((await visit('/one', 3000))[0][0]));
  console.log(`The first figure moves after ${starts.sort((a, b) => a - b).join(', ')} ms`);
  const rate = (/** @type {number[]} */ times) => ((times.length - 1) * 1000 / (times[times.length - 1] - times[0])).toFixed(1);
  console.log(`Three figures draw ${(await visit('/three', SPAN_MS)).map(rate).join(', ')} frames a second`);
} finally {
  await Promise.all([browser.close(), server.close(), host.close()]);
}
