// The sandbox's end of the text protocol that src/wire.rs describes.
'use strict';

const FIELD_END = '\x1f\x1e\x1d';
const CLOCK_WIDTH = 20;
const HEADER_LENGTH = 2 * CLOCK_WIDTH + 1;

// The header is parsed on demand, because most events never read a clock.
let input = '';
let output = '';

/**
 * Starts an event, and returns its payload.
 * @param {string} text
 */
exports.beginEvent = (text) => (input = text).slice(HEADER_LENGTH);
exports.monotonicNanos = () => Number(input.slice(0, CLOCK_WIDTH));
exports.wallMillis = () => Number(input.slice(CLOCK_WIDTH, 2 * CLOCK_WIDTH));
exports.isDiskFull = () => input[2 * CLOCK_WIDTH] === '1';

/** @type {(kind: string, first: string | number, second?: string | number) => void} */
const emit = (kind, first, second = '') => {
  output += `${kind}${FIELD_END}${first}${FIELD_END}${second}${FIELD_END}`;
};
exports.emit = emit;

exports.takeOutput = () => {
  const records = output;
  output = '';
  return records;
};

/**
 * Ends the process. Catching the exception changes nothing, because the host ignores all later records.
 * @type {(kind: string, detail: string | number) => never}
 */
const terminate = (kind, detail) => {
  const error = new Error('The process has ended');
  emit(kind, detail, error.stack);
  throw error;
};
exports.terminate = terminate;

// Promises, JSON and bundlers look for these on any object.
const PROBED_PROPERTIES = ['then', 'toJSON', 'default', '__esModule'];

/**
 * Marks an object as a subset of its namesake in Node.js. Reading a missing member ends the process.
 * @type {<T extends object>(name: string, object: T) => T}
 */
exports.subsetOf = (name, object) => {
  const fallback = new Proxy(Object.getPrototypeOf(object), {
    get: (prototype, key, receiver) =>
      typeof key === 'symbol' || key in prototype || PROBED_PROPERTIES.includes(key)
        ? Reflect.get(prototype, key, receiver)
        : terminate('needs', `${name}.${key}`),
  });
  return Object.setPrototypeOf(object, fallback);
};
