// The event loop's entry points, which src/image.rs looks up. Each takes a string and may return one.
'use strict';

const { installApi } = require('./api.js');
const { crypto, process, requireBuiltin } = require('./builtins.js');
const { apiConsole, stdioConsole } = require('./console.js');
const { missingGlobal, seedRandom, trapMissingGlobals } = require('./globals.js');
const { beginEvent, emit, isDiskFull, takeOutput, terminate } = require('./host.js');
const { format, inspect } = require('./inspect.js');
const { runMain } = require('./modules.js');
const { cancelTimer, fireTimer, startTimer } = require('./timers.js');

const ES_MODULE_HINT = '. A file that uses import, export or top-level await is an ES module, so use import and export throughout.';

/**
 * The program's compiled files, which the host adds.
 * @type {Record<string, Function | import('./modules.js').EsModuleFile>}
 */
const files = Object.create(null);
/** @type {(() => void)[]} */
const ticks = [];
/** @type {Map<number, () => void>} */
const pendingSyncs = new Map();
let nextTicket = 1;
/** @type {(line: string) => void} */
let receive;

/** @type {(kind: string, error: unknown) => void} */
const reportUncaught = (kind, error) => {
  if (process.emit('uncaughtException', error)) return;
  if (!(error instanceof Error)) return emit(kind, `${inspect(error)} was thrown. Throw an Error to see its line.`);
  const missing = missingGlobal(error);
  const hint = /^(require|module|exports) is not defined$/.test(error.message) ? ES_MODULE_HINT : '';
  emit(missing ? 'needs' : kind, missing ?? String(error) + hint, error.stack);
};

const runTicks = () => {
  while (ticks.length > 0) {
    for (const tick of ticks.splice(0)) {
      try {
        tick();
      } catch (error) {
        reportUncaught('exception', error);
      }
    }
  }
};

/** @type {(handle: (payload: string) => void) => (input: string) => void} */
const entryPoint = (handle) => (input) => {
  try {
    handle(beginEvent(input));
  } catch (error) {
    reportUncaught('exception', error);
  }
  if (ticks.length > 0) runTicks();
};

/** @type {Omit<import('./api.js').Platform, 'id' | 'ids' | 'incarnation' | 'disk'>} */
const platform = {
  send: (line) => emit('line', line),
  startTimer,
  cancelTimer,
  write(key, json) {
    if (isDiskFull()) throw Object.assign(new Error('ENOSPC: the disk is full'), { code: 'ENOSPC' });
    emit('write', key, json);
  },
  sync: () =>
    new Promise((resolve) => {
      pendingSyncs.set(nextTicket, resolve);
      emit('sync', nextTicket++);
    }),
  show: (name, value) => (value === undefined ? emit('hide', name) : emit('show', name, format([value]))),
};

exports.files = files;

/**
 * Stands in for a file that does not compile, which is an error only if the program loads it.
 * @param {string} path
 */
exports.addInvalidFile = (path) => {
  files[path] = () => terminate('invalid', path);
};

exports.start = entryPoint((json) => {
  const { main, readsStdin, seed, ...identity } = JSON.parse(json);
  seedRandom(seed);
  Object.assign(performance, { timeOrigin: Date.now() });
  Object.assign(process, {
    argv: ['node', `/${main}`],
    pid: 1000 + identity.incarnation * identity.ids.length + identity.ids.indexOf(identity.id),
    /** @type {(callback: Function, ...args: unknown[]) => void} */
    nextTick: (callback, ...args) => void ticks.push(() => callback(...args)),
  });
  Object.assign(globalThis, { process, crypto, console: readsStdin ? stdioConsole : apiConsole });
  if (readsStdin) trapMissingGlobals();
  const api = readsStdin ? undefined : installApi({ ...platform, ...identity });
  receive = api?.receive ?? ((line) => process.stdin.push(line + '\n'));
  runMain(files, main, requireBuiltin, api?.awaitHandlers);
});

exports.message = entryPoint((line) => receive(line));
exports.timer = entryPoint(fireTimer);
exports.synced = entryPoint((ticket) => {
  pendingSyncs.get(+ticket)?.();
  pendingSyncs.delete(+ticket);
});

/** @param {unknown} reason */
exports.rejection = (reason) => {
  if (!process.emit('unhandledRejection', reason)) reportUncaught('rejection', reason);
};

/** Returns the records so far, or "busy" if it ran callbacks that may have queued more promise jobs. */
exports.flush = () => {
  if (ticks.length === 0) return takeOutput();
  runTicks();
  return 'busy';
};

/** Runs on top of the stack of a program that was stopped. */
exports.postMortem = () => {
  Error.stackTraceLimit = 20;
  const frames = new Error().stack?.split('\n') ?? [];
  // A function that has not called anything yet has no current position, so report where it starts.
  if (frames[1]?.endsWith('(missing)')) {
    Error.prepareStackTrace = (_, sites) => {
      const { fileName, lineNumber, columnNumber } = /** @type {any} */ (sites[1].getFunction());
      return `(${fileName}:${lineNumber}:${columnNumber})`;
    };
    frames[1] = frames[1].replace('(missing)', String(new Error().stack));
  }
  emit('stopped', '', frames.join('\n'));
  return takeOutput();
};
