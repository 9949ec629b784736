// For Node.js, which reads the program from the package.
import { readFile } from 'node:fs/promises';
import { initSync, installInterpreter } from './netsplit-wasm.js';

initSync({ module: await readFile(new URL('./netsplit-wasm_bg.wasm', import.meta.url)) });
// This takes only milliseconds, because Node.js compiles each function on its first call.
installInterpreter(new WebAssembly.Module(await readFile(new URL('./interpreter.wasm', import.meta.url))));

export const loadInterpreter = () => Promise.resolve();

export { Lab, Search, Shrinker, catalogue, explain, find, gallery, guarantees, shrink } from './netsplit-wasm.js';
