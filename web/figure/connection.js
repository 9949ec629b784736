// The page's end of the worker in which the figures run. A run that hangs or crashes takes the worker with it, but
// never the page, and the other figures start again in a new one.

/* global SITE */
/** @import { Request, WorkerMessage } from './protocol.d.ts' */

export const ENGINE_URL = new URL(`figure-engine.js${SITE.query}`, import.meta.url).href;
/** A request that computes for this many seconds is given up. */
const TIMEOUT_SECONDS = 6;

/** Why a request has no reply. `restarted` means that another figure has ended the worker. */
export class EngineError extends Error {
  /** @param {'unavailable' | 'too-slow' | 'crashed' | 'restarted'} reason */
  constructor(reason, message = '') {
    super(message);
    this.reason = reason;
  }
}

/** @type {Map<string, Connection>} */
const connections = new Map();

/** Returns the connection for a language. All figures in that language share lane 0, and the others measure scorecards. */
export function connect(/** @type {string} */ language, lane = 0) {
  const key = `${language} ${lane}`;
  const connection = connections.get(key) ?? new Connection(language, key, lane === 0);
  connections.set(key, connection);
  return connection;
}

function startWorker(/** @type {string} */ language) {
  const isOwnOrigin = new URL(ENGINE_URL).origin === origin;
  // The site's service worker keeps whole language bundles for offline use, and no excerpts.
  const hasBundle = isOwnOrigin && navigator.serviceWorker?.controller?.scriptURL === new URL('sw.js', ENGINE_URL).href;
  const name = JSON.stringify({ language, hasBundle });
  if (isOwnOrigin) return new Worker(ENGINE_URL, { name, type: 'module' });
  // A worker's own script must have the page's origin, but it may import from any other.
  const script = `import(${JSON.stringify(ENGINE_URL)}).catch((error) => setTimeout(() => { throw error; }))`;
  return new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })), { name });
}

export class Connection {
  #key;
  #hasTimeout;
  #worker;
  /** @type {Map<number, { request: Request, resolve: (reply: any) => void, reject: (error: EngineError) => void }>} */
  #pending = new Map();
  #count = 0;
  #isReady = false;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #watchdog;

  /** @param {string} language @param {string} key @param {boolean} hasTimeout */
  constructor(language, key, hasTimeout) {
    this.#key = key;
    this.#hasTimeout = hasTimeout;
    this.#worker = startWorker(language);
    this.#worker.addEventListener('message', ({ data }) => this.#receive(data));
    this.#worker.addEventListener('error', (event) => {
      event.preventDefault();
      this.#end(() => new EngineError('unavailable', event.message ?? ENGINE_URL));
    });
  }

  /** @returns {Promise<any>} */
  ask(/** @type {Request} */ request) {
    return new Promise((resolve, reject) => {
      if (connections.get(this.#key) !== this) return reject(new EngineError('restarted'));
      this.#pending.set(++this.#count, { request, resolve, reject });
      if (this.#isReady) this.#worker.postMessage({ number: this.#count, request });
    });
  }

  close() {
    this.#end(() => new EngineError('restarted'));
  }

  #receive(/** @type {WorkerMessage} */ message) {
    if ('isReady' in message) {
      this.#isReady = true;
      this.#pending.forEach(({ request }, number) => this.#worker.postMessage({ number, request }));
    } else if ('busyWith' in message) {
      this.#watch(message.busyWith);
    } else {
      const pending = this.#pending.get(message.number);
      if (!pending) return;
      // After a failed download too, only a new worker tries again.
      if (message.error) return this.#blame(pending.request.id, new EngineError(message.hasCrashed ? 'crashed' : 'unavailable', message.error));
      this.#pending.delete(message.number);
      pending.resolve(message.reply);
    }
  }

  #watch(/** @type {number | null} */ figure) {
    clearInterval(this.#watchdog);
    if (figure === null || !this.#hasTimeout) return;
    // Counting the seconds keeps a computer's sleep from passing for a timeout.
    let seconds = 0;
    this.#watchdog = setInterval(() => {
      if (++seconds >= TIMEOUT_SECONDS) this.#blame(figure, new EngineError('too-slow'));
    }, 1000);
  }

  #blame(/** @type {number} */ figure, /** @type {EngineError} */ error) {
    this.#end((request) => (request.id === figure ? error : new EngineError('restarted')));
  }

  #end(/** @type {(request: Request) => EngineError} */ errorFor) {
    clearInterval(this.#watchdog);
    this.#worker.terminate();
    if (connections.get(this.#key) === this) connections.delete(this.#key);
    this.#pending.forEach(({ request, reject }) => reject(errorFor(request)));
    this.#pending.clear();
  }
}
