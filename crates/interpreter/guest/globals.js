// Replaces the globals that would make a run unrepeatable, and adds those that QuickJS lacks.
'use strict';

const { monotonicNanos, subsetOf, terminate, wallMillis } = require('./host.js');
const { timerGlobals } = require('./timers.js');

const MISSING_GLOBALS = [
  'AbortController', 'AbortSignal', 'Atomics', 'Blob', 'BroadcastChannel', 'Buffer', 'Event', 'EventTarget', 'Intl',
  'MessageChannel', 'ReadableStream', 'TextDecoder', 'TextEncoder', 'URL', 'URLSearchParams', 'WebAssembly',
  'WebSocket', 'fetch',
];

/**
 * Returns the name of the Node.js global whose absence caused this error, if any.
 * @param {unknown} error
 */
exports.missingGlobal = (error) =>
  error instanceof ReferenceError ? MISSING_GLOBALS.find((name) => error.message === `${name} is not defined`) : undefined;

/** Makes any use of a missing global end the process, because Maelstrom libraries catch their handlers' errors. */
exports.trapMissingGlobals = () => {
  for (const name of MISSING_GLOBALS) {
    Reflect.set(globalThis, name, subsetOf(name, function () { terminate('needs', name); }));
  }
};

/**
 * Seeds `Math.random`, which is then the generator sfc32.
 * @param {number[]} seed Two 32-bit integers.
 */
exports.seedRandom = ([low, high]) => {
  let [a, b, c, counter] = [0, low | 0, high | 0, 1];
  const next = () => {
    const result = (a + b + counter++) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + result) | 0;
    return result;
  };
  // Similar seeds give similar results at first.
  for (let round = 0; round < 15; round++) next();
  Math.random = () => ((next() >>> 5) * 0x4000000 + (next() >>> 6)) / 0x20000000000000;
};

/** @type {(value: any, copies: Map<object, object>) => any} */
const clone = (value, copies) => {
  if (typeof value === 'function' || typeof value === 'symbol') {
    throw new DOMException(`A ${typeof value} could not be cloned.`, 'DataCloneError');
  }
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof Error) return Object.assign(new Error(value.message), { name: value.name, stack: value.stack });
  if (value instanceof Date || value instanceof RegExp || ArrayBuffer.isView(value)) {
    return Reflect.construct(value.constructor, [value]);
  }
  /** @type {any} */
  const copy = Array.isArray(value) ? [] : value instanceof Map ? new Map() : value instanceof Set ? new Set() : {};
  copies.set(value, copy);
  if (value instanceof Map) value.forEach((item, key) => copy.set(clone(key, copies), clone(item, copies)));
  else if (value instanceof Set) value.forEach((item) => copy.add(clone(item, copies)));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
};

Date.now = wallMillis;
Date.prototype.constructor = new Proxy(Date, {
  construct: (NativeDate, args, target) => Reflect.construct(NativeDate, args.length > 0 ? args : [wallMillis()], target),
  apply: (NativeDate) => new NativeDate(wallMillis()).toString(),
});

Object.assign(globalThis, timerGlobals, {
  Date: Date.prototype.constructor,
  global: globalThis,
  performance: subsetOf('performance', { now: () => monotonicNanos() / 1e6 }),
  structuredClone: (/** @type {unknown} */ value) => clone(value, new Map()),
});
