// Generates the benchmark's inputs from a seed.

import { linkTo } from '../links.mjs';

/** @typedef {(bound: number) => number} Draw returns a whole number below `bound` */

/**
 * @param {number} seed
 * @returns {Draw}
 */
export function dice(seed) {
  let state = seed % 2_147_483_646 + 1;
  return (bound) => {
    state = state * 48_271 % 2_147_483_647;
    return state % bound;
  };
}

/**
 * Returns crashes and partitions of half a second, spread evenly over 50 s.
 * @param {number} count
 * @param {string[]} servers
 * @param {Draw} draw
 */
export function faults(count, servers, draw) {
  return Array.from({ length: count }, (_, index) => {
    const [node, times] = [servers[draw(servers.length)], { at: `${Math.round(5000 + 50_000 * index / count)}ms`, for: '500ms' }];
    return draw(2) ? { ...times, kind: 'crash', node } : { ...times, kind: 'partition', groups: [[node]] };
  });
}

/**
 * Returns a register's history with five values, in which 1% of the writes time out.
 * @param {{ length: number, processes: number, staleValue?: number }} shape `staleValue` is written, overwritten and then read at the end
 * @param {Draw} draw
 */
export function registerHistory({ length, processes, staleValue }, draw) {
  /** @type {Map<number, { process: number, f: string, value: any }>} */
  const open = new Map();
  const records = [];
  let register = null;
  for (let left = length; left > 0 || open.size > 0;) {
    const process = draw(processes);
    const call = open.get(process);
    if (call) {
      const fails = call.f === 'cas' && call.value[0] !== register;
      const writes = call.f !== 'read' && !fails;
      if (writes) register = call.f === 'cas' ? call.value[1] : call.value;
      const type = fails ? 'fail' : writes && draw(100) === 0 ? 'info' : 'ok';
      records.push({ ...call, type, value: call.f === 'read' ? register : call.value });
      open.delete(process);
    } else if (left > 0) {
      const next = { process, ...[{ f: 'read', value: null }, { f: 'write', value: draw(5) }, { f: 'cas', value: [draw(5), draw(5)] }][draw(3)] };
      records.push({ ...next, type: 'invoke' });
      open.set(process, next);
      left -= 1;
    }
  }
  if (staleValue) {
    for (const value of [staleValue, staleValue + 1]) {
      records.push({ process: 0, f: 'write', value, type: 'invoke' }, { process: 0, f: 'write', value, type: 'ok' });
    }
    records.push({ process: 0, f: 'read', value: null, type: 'invoke' }, { process: 0, f: 'read', value: staleValue, type: 'ok' });
  }
  return records.map((record) => JSON.stringify(record)).join('\n');
}

/**
 * Returns a serial history of transactions that append to a list and then read it.
 * @param {number} length
 */
export function listAppendHistory(length) {
  return Array.from({ length }, (_, index) => {
    const [key, element] = [Math.floor(index / 32), index % 32];
    /** @type {(type: string, read: number[] | null) => string} */
    const line = (type, read) => JSON.stringify({ process: index % 10, type, f: 'txn', value: [['append', key, element], ['r', key, read]] });
    return `${line('invoke', null)}\n${line('ok', [...Array(element + 1).keys()])}\n`;
  }).join('');
}

/**
 * Returns a shop with a balancer, a service, a cache and a database, which has capacity for `rate` requests a second.
 * @param {number} rate
 * @param {string} duration
 */
export function shop(rate, duration) {
  const steps = [{ do: 'look_aside', to: 'cache' }, { do: 'read', to: 'db', when: 'miss' }];
  const endpoints = [{ name: 'GET /item', steps }, { name: 'POST /order', steps: [{ do: 'write', to: 'db' }] }];
  const systems = [
    { name: 'users', system: 'users', params: { rate }, calls: 'lb', mix: { 'GET /item': 9, 'POST /order': 1 } },
    { name: 'lb', system: 'haproxy', calls: 'web' },
    { name: 'web', system: 'service', nodes: 3, params: { workers: Math.ceil(rate / 25) }, endpoints },
    { name: 'cache', system: 'cache', nodes: 2 },
    { name: 'db', system: 'postgresql', nodes: 2 },
  ];
  return { duration, objectives: ['p99 < 300ms', 'errors < 1%'], systems };
}

/**
 * Returns a script in which two sessions take turns to read and update a table.
 * @param {number} statements
 * @param {Draw} draw
 */
export function sqlScript(statements, draw) {
  const sql = 'CREATE TABLE accounts (id int PRIMARY KEY, balance int); INSERT INTO accounts VALUES (0, 100), (1, 100), (2, 100);';
  /** @param {number} index */
  const action = (index) => {
    const where = `WHERE id = ${draw(3)}`;
    const statement = ['BEGIN', `SELECT balance FROM accounts ${where}`, `UPDATE accounts SET balance = balance + 1 ${where}`, 'COMMIT'][index % 4];
    return { at: `${index + 1}00ms`, kind: 'sql', node: `s${1 + Math.floor(index / 4) % 2}`, statement };
  };
  const actions = [{ at: '0s', kind: 'setup', sql }, ...Array.from({ length: statements }, (_, index) => action(index))];
  return { system: 'isolation', duration: `${statements + 10}00ms`, actions };
}

/**
 * Returns the result links of a class that has not answered any problem of a set.
 * @param {number} students
 * @param {string} set
 */
export function practiceLinks(students, set) {
  /** @param {number} index */
  const link = (index) => linkTo({ version: 1, name: `Student ${index}`, set, attempts: [] }).replace('#s=', 'https://example.org/#practice/result&result=');
  return Array.from({ length: students }, (_, index) => link(index)).join('\n');
}

/**
 * Returns requests that pass through two services, in Zipkin's format.
 * @param {number} count
 * @param {Draw} draw
 */
export function traces(count, draw) {
  return JSON.stringify(Array.from({ length: count }, (_, index) => {
    const [traceId, timestamp, inner] = [(index + 1).toString(16).padStart(32, '0'), 1.7e15 + index * 10_000, 1000 + draw(4000)];
    const ids = [1, 2, 3].map((span) => (index * 3 + span).toString(16).padStart(16, '0'));
    return [['shop', 'SERVER'], ['shop', 'CLIENT'], ['stock', 'SERVER']].map(([serviceName, kind], depth) => ({
      traceId, id: ids[depth], parentId: ids[depth - 1], kind, name: 'GET /item', localEndpoint: { serviceName },
      timestamp: timestamp + depth * 200, duration: inner + (2 - depth) * 500,
    }));
  }).flat());
}
