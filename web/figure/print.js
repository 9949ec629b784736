// Gives every figure a picture before the page is printed.

import { ENGINE_URL } from './connection.js';
import { figures } from './element.js';

/** @import { Engine } from './engine.js' */

/** By language. An engine downloads its WebAssembly only when it has to draw. @type {Map<string, Engine | null>} */
const engines = new Map();

/** Imports the scripts in advance, because nothing asynchronous can happen between the print command and the printing. */
async function prepare(/** @type {string} */ language) {
  if (engines.has(language)) return;
  engines.set(language, null);
  try {
    engines.set(language, await (await import(ENGINE_URL)).Engine.create(language));
  } catch {
    // The figures themselves report that the site cannot be reached.
  }
}

function beforePrinting() {
  for (const figure of figures) {
    figure.showTheme('light');
    try {
      const engine = engines.get(figure.language);
      if (engine) figure.drawNow(engine);
    } catch (error) {
      reportError(error);
    }
  }
}

const afterPrinting = () => figures.forEach((figure) => figure.showTheme());

export function watchPrinting() {
  addEventListener('netsplit-figure-added', () => figures.forEach(({ language }) => prepare(language)));
  addEventListener('beforeprint', beforePrinting);
  addEventListener('afterprint', afterPrinting);
  matchMedia('print').addEventListener('change', ({ matches }) => (matches ? beforePrinting() : afterPrinting()));
}
