// For browsers and bundlers: the program is there when the import is.
import start, { installInterpreter } from './netsplit-wasm.js';

await start({ module_or_path: new URL('./netsplit-wasm_bg.wasm', import.meta.url) });

let hasInterpreter = false;

export async function loadInterpreter() {
  if (hasInterpreter) return;
  const response = await fetch(new URL('./interpreter.wasm', import.meta.url));
  if (!response.ok) throw new Error(`could not download ${response.url}: status ${response.status}`);
  installInterpreter(await WebAssembly.compile(await response.arrayBuffer()));
  hasInterpreter = true;
}

export { Lab, Search, Shrinker, catalogue, explain, find, gallery, guarantees, shrink } from './netsplit-wasm.js';
