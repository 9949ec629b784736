// Generates random scripts with tables of their own, in each server's own dialect.

import { Random } from './random.js';
import { SERVERS } from './servers.js';

/** @import { Script } from './recording.js' */

/**
 * @typedef {object} Column
 * @property {string} name
 * @property {string} type `serial` stands for a generated id.
 * @property {string[]} values The literals that scripts use, ascending.
 * @property {string[]} [updates] Expressions that an `UPDATE` can assign, apart from the literals.
 */

/**
 * @typedef {object} Table
 * @property {string} name
 * @property {Column[]} columns
 * @property {string[]} primaryKey
 * @property {string[][]} unique
 * @property {string[][]} [indexes] The indexes that are not unique.
 */

export const IDS = ['1', '2', '3', '4', '6', '8'];
export const NAMES = ["'ann'", "'Bob'", "'cem'", "'dee'", "'eva'", "'gil'"];
const DAYS = ["'2024-02-28'", "'2024-02-29'", "'2024-03-01'"];

/** @type {Column} */
export const SERIAL_ID = { name: 'id', type: 'serial', values: IDS };
/** @type {Column} */
export const VISITS = { name: 'visits', type: 'int NOT NULL DEFAULT 0', values: ['0', '1', '5'], updates: ['visits + 1'] };

/** @type {Table[]} */
const TABLES = [
  {
    name: 'accounts',
    columns: [
      { name: 'id', type: 'int', values: IDS },
      { name: 'owner', type: 'varchar(100)', values: [...NAMES.slice(0, 3), 'NULL'] },
      {
        name: 'balance',
        type: 'decimal(8,2) NOT NULL DEFAULT 0 CHECK (balance >= 0)',
        values: ['0', '12.5', '100'],
        updates: ['balance - 20', 'balance * 1.015', 'balance + balance / 3'],
      },
    ],
    primaryKey: ['id'],
    unique: [],
  },
  {
    name: 'users',
    columns: [SERIAL_ID, { name: 'login', type: 'varchar(255)', values: [...NAMES, 'NULL'] }, VISITS],
    primaryKey: ['id'],
    unique: [['login']],
  },
  {
    name: 'doctors',
    columns: [
      { name: 'name', type: 'varchar(20)', values: NAMES },
      { name: 'on_call', type: 'boolean DEFAULT true', values: ['false', 'true'], updates: ['NOT on_call'] },
      { name: 'shift', type: 'date', values: [...DAYS, 'NULL'] },
    ],
    primaryKey: ['name'],
    unique: [],
  },
  {
    name: 'seats',
    columns: [
      { name: 'room', type: 'int', values: ['1', '2', '4'] },
      { name: 'seat', type: 'int', values: ['1', '3', '5'] },
      { name: 'guest', type: 'text', values: [...NAMES.slice(0, 2), 'NULL'] },
    ],
    primaryKey: ['room', 'seat'],
    unique: [],
  },
  {
    name: 'jobs',
    columns: [
      SERIAL_ID,
      { name: 'state', type: "varchar(10) DEFAULT 'new'", values: ["'done'", "'new'", "'new'"] },
      { name: 'priority', type: 'bigint', values: ['1', '2', '3'], updates: ['priority + 1'] },
    ],
    primaryKey: ['id'],
    unique: [],
  },
  {
    name: 'payments',
    columns: [{ name: 'payer', type: 'varchar(20)', values: NAMES.slice(0, 3) }, VISITS],
    primaryKey: [],
    unique: [],
  },
  {
    name: 'bookings',
    columns: [
      SERIAL_ID,
      { name: 'room', type: 'int NOT NULL', values: ['1', '2', '4'] },
      { name: 'day', type: 'date NOT NULL', values: DAYS },
      VISITS,
    ],
    primaryKey: ['id'],
    unique: [['room', 'day']],
  },
  {
    name: 'badges',
    columns: [{ name: 'id', type: 'int', values: IDS }, { name: 'code', type: 'int', values: ['10', '20', '30', '40', '50'] }],
    primaryKey: ['id'],
    unique: [['code']],
  },
  {
    name: 'coupons',
    columns: [{ name: 'code', type: 'int NOT NULL', values: IDS }, VISITS],
    primaryKey: [],
    unique: [['code']],
  },
];

/** @param {Table} table */
function keysOf({ primaryKey, unique }) {
  return [primaryKey, ...unique].filter((key) => key.length > 0);
}

export class TableGenerator extends Random {
  tables = this.shuffled(TABLES).slice(0, this.pick(1, 1, 2));

  /**
   * @param {number} seed
   * @param {boolean} isMySql
   */
  constructor(seed, isMySql) {
    super(seed);
    this.isMySql = isMySql;
  }

  /** @param {Table} table */
  definition({ name, columns, primaryKey, unique }) {
    const serial = this.isMySql ? 'int AUTO_INCREMENT' : 'serial';
    const parts = columns.map((column) => `${column.name} ${column.type === 'serial' ? serial : column.type}`);
    if (primaryKey.length > 0) parts.push(`PRIMARY KEY (${primaryKey.join(', ')})`);
    parts.push(...unique.map((key) => `UNIQUE (${key.join(', ')})`));
    return `CREATE TABLE ${name} (${parts.join(', ')})`;
  }

  /**
   * An `INSERT` of two to four rows whose keys differ.
   * @param {Table} table
   */
  initialRows(table) {
    const columns = table.columns.filter((column) => column.type !== 'serial');
    /** @type {Record<string, string>[]} */
    const rows = [];
    for (const count = this.integer(2, 4); rows.length < count; ) {
      const row = Object.fromEntries(columns.map(({ name, values }) => [name, this.pick(...values)]));
      /** @param {string[]} key */
      const isTaken = (key) => rows.some((other) => key.every((name) => name in row && other[name] === row[name]));
      if (!keysOf(table).some(isTaken)) rows.push(row);
    }
    const values = rows.map((row) => `(${Object.values(row).join(', ')})`);
    return `INSERT INTO ${table.name} (${columns.map(({ name }) => name).join(', ')}) VALUES ${values.join(', ')}`;
  }

  /**
   * @param {Column} column
   * @param {string} operator
   */
  comparison({ name, values }, operator) {
    const value = this.pick(...values);
    return value === 'NULL' ? `${name} IS ${this.pick('', 'NOT ')}NULL` : `${name} ${operator} ${value}`;
  }

  /** @param {Table} table */
  where(table) {
    const keys = [...keysOf(table), ...(table.indexes ?? [])];
    const key = this.pick(...keys, ...keys, [table.columns[0].name]);
    const columns = table.columns.filter(({ name }) => key.includes(name));
    const lookup = columns.map((column) => this.comparison(column, '=')).join(' AND ');
    const any = () => this.comparison(this.pick(...table.columns), this.pick('=', '=', '=', '<', '>=', '>', '<>'));
    const list = `${columns[0].name} IN (${this.shuffled(columns[0].values).slice(0, 2).join(', ')})`;
    const condition = this.pick('', lookup, lookup, lookup, lookup, any(), any(), `${any()} AND ${any()}`, list);
    return condition && ` WHERE ${condition}`;
  }

  /**
   * The columns that an `UPDATE` can change. InnoDB stores the rows of a table without a primary key by its unique one.
   * @param {Table} table
   */
  changeable(table) {
    return table.columns.filter(({ name }) => !keysOf(table)[0]?.includes(name));
  }

  /** @param {Table} table */
  assignment(table) {
    const { name, values, updates = [] } = this.pick(...this.changeable(table));
    return `${name} = ${this.pick(...values, ...updates, ...updates)}`;
  }

  /** @param {Table} table */
  order(table) {
    const [column, key] = [this.pick(...table.columns).name, keysOf(table)[0] ?? table.columns.map(({ name }) => name)];
    const descending = key.map((name) => `${name} DESC`);
    // The key comes last, so that the order has no ties.
    return ` ORDER BY ${this.pick(key, key, descending, [...new Set([column, ...key])]).join(', ')}`;
  }

  /** @returns {string} */
  lockStrength() {
    return this.pick('UPDATE', 'UPDATE', 'SHARE');
  }

  /** @param {Table} table */
  select(table) {
    const { name } = this.pick(...table.columns);
    const from = `FROM ${table.name}${this.where(table)}`;
    const lock = ` FOR ${this.lockStrength()}${this.pick('', '', ' NOWAIT', ' SKIP LOCKED')}`;
    const limit = `${this.order(table)} LIMIT ${this.pick(1, 1, 2)}`;
    const aggregate = this.pick('count(*)', `count(${name})`, name === 'on_call' ? 'count(*)' : `max(${name})`);
    return this.pick(
      `SELECT * ${from}`,
      `SELECT ${aggregate} ${from}`,
      `SELECT * ${from}${lock}`,
      `SELECT ${this.pick('*', name)} ${from}${lock}`,
      `SELECT * ${from}${limit}${this.pick('', lock, lock)}`,
    );
  }

  /** @param {Table} table */
  insert(table) {
    const isGiven = (/** @type {Column} */ { type }) =>
      type === 'serial' ? this.integer(1, 4) === 1 : !type.includes('DEFAULT') || this.integer(1, 2) === 1;
    const columns = table.columns.filter(isGiven);
    const row = () => `(${columns.map(({ values }) => this.pick(...values)).join(', ')})`;
    const rows = this.pick([row()], [row()], [row()], [row(), row()]).join(', ');
    const into = `INTO ${table.name} (${columns.map(({ name }) => name).join(', ')}) VALUES ${rows}`;
    if (keysOf(table).length === 0 || this.integer(1, 2) === 1) return `INSERT ${into}${this.returning()}`;

    const { name, updates = [] } = this.pick(...this.changeable(table));
    const increments = updates.filter((update) => update.endsWith('+ 1'));
    if (this.isMySql) {
      const update = `INSERT ${into} ON DUPLICATE KEY UPDATE ${name} = ${this.pick(`VALUES(${name})`, ...increments)}`;
      return this.pick(update, update, `INSERT IGNORE ${into}`);
    }
    const target = `(${this.pick(...keysOf(table)).join(', ')})`;
    const value = this.pick(`excluded.${name}`, ...increments.map((update) => `${table.name}.${update}`));
    const update = `${target} DO UPDATE SET ${name} = ${value}`;
    return `INSERT ${into} ON CONFLICT ${this.pick(update, update, 'DO NOTHING', `${target} DO NOTHING`)}${this.returning()}`;
  }

  setup() {
    return this.tables.flatMap((table) => [this.definition(table), this.initialRows(table)]);
  }

  returning() {
    return this.isMySql ? '' : this.pick('', '', ' RETURNING *');
  }

  statement() {
    const table = this.pick(...this.tables);
    const limit = this.isMySql && this.integer(1, 6) === 1 ? `${this.order(table)} LIMIT 1` : '';
    const end = `${this.where(table)}${limit}${this.returning()}`;
    const [select, insert] = [this.select(table), this.insert(table)];
    const update = `UPDATE ${table.name} SET ${this.assignment(table)}${end}`;
    return this.pick(select, select, select, insert, insert, insert, update, update, `DELETE FROM ${table.name}${end}`);
  }

  session() {
    const body = Array.from({ length: this.integer(2, 4) }, () => this.statement());
    const begin = this.isMySql ? this.pick('BEGIN', 'BEGIN', 'SET autocommit = 0') : 'BEGIN';
    return [...this.pick([], [], [this.statement()]), begin, ...body, this.pick('COMMIT', 'COMMIT', 'ROLLBACK')];
  }
}

/**
 * @param {string} family The start of the script's name.
 * @param {typeof TableGenerator} Generator
 * @param {number} seed Consecutive seeds cycle through the server's levels.
 * @param {string} server
 * @returns {Script}
 */
export function randomTableScript(family, Generator, seed, server) {
  const generator = new Generator(seed, server === 'mysql');
  const { levels } = SERVERS[server];
  return {
    name: `${family}_${seed}`,
    level: levels[seed % levels.length],
    setup: generator.setup(),
    steps: generator.interleaving(() => generator.session()),
  };
}
