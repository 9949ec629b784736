// The `console` object.
'use strict';

const { emit, subsetOf } = require('./host.js');
const { format, inspect } = require('./inspect.js');

/** @typedef {(...values: unknown[]) => void} Printer */
/** @typedef {{ write(text: string): unknown }} Stream */

const callSite = { stack: '' };

/**
 * Returns a function that adds a console entry with its caller's position.
 * @type {(level: string) => Printer}
 */
const logger = (level) =>
  function log(...values) {
    const text = format(values);
    // Each frame takes time. The second is for indirect calls, such as `forEach(console.log)`.
    const limit = Error.stackTraceLimit;
    Error.stackTraceLimit = 2;
    Error.captureStackTrace(callSite, log);
    Error.stackTraceLimit = limit;
    emit(level, text, callSite.stack);
  };

/** @type {(log: Printer, warn: Printer, error: Printer) => object} */
const createConsole = (log, warn, error) => {
  const counts = new Map();
  const startTimes = new Map();
  const timeLog = (label = 'default') => log(`${label}: ${performance.now() - startTimes.get(label)}ms`);
  return subsetOf('console', {
    Console,
    log,
    info: log,
    debug: log,
    table: log,
    group: log,
    groupEnd() {},
    warn,
    error,
    trace: error,
    /** @type {(value: unknown, options?: object) => void} */
    dir: (value, options) => log(inspect(value, options)),
    /** @type {Printer} */
    assert(condition, ...values) {
      if (!condition) error(values.length > 0 ? `Assertion failed: ${format(values)}` : 'Assertion failed');
    },
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    time: (label = 'default') => void startTimes.set(label, performance.now()),
    timeLog,
    timeEnd: timeLog,
  });
};

/**
 * @param {Stream | { stdout: Stream, stderr?: Stream }} first
 * @param {Stream} [second]
 */
function Console(first, second) {
  const { stdout, stderr = stdout } = 'write' in first ? { stdout: first, stderr: second } : first;
  /** @type {(stream: Stream) => Printer} */
  const printer = (stream) => (...values) => void stream.write(`${format(values)}\n`);
  return createConsole(printer(stdout), printer(stderr), printer(stderr));
}

/** The console of a program that uses the `node` API. */
exports.apiConsole = createConsole(logger('info'), logger('warning'), logger('error'));

/** The console of a Node.js program. It has to use `warn` or `error` for all logging, so they imply no severity. */
exports.stdioConsole = createConsole((...values) => emit('line', format(values)), logger('info'), logger('info'));
