// Calls an export of the page's WebAssembly. `program.rs` runs this script:
//
//   node program.mjs BINDINGS MODULE WORDS INTERPRETER FUNCTION ARGUMENT…
//
// It calls the function once for each argument, and prints the results as a JSON array.

import { readFileSync } from 'node:fs';

const [bindings, module, words, interpreter, name, ...args] = process.argv.slice(2);

// Without a `window`, the program starts as it does in a worker, and reads these variables (see web/worker.js).
Object.assign(globalThis, {
  netsplitWords: readFileSync(words, 'utf8'),
  netsplitInterpreter: new WebAssembly.Module(readFileSync(interpreter)),
});
// A data URL is always an ES module, whereas a `.js` file depends on the nearest package.json.
const program = await import(`data:text/javascript;base64,${readFileSync(bindings, 'base64')}`);
program.initSync({ module: readFileSync(module) });

/** @param {string} argument */
function call(argument) {
  try {
    return program[name](argument.startsWith('@') ? readFileSync(argument.slice(1), 'utf8') : argument);
  } catch (error) {
    console.error(`${name}(${argument}) failed: ${error}`);
    return process.exit(1);
  }
}

console.log(JSON.stringify(args.map(call)));
