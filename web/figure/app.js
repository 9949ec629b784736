// `<netsplit-figure>` inside the app. web/src/ui/widgets/figure.rs loads this script.
//
// Its figures run in the app's own WebAssembly instance, on the page's thread. So nothing is downloaded twice, and they
// work offline and in a page that was saved as one file.

import { NetsplitFigure } from './element.js';

/** @import { NeedsRequest, Request } from './protocol.d.ts' */

/** The time for which a new figure plays before it downloads what the reader's input needs (ms). */
const PREFETCH_DELAY_MS = 300;

/** boot.js has the URL of the bindings, unless Trunk has built the page. */
const PROGRAM_URL = Reflect.get(globalThis, 'netsplitProgram')?.script ?? new URL('netsplit-web.js', import.meta.url).href;
/** The text of each open figure that may still lack a part. @type {Map<number, string>} */
const incomplete = new Map();
/** The app's bindings, with the loader in web/parts.js as `parts` if the build is split. @type {any} */
let program;
/** The id of the latest figure that has begun to play. */
let lastStarted = 0;

const answer = (/** @type {Request} */ request) => JSON.parse(program.figure_request(JSON.stringify(request)));

async function loadParts(/** @type {string} */ source, /** @type {Partial<NeedsRequest>} */ options = {}) {
  for (let parts = ['figure']; parts.length > 0; { parts } = answer({ ...options, type: 'needs', id: 0, source })) {
    await Promise.all(parts.map((name) => program.parts?.load(name)));
  }
}

async function loadRest(/** @type {number} */ id) {
  const source = incomplete.get(id);
  if (source !== undefined) await loadParts(source);
  incomplete.delete(id);
}

async function ask(/** @type {Request} */ request) {
  program ??= await import(PROGRAM_URL);
  if (request.type === 'open') {
    await loadParts(request.source, { untilInput: true });
    incomplete.set(request.id, request.source);
  } else if (request.type === 'measure' || request.type === 'reason') {
    await loadParts(request.source, { for: request.type });
  } else if (request.type === 'close') {
    incomplete.delete(request.id);
    await program.parts?.load('figure');
  } else if (request.type !== 'frame') {
    await loadRest(request.id);
  } else if (request.seconds > 0 && request.id > lastStarted) {
    lastStarted = request.id;
    setTimeout(() => loadRest(request.id).catch(() => {}), PREFETCH_DELAY_MS);
  }
  return answer(request);
}

NetsplitFigure.host = { connect: () => ({ ask }), isApp: true };
customElements.define('netsplit-figure', NetsplitFigure);
