// Runs scripts on a real server, and records what each statement returned and how long it was blocked.

import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { cellsOf, verbOf } from './servers.js';

/** @import { Connection, Outcome, Server } from './servers.js' */
/** @typedef {{ session: string, sql: string }} Step */
/** @typedef {Step & Outcome & { n: number, blocked_until?: number }} RecordedStep */
/** @typedef {{ name: string, level: string, initial?: number[][], setup?: string[], steps: Step[] }} Script */
/** @typedef {{ id: unknown, connection: Connection }} Session */
/** @typedef {{ step: RecordedStep, sessionId: unknown, outcome: Promise<Outcome>, isDone: boolean }} Execution */

export const MAX_SESSIONS = 3;
const DATABASE = `netsplit_recording_${process.pid}`;
/** The SQLSTATEs of a serialization failure and a deadlock. */
const ROLLBACK_ERRORS = ['40001', '40P01'];
const POLL_MS = 5;
/** Long enough for PostgreSQL's deadlock check to run on a busy machine. */
const DEADLOCK_CHECK_MS = 40;

/**
 * Creates a database, calls `work` with a recorder for it, and drops it again.
 * @param {Server} server
 * @param {string} socket
 * @param {(recorder: Recorder) => Promise<void>} work
 */
export async function withRecorder(server, socket, work) {
  const admin = await server.connect(socket);
  /** @type {Session[]} */
  const sessions = [];
  try {
    await admin.query(`CREATE DATABASE ${DATABASE}`);
    try {
      while (sessions.length < 1 + MAX_SESSIONS) {
        const connection = await server.connect(socket, DATABASE);
        const [[id]] = await connection.query(server.selectSessionId);
        sessions.push({ id, connection });
      }
      await work(new Recorder(server, admin, sessions[0].connection, sessions.slice(1)));
    } finally {
      await Promise.all(sessions.map(({ connection }) => connection.close()));
      await admin.query(`DROP DATABASE ${DATABASE}`);
    }
  } finally {
    await admin.close();
  }
}

/** @param {Step[]} steps */
export function sessionNames(steps) {
  return [...new Set(steps.map((step) => step.session))].sort();
}

class Recorder {
  /**
   * @param {Server} server
   * @param {Connection} admin Holds back the purge.
   * @param {Connection} monitor Creates the tables and lists the waits.
   * @param {Session[]} sessions
   */
  constructor(server, admin, monitor, sessions) {
    this.server = server;
    this.admin = admin;
    this.monitor = monitor;
    this.sessions = sessions;
  }

  /**
   * Sends a script's steps in order, and postpones those of a blocked session.
   * @param {Script} script
   */
  async record(script) {
    await this.#reset(script);
    const names = sessionNames(script.steps);
    let unsent = [...script.steps];
    /** @type {RecordedStep[]} */
    const steps = [];
    /** @type {Map<string, Execution>} */
    const running = new Map();
    while (unsent.length > 0 || running.size > 0) {
      const index = unsent.findIndex((step) => !running.has(step.session));
      if (index < 0) throw new Error(`${script.name} ends while session ${[...running.keys()][0]} is blocked`);
      const [{ session, sql }] = unsent.splice(index, 1);
      const current = { n: steps.length + 1, session, sql };
      steps.push(current);
      running.set(session, send(this.sessions[names.indexOf(session)], current));
      await this.#settle([...running.values()]);
      for (const { step, outcome } of [...running.values()].filter((execution) => execution.isDone)) {
        running.delete(step.session);
        if (step !== current) step.blocked_until = current.n;
        Object.assign(step, await outcome);
        if (ROLLBACK_ERRORS.includes(step.error ?? '')) unsent = skipToRollback(unsent, step.session);
      }
    }
    return { steps, final: script.setup ? await this.#tables() : await this.monitor.query('SELECT * FROM t ORDER BY id') };
  }

  async #tableNames() {
    return (await this.monitor.query(this.server.selectTables)).map(([name]) => String(name));
  }

  /** The committed rows of every table, by its name. */
  async #tables() {
    /** @type {Record<string, unknown>} */
    const tables = {};
    for (const name of await this.#tableNames()) tables[name] = cellsOf(await this.monitor.query(`SELECT * FROM ${name}`));
    return tables;
  }

  /** @param {Script} script */
  async #reset({ level, initial = [], setup }) {
    for (const { connection } of this.sessions) {
      await connection.query('ROLLBACK');
      if (this.server.resetSession) await connection.query(this.server.resetSession);
      await connection.query(`${this.server.setLevel} ${level}`);
    }
    // One statement can drop tables that refer to each other.
    const names = await this.#tableNames();
    if (names.length > 0) await this.monitor.query(`DROP TABLE ${names.join(', ')}`);
    const example = [`CREATE TABLE t (id int PRIMARY KEY, value int) ${this.server.tableOptions}`];
    if (initial.length > 0) example.push(`INSERT INTO t VALUES ${initial.map((row) => `(${row})`)}`);
    for (const sql of setup ?? example) await this.monitor.query(sql);
    if (this.server.holdPurge) await this.admin.query(this.server.holdPurge);
  }

  /**
   * Waits until each statement has finished, or has waited for one lock for longer than a deadlock check takes.
   * @param {Execution[]} executions
   */
  async #settle(executions) {
    const allDone = Promise.allSettled(executions.map((execution) => execution.outcome));
    let previousWaits;
    while (!(await Promise.race([allDone, sleep(POLL_MS)]))) {
      const busyIds = executions.filter(({ isDone }) => !isDone).map(({ sessionId }) => sessionId);
      const waits = (await this.monitor.query(this.server.selectWaits)).filter(([id]) => busyIds.includes(id));
      if (!busyIds.every((busyId) => waits.some(([id]) => id === busyId))) continue;
      if (isDeepStrictEqual(waits, previousWaits)) return;
      previousWaits = waits;
      await sleep(DEADLOCK_CHECK_MS);
    }
  }
}

/**
 * @param {Session} session
 * @param {RecordedStep} step
 * @returns {Execution}
 */
function send({ id, connection }, step) {
  const execution = { step, sessionId: id, outcome: connection.execute(step.sql), isDone: false };
  const finish = () => (execution.isDone = true);
  execution.outcome.then(finish, finish);
  return execution;
}

/**
 * Replaces the rest of a session's transaction with ROLLBACK. A later transaction is left alone.
 * @param {Step[]} steps
 * @param {string} session
 * @returns {Step[]}
 */
function skipToRollback(steps, session) {
  /** @param {string[]} verbs */
  const indexOf = (...verbs) => steps.findIndex((step) => step.session === session && verbs.includes(verbOf(step.sql)));
  const [begin, end] = [indexOf('BEGIN', 'START'), indexOf('COMMIT', 'END', 'ROLLBACK', 'ABORT')];
  if (end < 0 || (begin >= 0 && begin < end)) return steps;
  const rolledBack = steps.with(end, { session, sql: 'ROLLBACK' });
  return rolledBack.filter((step, index) => index >= end || step.session !== session);
}
