// Draws thumbnails with the page's own WebAssembly. `cards.rs` runs this script:
//
//   node cards.mjs BINDINGS MODULE WORDS INTERPRETER ID…
//
// It prints a JSON array with one SVG `<symbol>` for each id.

import { readFileSync } from 'node:fs';

const [bindings, module, words, interpreter, ...ids] = process.argv.slice(2);

// Without a `window`, the program starts as it does in a worker, and reads these variables (see web/worker.js).
Object.assign(globalThis, {
  netsplitWords: readFileSync(words, 'utf8'),
  netsplitInterpreter: new WebAssembly.Module(readFileSync(interpreter)),
});
// A data URL is always an ES module, whereas a `.js` file depends on the nearest package.json.
const program = await import(`data:text/javascript;base64,${readFileSync(bindings, 'base64')}`);
program.initSync({ module: readFileSync(module) });

/** @param {string} id */
function draw(id) {
  try {
    return program.draw_thumbnail(id);
  } catch (error) {
    console.error(`could not draw the thumbnail of ${id}: ${error}`);
    return process.exit(1);
  }
}

console.log(JSON.stringify(ids.map(draw)));
