// The standard streams and `readline`. Each chunk of input is a string with one whole line.
'use strict';

const EventEmitter = require('./events.js');
const { emit, subsetOf, terminate } = require('./host.js');

/** Emits items as events, and buffers them while it is paused or has no listener. */
class Source extends EventEmitter {
  /** @type {string[]} */
  #buffer = [];
  #event;
  #isPaused = false;
  closed = false;

  /** @param {string} event */
  constructor(event) {
    super();
    this.#event = event;
    this.on('newListener', () => queueMicrotask(() => this.#flush()));
  }

  #flush() {
    while (this.#buffer.length > 0 && !this.#isPaused && this.listenerCount(this.#event) > 0) {
      this.emit(this.#event, this.read());
    }
    if (this.#buffer.length > 0) this.emit('readable');
  }

  /** @param {string} item */
  push(item) {
    if (this.#buffer.length === 0 && !this.#isPaused && this.emit(this.#event, item)) return;
    this.#buffer.push(item);
    this.#flush();
  }

  read() {
    return this.#buffer.shift() ?? null;
  }

  pause() {
    this.#isPaused = true;
    return this;
  }

  resume() {
    this.#isPaused = false;
    queueMicrotask(() => this.#flush());
    return this;
  }

  async *[Symbol.asyncIterator]() {
    let wake = () => {};
    this.on('readable', () => wake()).on('close', () => wake());
    while (!this.closed) {
      if (this.#buffer.length > 0) yield this.read();
      else await new Promise((resolve) => (wake = () => resolve(undefined)));
    }
  }
}

const stdin = new Source('data');
Object.assign(stdin, {
  fd: 0,
  setEncoding: () => stdin,
  pipe: () => terminate('needs', 'process.stdin.pipe'),
});
exports.stdin = stdin;

class Interface extends Source {
  #onData = (/** @type {string} */ chunk) => this.push(chunk.slice(0, -1));

  constructor() {
    super('line');
    stdin.resume().on('data', this.#onData);
  }

  /** @type {(prompt: string, callback?: Function) => Promise<string>} */
  question(prompt, callback) {
    emit('stdout', prompt);
    return new Promise((resolve) => this.once('line', callback ?? resolve));
  }

  close() {
    stdin.off('data', this.#onData);
    this.closed = true;
    this.emit('close');
  }
}

exports.readline = subsetOf('readline', { Interface, createInterface: () => new Interface() });

/** @type {(name: string, fd: number) => object} */
exports.createOutput = (name, fd) => {
  /** @type {(text: unknown, encoding?: unknown, callback?: unknown) => boolean} */
  const write = (text, encoding, callback = encoding) => {
    if (typeof text !== 'string') throw new TypeError(`process.${name}.write needs a string, not this ${typeof text}`);
    emit(name, text, name === 'stderr' ? new Error().stack : '');
    if (typeof callback === 'function') process.nextTick(callback);
    return true;
  };
  const stream = new EventEmitter();
  const members = { fd, isTTY: false, writable: true, write, setEncoding: () => stream, setDefaultEncoding: () => stream };
  return subsetOf(`process.${name}`, Object.assign(stream, members));
};
