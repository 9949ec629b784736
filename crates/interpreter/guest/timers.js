// Timers in simulated time, with the interface of Node.js.
'use strict';

const { emit } = require('./host.js');

const MAX_DELAY_MS = 2 ** 31 - 1;

/** @type {Record<string, () => void>} */
const callbacks = Object.create(null);
/**
 * The timeouts that the program has converted to numbers, which `clearTimeout` also accepts.
 * @type {Map<number, Timeout>}
 */
const timeoutsByNumber = new Map();
let nextId = 1;

/** @type {(callback: () => void, milliseconds: number) => number} */
const schedule = (callback, milliseconds) => {
  callbacks[nextId] = callback;
  emit('timer', nextId, milliseconds);
  return nextId++;
};

/**
 * As in Node.js, a delay is a whole number of milliseconds, and 1 if it is out of range.
 * @param {number} delay
 */
const toDelay = (delay) => (delay >= 1 && delay <= MAX_DELAY_MS ? delay | 0 : 1);

/** @param {number} id */
const cancelTimer = (id) => {
  if (callbacks[id]) emit('cancel', id);
  delete callbacks[id];
};

class Timeout {
  #id;
  #delay;
  #run;
  #number = 0;
  #isClosed = false;
  #hasRef = true;

  /**
   * @param {Function} callback
   * @param {number} delay
   * @param {unknown[]} args
   * @param {boolean} repeats
   */
  constructor(callback, delay, args, repeats) {
    if (typeof callback !== 'function') {
      throw new TypeError(`A timer's first argument must be a function, but its type is ${typeof callback}`);
    }
    this.#delay = delay;
    this.#run = () => {
      if (repeats) this.refresh();
      else if (this.#number) timeoutsByNumber.delete(this.#number);
      callback.apply(this, args);
    };
    this.#id = schedule(this.#run, delay);
  }

  refresh() {
    cancelTimer(this.#id);
    if (!this.#isClosed) this.#id = schedule(this.#run, this.#delay);
    return this;
  }

  close() {
    cancelTimer(this.#id);
    if (this.#number) timeoutsByNumber.delete(this.#number);
    this.#isClosed = true;
    return this;
  }

  ref() {
    this.#hasRef = true;
    return this;
  }

  unref() {
    this.#hasRef = false;
    return this;
  }

  hasRef() {
    return this.#hasRef;
  }

  [Symbol.toPrimitive]() {
    this.#number ||= this.#id;
    timeoutsByNumber.set(this.#number, this);
    return this.#number;
  }
}

/** @param {unknown} timeout */
const clear = (timeout) => void (timeout instanceof Timeout ? timeout : timeoutsByNumber.get(Number(timeout)))?.close();

/** @type {(callback: () => void, milliseconds: number) => number} */
exports.startTimer = (callback, milliseconds) => schedule(callback, toDelay(milliseconds));
exports.cancelTimer = cancelTimer;

/** @param {string} id */
exports.fireTimer = (id) => {
  const callback = callbacks[id];
  delete callbacks[id];
  callback?.();
};

exports.timerGlobals = {
  /** @type {(callback: Function, delay: number, ...args: unknown[]) => Timeout} */
  setTimeout: (callback, delay, ...args) => new Timeout(callback, toDelay(delay), args, false),
  /** @type {(callback: Function, delay: number, ...args: unknown[]) => Timeout} */
  setInterval: (callback, delay, ...args) => new Timeout(callback, toDelay(delay), args, true),
  /** @type {(callback: Function, ...args: unknown[]) => Timeout} */
  setImmediate: (callback, ...args) => new Timeout(callback, 0, args, false),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};
