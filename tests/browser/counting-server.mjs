// A static host for dist/ that compresses and caches as a real one does, and records what it sends.

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import { BASE, DIST, TYPES } from './support.mjs';

/**
 * @typedef {object} Transfer
 * @property {string} url the path below the site and the query, which together identify an entry of the browser's cache
 * @property {number} status
 * @property {number} bytes the size of the response, including its headers
 */

/**
 * Adds up the sizes of responses, in KB.
 * @param {Transfer[]} transfers
 */
export const kilobytes = (transfers) => transfers.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;

/**
 * Lists the URLs whose content was sent more than once.
 * @param {Transfer[]} transfers
 */
export function sentRepeatedly(transfers) {
  const urls = transfers.filter(({ status }) => status === 200).map(({ url }) => url);
  return [...new Set(urls.filter((url, index) => urls.indexOf(url) !== index))];
}

/**
 * Starts the server. Its `url` is on `localhost`, which is another site than the host pages of `startServer`.
 *
 * Open the host page in a profile of its own and without `route`, because Playwright's routes turn off the cache.
 * @param {object} [options]
 * @param {string} [options.cacheControl] the default is what GitHub Pages sends, and `netsplit serve` sends `no-cache`
 * @param {number} [options.quality] Brotli's level. The default is quick, and sizes that are compared with a limit need 11
 * @param {number} [options.bitsPerSecond] the bandwidth that all responses share. Chromium's own throttling leaves out workers
 * @param {number} [options.latency] the time of a round trip (ms)
 */
export async function startCountingServer({ cacheControl = 'max-age=600', quality = 4, bitsPerSecond = Infinity, latency = 0 } = {}) {
  /** @type {Transfer[]} */
  const transfers = [];
  /** @type {Map<string, Promise<{ body: Buffer, etag: string }>>} */
  const files = new Map();
  let [openRequests, lastResponseTime, busyUntil] = [0, 0, 0];

  const compress = async (/** @type {string} */ file) => {
    const body = await promisify(brotliCompress)(await readFile(file), { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
    return { body, etag: `"${createHash('sha256').update(body).digest('hex').slice(0, 16)}"` };
  };

  const server = createServer(async (request, response) => {
    const { pathname, search } = new URL(request.url ?? '', 'http://localhost');
    const file = join(DIST, pathname.slice(BASE.length), pathname.endsWith('/') ? 'index.html' : '');
    const { socket } = request;
    const bytesBefore = socket.bytesWritten;
    openRequests += 1;
    response.on('close', () => {
      transfers.push({ url: pathname.slice(BASE.length) + search, status: response.statusCode, bytes: socket.bytesWritten - bytesBefore });
      openRequests -= 1;
      lastResponseTime = Date.now();
    });

    if (!files.has(file)) files.set(file, compress(file));
    const found = await files.get(file)?.catch(() => undefined);
    if (!found || !pathname.startsWith(BASE)) return response.writeHead(404).end();
    const headers = { 'Access-Control-Allow-Origin': '*', 'Cache-Control': cacheControl, ETag: found.etag, Vary: 'Accept-Encoding' };
    if (request.headers['if-none-match'] === found.etag) return response.writeHead(304, headers).end();
    const type = TYPES[/** @type {keyof TYPES} */ (extname(file))] ?? 'text/plain; charset=utf-8';
    busyUntil = Math.max(busyUntil, Date.now() + latency) + found.body.length * 8000 / bitsPerSecond;
    await new Promise((next) => { setTimeout(next, Math.max(0, busyUntil - Date.now())); });
    response.writeHead(200, { ...headers, 'Content-Type': type, 'Content-Encoding': 'br', 'Content-Length': found.body.length });
    return response.end(found.body);
  });
  await new Promise((ready) => { server.listen(0, '127.0.0.1', () => ready(undefined)); });
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());

  return {
    url: `http://localhost:${port}${BASE}`,
    /** Waits until the server has been idle for a second, and returns the transfers since the last call. */
    async takeTransfers() {
      do await new Promise((next) => { setTimeout(next, 200); });
      while (openRequests > 0 || Date.now() - lastResponseTime < 1000);
      return transfers.splice(0);
    },
    close() {
      server.closeAllConnections();
      return new Promise((done) => { server.close(done); });
    },
  };
}
