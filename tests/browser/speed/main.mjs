// Times each feature at a usual size and at ten times that. `docs/performance.md` describes the method.
//
//   node speed/main.mjs [--seed N] [--via command,npm,page] [--json FILE] [PATTERN]     (or `cargo xtask bench features`)
//
// It uses existing builds: NETSPLIT_CLI, and NETSPLIT_DIST with its `api` folder. PATTERN selects jobs by their names.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { CLI, INTERFACES, LIMIT_SECONDS } from './interfaces.mjs';
import { allJobs } from './jobs.mjs';

const MAX_TIME_GROWTH = 12;
const MAX_MEMORY_GROWTH = 10;
/** A shorter time counts as this long, because the clock's resolution would decide the ratio (s). */
const MIN_SECONDS = 0.03;
/** The page and the package share the command's engine, so only these systems run there along every axis. */
const SAMPLE = /^run (round_robin|raft|kafka|spanner|rabbitmq|multi_leader|a design|SQL),|^(?!run)/;
/** A run with fewer events is too short for measuring their rate. */
const MIN_EVENTS = 200_000;

const { values: options, positionals: [pattern = ''] } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, via: { type: 'string', default: 'command,npm,page' }, json: { type: 'string' } },
});

/**
 * Lists the algorithms that run without the user's code or script. Round robin stands for all load balancers.
 * @returns {import('./jobs.mjs').System[]}
 */
function systems() {
  /** @type {{ patterns: { id: string, algorithms: any[] }[] }} */
  const { patterns } = JSON.parse(execFileSync(CLI, ['patterns', '--json'], { encoding: 'utf8', maxBuffer: Infinity }));
  const algorithms = patterns.flatMap(({ id, algorithms }) => algorithms.filter((it) => id !== 'load_balancing' || it.id === 'round_robin'));
  return algorithms.filter(({ id }) => !/^(code_|design$)/.test(id)).map(({ id, nodes, roles }) => {
    const { prefix } = roles.find((/** @type {any} */ role) => role.count === 'nodes') ?? roles[0];
    const servers = Array.from({ length: Math.min(nodes.default, 3) }, (_, index) => `${prefix}${index + 1}`);
    // Chord names a node after its place on the ring.
    return { id, nodes, servers: id === 'chord' ? ['n1', 'n8', 'n14'] : servers };
  });
}

/** @param {import('./interfaces.mjs').Cost} cost */
const describe = ({ seconds, megabytes }) => `${seconds < Infinity ? seconds.toFixed(2) : `>${LIMIT_SECONDS}`} s, ${megabytes.toFixed(0)} MB`.padStart(18);

const rows = [];
for (const via of options.via.split(',')) {
  /** The events per second of the first system, which is round robin. @type {number | undefined} */
  let referenceRate;
  for (const { feature, name, axis, size, work } of allJobs(systems(), Number(options.seed))) {
    const job = `${feature} ${[name, axis].filter(Boolean).join(', ')}`;
    const isDuration = feature === 'run' && axis === 'duration';
    const isSampled = via === 'command' || SAMPLE.test(job) || (via === 'npm' && isDuration);
    if (pattern ? !new RegExp(pattern).test(job) : !isSampled) continue;
    const title = `${via.padEnd(8)}${`${job}: ${size}`.padEnd(54)}`;
    try {
      const [usual, large] = [await INTERFACES[via](feature, work(size)), await INTERFACES[via](feature, work(size * 10))];
      if (!usual || !large) continue;
      const [time, memory] = [large.seconds < Infinity ? large.seconds / Math.max(usual.seconds, MIN_SECONDS) : Infinity, large.megabytes / usual.megabytes];
      // The difference between the two runs leaves out the startup.
      const events = (large.events ?? 0) - (usual.events ?? 0);
      const rate = isDuration && events > MIN_EVENTS ? events / (large.seconds - usual.seconds) : undefined;
      referenceRate ??= rate;
      const notes = [
        rate && referenceRate && `${(rate / 1e6).toFixed(2)} million events a second (${(rate / referenceRate).toFixed(2)})`,
        usual.events && large.events && `events ${(large.events / usual.events).toFixed(1)}×`,
        large.blockedSeconds && `longest task ${large.blockedSeconds.toFixed(2)} s`,
        (time > MAX_TIME_GROWTH || memory > MAX_MEMORY_GROWTH) && 'MISSED',
      ];
      console.log(`${title}${describe(usual)}${describe(large)}   time ${time.toFixed(1)}×, memory ${memory.toFixed(1)}×`, ...notes.filter(Boolean));
      rows.push({ via, job, size, usual, large, rate });
    } catch (error) {
      console.log(`${title}not accepted: ${/** @type {Error} */ (error).message}`);
    }
  }
}
if (options.json) writeFileSync(options.json, `${JSON.stringify(rows, null, 1)}\n`);
