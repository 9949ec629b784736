// Usage: node runs.mjs MODULE SYSTEM_INDEX SECONDS
// Measures one whole run, and prints the number of events or requests, the CPU time in seconds and the peak memory in bytes.
import { readFileSync } from "node:fs";

/** The simulated time of the run that lets V8 optimize the hot functions. */
const WARM_UP_SECONDS = 120;

const [path, index, seconds] = process.argv.slice(2);
const compiled = new WebAssembly.Module(readFileSync(path));

/** Creates an instance with fresh memory. All instances share the compiled code. */
function instantiate() {
  // The imports belong to wasm-bindgen's generator, and a run never calls them.
  /** @type {WebAssembly.Imports} */
  const imports = {};
  for (const { module, name } of WebAssembly.Module.imports(compiled)) {
    imports[module] = { ...imports[module], [name]: () => {} };
  }
  const { exports } = new WebAssembly.Instance(compiled, imports);
  // wasm-bindgen appends a hash to the name.
  const runName = Object.keys(exports).find((name) => name.startsWith("run_system")) ?? "run_system";
  return {
    run: /** @type {(index: number, seconds: number) => number} */ (exports[runName]),
    memory: /** @type {WebAssembly.Memory} */ (exports.memory),
  };
}

instantiate().run(Number(index), WARM_UP_SECONDS);

const { run, memory } = instantiate();
// A short run builds the catalog, which would otherwise count as the run's cost.
run(Number(index), 1);
const bytesBefore = memory.buffer.byteLength;
const cpuBefore = process.cpuUsage();
const count = run(Number(index), Number(seconds));
const { user, system } = process.cpuUsage(cpuBefore);
// WebAssembly memory never shrinks, so its final size is its peak.
console.log(`${count} ${(user + system) / 1e6} ${memory.buffer.byteLength - bytesBefore}`);
