// The simulator behind a page's figures. It runs in a worker, except for printing, which cannot wait for one.

/* global SITE */
/** @import { Opened, Request, WorkerMessage } from './protocol.d.ts' */

/** The part of the program that answers requests. */
const FIGURE_PART = 'figure_source';
/** The part that runs an author's own nodes. It is a module of its own, which the program takes from a global variable. */
const INTERPRETER = 'interpreter';

const fileUrl = (/** @type {string} */ name) => new URL(name + SITE.query, import.meta.url);

/** Downloads a file, and fails unless the server has it. */
async function download(/** @type {URL} */ url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
  return response;
}

/** Like `download`, but blocks until the bytes have arrived. */
function downloadNow(/** @type {URL} */ url) {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  // A page may not ask for binary data synchronously, but this encoding keeps each byte.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  if (request.status !== 200) throw new Error(`${request.status} for ${url}`);
  return Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 0xff);
}

/** One instance of the program, in one language. */
export class Engine {
  /** The program's bindings, with the loader in web/parts.js as `parts` if the build is split. @type {any} */
  #program;
  #language;
  /** The index of the excerpts, or nothing if the engine loads the whole language bundle. */
  #excerpts;
  #isStarted = false;

  /** @param {unknown} program @param {string} language @param {boolean} hasBundle */
  constructor(program, language, hasBundle) {
    this.#program = program;
    this.#language = language;
    this.#excerpts = hasBundle ? undefined : SITE.excerpts;
  }

  /** Imports the bindings, but not yet the WebAssembly. */
  static async create(/** @type {string} */ language, hasBundle = false) {
    // The fragment gives this engine its own copy of the module, even in the app's page.
    return new Engine(await import(`${fileUrl('netsplit-web.js')}#${language}-figures`), language, hasBundle);
  }

  /** The global variables that the program reads. */
  get #globals() {
    const names = new Set(this.#excerpts?.split(/\s/));
    const url = (/** @type {string} */ name) => names.has(name) && fileUrl(`words/${this.#language}/${name}.txt`);
    const excerpts = this.#excerpts && { index: this.#excerpts, url, bundle: fileUrl(`words-${this.#language}.txt`) };
    return { netsplitFiguresOnly: true, netsplitExcerpts: excerpts, netsplitParts: this.#program.parts };
  }

  get #wordsUrl() {
    return fileUrl(this.#excerpts ? `words/${this.#language}/main.txt` : `words-${this.#language}.txt`);
  }

  /** Starts the program in a worker, whose global variables it has to itself. */
  async start() {
    Object.assign(globalThis, this.#globals);
    const [words] = await Promise.all([
      download(this.#wordsUrl).then((response) => response.arrayBuffer()),
      this.#program.default({ module_or_path: download(fileUrl('netsplit-web_bg.wasm')) }),
      this.load([FIGURE_PART]),
    ]);
    this.#program.add_words(new Uint8Array(words), !this.#excerpts);
  }

  load(/** @type {string[]} */ parts) {
    const loadInterpreter = async () => {
      const response = await download(fileUrl(`${INTERPRETER}.wasm`));
      Object.assign(globalThis, { netsplitInterpreter: await WebAssembly.compile(await response.arrayBuffer()) });
    };
    return Promise.all(parts.map((name) => (name === INTERPRETER ? loadInterpreter() : this.#program.parts?.load(name))));
  }

  /** @returns {any} */
  ask(/** @type {Request} */ request) {
    return JSON.parse(this.#program.figure_request(JSON.stringify(request)));
  }

  /**
   * Opens a figure in the page's own thread, and calls `use` before anything else happens there.
   * @param {string} source
   * @param {(opened: Opened, ask: (request: Request) => any) => void} use
   */
  openNow(source, use) {
    const globals = this.#globals;
    const before = Object.keys(globals).map((name) => /** @type {const} */ ([name, Object.getOwnPropertyDescriptor(globalThis, name)]));
    Object.keys(globals).forEach((name) => Reflect.deleteProperty(globalThis, name));
    Object.assign(globalThis, globals);
    try {
      if (!this.#isStarted) {
        this.#program.initSync({ module: downloadNow(fileUrl('netsplit-web_bg.wasm')) });
        this.#program.add_words(downloadNow(this.#wordsUrl), !this.#excerpts);
        this.#isStarted = true;
      }
      for (let parts = [FIGURE_PART]; parts.length > 0; { parts } = this.ask({ type: 'needs', id: 0, source })) {
        for (const name of parts) {
          if (name !== INTERPRETER) this.#program.parts?.loadNow(name);
          else Object.assign(globalThis, { netsplitInterpreter: new WebAssembly.Module(downloadNow(fileUrl(`${name}.wasm`))) });
        }
      }
      use(this.ask({ type: 'open', id: 0, source }), (request) => this.ask(request));
    } finally {
      for (const [name, descriptor] of before) {
        Reflect.deleteProperty(globalThis, name);
        if (descriptor) Object.defineProperty(globalThis, name, descriptor);
      }
    }
  }
}

/** Answers the requests of connection.js. The worker's name is its options, as JSON. */
function serve() {
  const send = (/** @type {WorkerMessage} */ message) => postMessage(message);
  const { language, hasBundle } = JSON.parse(self.name);
  const started = Engine.create(language, hasBundle).then(async (engine) => {
    await engine.start();
    return engine;
  });
  started.catch(() => {});
  /** The text of the scorecard whose parts have loaded. @type {string | undefined} */
  let preparedSource;
  addEventListener('message', async (/** @type {MessageEvent<{ number: number, request: Request }>} */ { data: { number, request } }) => {
    let isComputing = false;
    try {
      const engine = await started;
      const ask = (/** @type {Request} */ question) => {
        send({ busyWith: request.id });
        isComputing = true;
        const reply = engine.ask(question);
        isComputing = false;
        send({ busyWith: null });
        return reply;
      };
      if (request.type !== 'needs' && 'source' in request && request.source !== preparedSource) {
        const missing = () => ask({ ...request, type: 'needs', for: request.type }).parts;
        for (let parts = missing(); parts.length > 0; parts = missing()) await engine.load(parts);
        if (request.type === 'measure') preparedSource = request.source;
      }
      send({ number, reply: ask(request) });
    } catch (error) {
      send({ number, error: String(error), hasCrashed: isComputing });
    }
  });
  send({ isReady: true });
}

if (typeof document === 'undefined') serve();
