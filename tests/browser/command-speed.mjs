// Compares the CPU time and size of builds of the command, for example with different compiler settings. It needs Linux.
//
//   node command-speed.mjs OLD NEW…
//
// The builds take turns on every input, so that they see the same load on the host. They must print the same output.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { broadcastScenario } from './code-benchmarks.mjs';
import { listAppendHistory } from './speed/inputs.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const builds = process.argv.slice(2);
if (builds.length < 2) throw new Error('usage: node command-speed.mjs OLD NEW…');

/** Returns the CPU time of all child processes that have ended, in seconds. */
function childSeconds() {
  const [userTicks, systemTicks] = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ').slice(13).map(Number);
  return (userTicks + systemTicks) / 100;
}

/** Returns one run of each algorithm, with its default settings. Only open-loop workloads use the rate. */
function systemRuns() {
  const { patterns } = JSON.parse(execFileSync(builds[0], ['patterns', '--json'], { maxBuffer: Infinity }));
  return patterns.flatMap((pattern) => pattern.algorithms.map((algorithm) => {
    const system = { pattern: pattern.id, algorithm: algorithm.id };
    const scenario = { version: 1, seed: 1, duration: '600s', system, workload: { rate: 100 } };
    return { args: ['run', '-', '--json'], input: JSON.stringify(scenario) };
  }));
}

const workloads = {
  'Every algorithm': systemRuns(),
  'Checking a history': [{ args: ['check-history', '-', '--model', 'list-append'], input: listAppendHistory(300_000) }],
  'JavaScript nodes': [{ args: ['run', '-', '--json'], input: JSON.stringify(broadcastScenario('tree4', 5)) }],
};

/** Returns the CPU time that each build needs for one command. */
function measure({ args, input }) {
  const results = builds.map((build) => {
    const before = childSeconds();
    const { status, stdout, stderr } = spawnSync(build, args, { input, encoding: 'utf8', maxBuffer: Infinity });
    // Status 1 reports a violated guarantee.
    if (status !== 0 && status !== 1) throw new Error(`${build} ${args.join(' ')} exited with ${status}: ${stderr}`);
    return { seconds: childSeconds() - before, stdout };
  });
  if (results.some(({ stdout }) => stdout !== results[0].stdout)) throw new Error(`the outputs differ for ${input.slice(0, 200)}`);
  return results.map(({ seconds }) => seconds);
}

function print(name, values, unit) {
  const cells = values.map((value) => `${value.toFixed(1)} ${unit} (${(value / values[0]).toFixed(2)}×)`);
  console.log(`${name}: ${cells.join(', ')}`);
}

print('Size', builds.map((build) => statSync(build).size / 1e6), 'MB');
for (const [name, commands] of Object.entries(workloads)) {
  const times = Array.from({ length: ROUNDS }, () => commands.map(measure)).flat();
  print(name, builds.map((_, build) => times.reduce((sum, time) => sum + time[build], 0) / ROUNDS), 's');
}
