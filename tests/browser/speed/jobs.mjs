// The benchmark's jobs. Each is one feature along one axis, with a usual size.

import { dice, faults, listAppendHistory, practiceLinks, registerHistory, shop, sqlScript, traces } from './inputs.mjs';

/**
 * @typedef {object} Work
 * @property {string[]} args the command's arguments, in which `IN` is a file with the input, and `OUT` a path for output
 * @property {string | object} input
 * @property {string} [extension] that of the input's file (default: json)
 *
 * @typedef {object} Job
 * @property {string} feature decides which interfaces have the job
 * @property {string} name the system or the variant, if there are several
 * @property {string} axis what the size counts
 * @property {number} size
 * @property {(size: number) => Work} work
 *
 * @typedef {object} System an algorithm, as `netsplit patterns --json` lists it
 * @property {string} id
 * @property {{ min: number, max: number }} nodes
 * @property {string[]} servers the names of its default servers
 */

const PRACTICE_SET = '0000-9ZZZ-FE1G';

/**
 * @param {System} system
 * @param {number} seed
 * @returns {Job[]}
 */
function runJobs({ id, nodes, servers }, seed) {
  const open = { mode: 'open', rate: 100 };
  /** @type {[string, number, (size: number) => object][]} */
  const axes = [
    ['duration', 60, (size) => ({ duration: `${size}s` })],
    ['rate', 100, (rate) => ({ workload: { ...open, rate } })],
    ['clients', 30, (clients) => ({ duration: '20s', workload: { clients } })],
    ['keys', 100, (keys) => ({ workload: { ...open, keys } })],
    ['faults', 5, (count) => ({ faults: faults(count, servers, dice(seed)) })],
    ['nodes', Math.max(nodes.min, 3), (count) => ({ duration: '20s', system: { algorithm: id, nodes: count } })],
  ];
  return axes.filter(([axis, size]) => axis !== 'nodes' || size * 10 <= nodes.max).map(([axis, size, change]) => ({
    feature: 'run',
    name: id,
    axis,
    size,
    work: (size) => ({ args: ['run', 'IN'], input: { system: id, seed, duration: '60s', workload: open, ...change(size) } }),
  }));
}

/**
 * @param {System[]} systems
 * @param {number} seed
 * @returns {Job[]}
 */
export function allJobs(systems, seed) {
  /** @type {(feature: string, name: string, axis: string, size: number, args: string, input: (size: number) => string | object, extension?: string) => Job} */
  const job = (feature, name, axis, size, args, input, extension) => ({
    feature, name, axis, size,
    work: (size) => ({ args: args.replace('SIZE', `${size}`).split(' '), input: input(size), extension }),
  });
  /** @type {(system: string, seconds: number, node?: string) => object} */
  const crash = (system, seconds, node = 'n1') => ({ system, seed, duration: `${seconds}s`, faults: [{ at: '5s', for: '5s', kind: 'crash', node }] });
  /** @type {(name: string, size: number, shape: (size: number) => Parameters<typeof registerHistory>[0]) => Job} */
  const history = (name, size, shape) => job('check-history', name, 'operations', size, 'check-history IN --model register', (size) => registerHistory(shape(size), dice(seed)), 'jsonl');
  /** @type {(duration: number, rate: number) => object} */
  const scorecard = (duration, rate) => ({
    seeds: [seed, seed + 1, seed + 2],
    base: { duration: `${duration}s`, workload: { mode: 'open', rate } },
    rows: ['single_leader', 'chain', 'raft'].map((algorithm) => ({ name: algorithm, system: { algorithm } })),
    columns: [{ name: 'healthy' }, { name: 'crash', faults: [{ at: '4s', for: '8s', kind: 'crash', node: 'leader' }] }],
  });
  /** @type {(count: number, seconds: number) => string} */
  const figures = (count, seconds) => Array.from({ length: count }, (_, index) => (
    `\`\`\`netsplit\n${JSON.stringify({ ...crash('raft', seconds), seed: seed + index })}\n\`\`\`\n`)).join('\n');
  const names = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => `student${index}`).join('\n');
  return [
    ...systems.flatMap((system) => runJobs(system, seed)),
    job('run', 'raft for 60 s', 'clients', 30, 'run IN', (clients) => ({ system: 'raft', seed, duration: '60s', workload: { clients } })),
    job('run', 'a design', 'duration', 60, 'run IN', (size) => ({ ...shop(100, `${size}s`), seed })),
    job('run', 'a design', 'rate', 100, 'run IN', (size) => ({ ...shop(size, '60s'), seed })),
    job('run', 'SQL', 'statements', 40, 'run IN', (size) => sqlScript(size, dice(seed))),
    ...[['spanner'], ['raft'], ['cassandra'], ['kafka', 'b1'], ['round_robin', 'b1']].map(([system, node]) => (
      job('explain', system, 'duration', 30, 'explain IN --fault 1', (size) => crash(system, size, node)))),
    job('explain', 'raft', 'faults', 5, 'explain IN --fault 1', (size) => ({ ...crash('raft', 60), faults: faults(size, ['n1', 'n2', 'n3'], dice(seed)) })),
    job('find', 'raft', 'runs', 100, 'find IN --runs SIZE', () => ({ system: 'raft', duration: '8s' })),
    job('shrink', 'single_leader', 'faults', 5, 'shrink IN --promise durable', (size) => (
      { system: 'single_leader', seed, duration: '60s', workload: { think: '20ms' }, faults: [{ at: '1s', for: '3900ms', kind: 'partition', groups: [['n1', 'c1']] }, ...faults(size, ['n2', 'n3'], dice(seed))] })),
    // The page offers no fewer than 50 seeds.
    job('sweep', 'raft', 'seeds', 50, 'sweep IN --seeds 0..SIZE', () => crash('raft', 30)),
    job('compare', 'raft', 'duration', 60, 'compare IN --with multi_paxos', (size) => crash('raft', size)),
    job('export', 'raft', 'duration', 30, 'export IN --format jsonl --out OUT', (size) => crash('raft', size)),
    job('review', 'a design', 'rate', 50, 'review IN', (size) => ({ ...shop(size, '60s'), seed })),
    job('scorecard', '', 'duration', 16, 'scorecard IN', (size) => scorecard(size, 40)),
    job('scorecard', '', 'rate', 40, 'scorecard IN', (size) => scorecard(16, size)),
    job('figures', '', 'count', 3, 'figures IN --out OUT', (size) => figures(size, 12), 'md'),
    job('figures', '', 'duration', 12, 'figures IN --out OUT', (size) => figures(1, size), 'md'),
    history('a correct register', 10_000, (length) => ({ length, processes: 5 })),
    history('a late bad read', 10_000, (length) => ({ length, processes: 5, staleValue: 77 })),
    job('check-history', 'transactions', 'operations', 10_000, 'check-history IN --model list-append', listAppendHistory, 'jsonl'),
    job('import', '', 'traces', 1000, 'import IN --out OUT', (size) => traces(size, dice(seed))),
    job('practice grade', '', 'students', 30, `practice grade IN --set ${PRACTICE_SET}`, (size) => practiceLinks(size, PRACTICE_SET), 'txt'),
    job('practice sheets', '', 'students', 30, `practice sheets IN --seed ${seed} --out OUT`, names, 'txt'),
  ];
}
