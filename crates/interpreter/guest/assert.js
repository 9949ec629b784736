// The common functions of the `assert` module of Node.js.
'use strict';

const { subsetOf } = require('./host.js');
const { inspect } = require('./inspect.js');

/** @typedef {(a: any, b: any) => boolean} Comparison */

class AssertionError extends Error {
  name = 'AssertionError';
  code = 'ERR_ASSERTION';
}

/** @type {Comparison} */
const isLooselyEqual = (a, b) => a == b || Object.is(a, b);

/** @type {(isSame: Comparison) => Comparison} */
const deeply = (isSame) =>
  /** @returns {boolean} */
  function isEqual(a, b) {
    if (a === b || typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return isSame(a, b);
    if (isSame === Object.is && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    if (Array.isArray(a) !== Array.isArray(b)) return false;
    if (a instanceof Date) return Object.is(+a, +b);
    if ((a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false;
    if (a instanceof Set || a instanceof Map) {
      if (a.size !== b.size) return false;
      const unmatched = [...b];
      return [...a].every((item) => {
        const index = unmatched.findIndex((other) => isEqual(item, other));
        unmatched.splice(index, 1);
        return index >= 0;
      });
    }
    const keys = Object.keys(a);
    return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && isEqual(a[key], b[key]));
  };

/** @param {string | Error} message */
const fail = (message = 'Failed') => {
  throw message instanceof Error ? message : new AssertionError(message);
};

/** @type {(isEqual: Comparison, wanted: boolean) => (a: unknown, b: unknown, message?: string) => void} */
const assertion = (isEqual, wanted) => (a, b, message) => {
  if (isEqual(a, b) !== wanted) fail(message ?? `Expected ${inspect(a)} to ${wanted ? 'equal' : 'differ from'} ${inspect(b)}`);
};

/** @param {Comparison} isSame */
const createAssert = (isSame) => {
  /** @type {(value: unknown, message?: string) => void} */
  const ok = (value, message) => {
    if (!value) fail(message ?? `Expected a truthy value, but got ${inspect(value)}`);
  };
  return Object.assign(subsetOf('assert', ok), {
    AssertionError,
    ok,
    fail,
    equal: assertion(isSame, true),
    notEqual: assertion(isSame, false),
    deepEqual: assertion(deeply(isSame), true),
    notDeepEqual: assertion(deeply(isSame), false),
    strictEqual: assertion(Object.is, true),
    notStrictEqual: assertion(Object.is, false),
    deepStrictEqual: assertion(deeply(Object.is), true),
    notDeepStrictEqual: assertion(deeply(Object.is), false),
  });
};

exports.assert = Object.assign(createAssert(isLooselyEqual), { strict: createAssert(Object.is) });
exports.isDeepStrictEqual = deeply(Object.is);
