// WebKit, the engine of Safari: WebKitGTK's MiniBrowser on a display that nobody sees, spoken to by WebDriver.
//
// WebKitGTK 2.50 stops up to 3% of page loads with "Out of bounds memory access", probably because of its on-stack
// replacement. To rule that out, run the test with `JSC_useWasmOSR=0 JSC_useOMGJIT=0`.
// @ts-check

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Starts it in a new profile.
 * @returns {Promise<import('./visit.test.mjs').Browser>}
 */
export async function start() {
  const home = await mkdtemp(join(tmpdir(), 'netsplit-webkit-'));
  /** @type {import('node:child_process').ChildProcess[]} */
  const children = [];
  const close = async () => {
    for (const child of children.reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const ended = once(child, 'close');
      child.kill();
      await ended;
    }
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    // It takes a display that is free, and says which.
    const display = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1440x1000x24', '-nolisten', 'tcp'],
      { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
    children.push(display);
    const [number] = await once(/** @type {import('node:stream').Readable} */ (display.stdio[3]), 'data');
    const port = await free();
    children.push(spawn('WebKitWebDriver', [`--port=${port}`], {
      stdio: 'ignore',
      env: {
        ...process.env, HOME: home, XDG_CACHE_HOME: home, XDG_DATA_HOME: home, XDG_RUNTIME_DIR: home,
        DISPLAY: `:${String(number).trim()}`, GDK_BACKEND: 'x11', LIBGL_ALWAYS_SOFTWARE: '1',
      },
    }));
    const driver = `http://127.0.0.1:${port}`;
    while (!await fetch(`${driver}/status`).then((answer) => answer.ok, () => false)) {
      if (children[1].exitCode !== null) throw new Error('WebKitWebDriver ended');
      await new Promise((next) => { setTimeout(next, 50); });
    }
    const { sessionId } = await ask(`${driver}/session`, { capabilities: {} });
    const session = `${driver}/session/${sessionId}`;
    return {
      close: async () => {
        await ask(session, undefined, 'DELETE');
        await close();
      },
      open: (url) => ask(`${session}/url`, { url }),
      run: async (expression) => {
        const script = `const done = arguments[arguments.length - 1]; (async () => ${expression})()
          .then((value) => done(JSON.stringify([value ?? null])), (error) => done(String(error)));`;
        const answer = await ask(`${session}/execute/async`, { script, args: [] });
        if (!answer.startsWith('[')) throw new Error(answer);
        return JSON.parse(answer)[0];
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/**
 * A port that nobody uses.
 * @returns {Promise<number>}
 */
async function free() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  server.close();
  await once(server, 'close');
  return port;
}

/**
 * One command of WebDriver, and its answer.
 * @param {string} url
 * @param {object} [body]
 * @param {string} [method]
 * @returns {Promise<any>}
 */
async function ask(url, body, method = 'POST') {
  const answer = await fetch(url, { method, body: body && JSON.stringify(body) });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}
