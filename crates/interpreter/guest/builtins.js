// The built-in modules of Node.js that a program can load.
'use strict';

const { assert, isDeepStrictEqual } = require('./assert.js');
const EventEmitter = require('./events.js');
const { monotonicNanos, subsetOf, terminate } = require('./host.js');
const { format, inspect } = require('./inspect.js');
const { createOutput, readline, stdin } = require('./stdio.js');
const { timerGlobals } = require('./timers.js');

const hrtime = ([seconds, nanos] = [0, 0]) => {
  const elapsed = monotonicNanos() - seconds * 1e9 - nanos;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
};
hrtime.bigint = () => BigInt(monotonicNanos());

// main.js adds the members that depend on the node or on the event loop.
const process = Object.assign(subsetOf('process', new EventEmitter()), {
  stdin,
  stdout: createOutput('stdout', 1),
  stderr: createOutput('stderr', 2),
  env: {},
  platform: 'linux',
  exitCode: 0,
  hrtime,
  uptime: () => monotonicNanos() / 1e9,
  cwd: () => '/',
  /**
   * @param {number} [code]
   * @returns {never}
   */
  exit: (code) => terminate('exit', (code ?? process.exitCode) | 0),
});

/** @type {(first: number, second?: number) => number} */
const randomInt = (first, second) => {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || min >= max) {
    throw new RangeError('crypto.randomInt(min, max) needs integers with min < max');
  }
  return min + Math.floor(Math.random() * (max - min));
};

/** @param {number} digits */
const randomHex = (digits) => randomInt(16 ** digits).toString(16).padStart(digits, '0');

const crypto = subsetOf('crypto', {
  randomInt,
  randomUUID: () => `${randomHex(8)}-${randomHex(4)}-4${randomHex(3)}-${randomInt(0x8000, 0xc000).toString(16)}-${randomHex(12)}`,
});

const timerPromises = subsetOf('timers/promises', {
  /** @type {(delay: number, value?: unknown) => Promise<unknown>} */
  setTimeout: (delay, value) => new Promise((resolve) => timerGlobals.setTimeout(resolve, delay, value)),
  /** @param {unknown} value */
  setImmediate: (value) => new Promise((resolve) => timerGlobals.setImmediate(resolve, value)),
  /** @type {(delay: number, value?: unknown) => AsyncGenerator<unknown>} */
  async *setInterval(delay, value) {
    for (;;) yield timerPromises.setTimeout(delay, value);
  },
});

/** @param {Function} original */
const promisify = (original) => {
  if (original === timerGlobals.setTimeout) return timerPromises.setTimeout;
  if (original === timerGlobals.setImmediate) return timerPromises.setImmediate;
  return /** @this {unknown} */ function (/** @type {unknown[]} */ ...args) {
    return new Promise((resolve, reject) => {
      /** @type {(error: unknown, value: unknown) => void} */
      const callback = (error, value) => (error ? reject(error) : resolve(value));
      original.call(this, ...args, callback);
    });
  };
};

/** @type {Record<string, unknown>} */
const MODULES = {
  assert,
  'assert/strict': assert.strict,
  get console() {
    return console;
  },
  crypto,
  events: Object.assign(EventEmitter, { on: () => terminate('needs', 'events.on') }),
  // modules.js adds `createRequire`.
  module: subsetOf('module', {}),
  os: subsetOf('os', { EOL: '\n' }),
  get perf_hooks() {
    return subsetOf('perf_hooks', { performance });
  },
  process,
  readline,
  'readline/promises': readline,
  timers: { ...timerGlobals, promises: timerPromises },
  'timers/promises': timerPromises,
  url: subsetOf('url', {
    fileURLToPath: (/** @type {unknown} */ url) => String(url).replace('file://', ''),
    pathToFileURL: (/** @type {string} */ path) => ({ href: `file://${path}`, toString: () => `file://${path}` }),
  }),
  util: subsetOf('util', {
    format: (/** @type {unknown[]} */ ...values) => format(values),
    inspect,
    isDeepStrictEqual,
    promisify,
  }),
};

exports.process = process;
exports.crypto = crypto;

/** @param {string} specifier */
exports.requireBuiltin = (specifier) => {
  const name = specifier.replace(/^node:/, '');
  return Object.hasOwn(MODULES, name) ? MODULES[name] : terminate('needs', name);
};
