// Generates random scripts for tables with foreign keys, and with indexes that are not unique.

import { IDS, NAMES, SERIAL_ID, TableGenerator, VISITS } from './tables.js';

/** @import { Column, Table } from './tables.js' */
/** @typedef {{ columns: string[], parent: Table, key: string[] }} ForeignKey */
/** @typedef {Table & { foreignKeys?: ForeignKey[] }} LinkedTable */

const TENS = ['10', '20', '30', '40', '50'];

/** @type {Column} */
const ID = { name: 'id', type: 'int', values: IDS };
/** @type {Column} */
const SCORE = { name: 'score', type: 'int', values: [...TENS, 'NULL'], updates: ['score + 10'] };
/** @type {Column} */
const TEAM = { name: 'team', type: 'varchar(20) NOT NULL', values: NAMES.slice(0, 4) };
/** @type {Column} */
const CODE = { name: 'code', type: 'int', values: TENS };

/** @type {Table[]} */
const INDEXED_TABLES = [
  { name: 'players', columns: [ID, SCORE, VISITS], primaryKey: ['id'], unique: [], indexes: [['score']] },
  { name: 'members', columns: [SERIAL_ID, TEAM, VISITS], primaryKey: ['id'], unique: [], indexes: [['team']] },
  { name: 'results', columns: [ID, SCORE], primaryKey: ['id'], unique: [], indexes: [['score']] },
  { name: 'attempts', columns: [SCORE, VISITS], primaryKey: [], unique: [], indexes: [['score']] },
  { name: 'ranks', columns: [ID, TEAM, SCORE, VISITS], primaryKey: ['id'], unique: [], indexes: [['team', 'score']] },
  { name: 'entries', columns: [ID, CODE, TEAM, VISITS], primaryKey: ['id'], unique: [['code']], indexes: [['team']] },
];

/** @type {Table} */
const SHOPS = { name: 'shops', columns: [ID, CODE, VISITS], primaryKey: ['id'], unique: [['code']] };
/** @type {Table} */
const BUYERS = { name: 'buyers', columns: [ID, VISITS], primaryKey: ['id'], unique: [] };

/**
 * A table with an id, and a column that refers to another table.
 * @param {string} name
 * @param {Table | undefined} parent Without one, the table refers to itself.
 * @param {Column} key
 * @returns {LinkedTable}
 */
function childTable(name, parent, key) {
  const column = { name: `parent_${key.name}`, type: 'int', values: [...key.values, 'NULL'] };
  /** @type {LinkedTable} */
  const table = { name, columns: [ID, column, VISITS], primaryKey: ['id'], unique: [] };
  table.foreignKeys = [{ columns: [column.name], parent: parent ?? table, key: [key.name] }];
  return table;
}

const ORDERS = childTable('orders', BUYERS, ID);

/** @type {LinkedTable} */
const FAVORITES = {
  name: 'favorites',
  columns: [{ ...ID, name: 'buyer' }, { ...ID, name: 'shop' }, VISITS],
  primaryKey: ['buyer', 'shop'],
  unique: [],
  foreignKeys: [
    { columns: ['buyer'], parent: BUYERS, key: ['id'] },
    { columns: ['shop'], parent: SHOPS, key: ['id'] },
  ],
};

/** @type {LinkedTable[][]} Each parent comes before its children. */
const SCHEMAS = [
  [BUYERS, ORDERS],
  [SHOPS, childTable('clerks', SHOPS, ID)],
  [SHOPS, childTable('offers', SHOPS, CODE)],
  [BUYERS, ORDERS, childTable('items', ORDERS, ID)],
  [BUYERS, SHOPS, FAVORITES],
  [childTable('staff', undefined, ID)],
];

export class IndexGenerator extends TableGenerator {
  /** @type {LinkedTable[]} */
  tables = [this.pick(...INDEXED_TABLES)];
  /** @type {Map<Table, Record<string, string>[]>} */
  rows = new Map();

  /**
   * The clauses of a table that may also be added later, each with the statement that does so.
   * @param {LinkedTable} table
   * @returns {{ clause?: string, statement: string }[]}
   */
  additions({ name, indexes = [] }) {
    return indexes.map((columns) => ({
      clause: this.isMySql ? `KEY (${columns.join(', ')})` : undefined,
      statement: `CREATE INDEX ${name}_${columns[0]} ON ${name} (${columns.join(', ')})`,
    }));
  }

  /**
   * An `INSERT` of up to six rows whose keys differ, and whose parents exist.
   * @param {LinkedTable} table
   */
  initialRows(table) {
    const columns = table.columns.filter((column) => column.type !== 'serial');
    /** @type {Record<string, string>[]} */
    const rows = [];
    this.rows.set(table, rows);
    for (let attempts = this.integer(3, 6); attempts > 0; attempts--) {
      const row = Object.fromEntries(columns.map(({ name, values }) => [name, this.pick(...values)]));
      for (const { columns: [column], parent, key: [key] } of table.foreignKeys ?? []) {
        row[column] = this.pick(...(this.rows.get(parent) ?? []).slice(0, 3))?.[key] ?? 'NULL';
      }
      /** @param {string[]} key */
      const isTaken = (key) => key[0] in row && rows.some((other) => key.every((name) => other[name] === row[name]));
      if (![table.primaryKey, ...table.unique].some(isTaken)) rows.push(row);
    }
    const values = rows.map((row) => `(${Object.values(row).join(', ')})`);
    return `INSERT INTO ${table.name} (${columns.map(({ name }) => name).join(', ')}) VALUES ${values.join(', ')}`;
  }

  /** Each addition is a part of `CREATE TABLE`, or comes before or after the rows. */
  setup() {
    return this.tables.flatMap((table) => {
      const statements = [this.definition(table), this.initialRows(table)];
      for (const { clause, statement } of this.additions(table)) {
        const place = this.pick(0, 0, 1, statements.length);
        if (place === 0 && clause) statements[0] = `${statements[0].slice(0, -1)}, ${clause})`;
        else statements.splice(place || 1, 0, statement);
      }
      return statements;
    });
  }
}

export class ForeignKeyGenerator extends IndexGenerator {
  tables = this.pick(...SCHEMAS);

  /** @param {LinkedTable} table */
  additions(table) {
    return (table.foreignKeys ?? []).flatMap(({ columns, parent, key }) => {
      const actions = ['', 'RESTRICT', 'CASCADE', 'CASCADE', table.primaryKey.includes(columns[0]) ? 'NO ACTION' : 'SET NULL'];
      const rules = ['DELETE', 'UPDATE'].map((event) => this.pick(...actions).replace(/^./, ` ON ${event} $&`));
      const clause = `FOREIGN KEY (${columns}) REFERENCES ${parent.name} (${key})${rules.join('')}`;
      const index = super.additions({ ...table, indexes: this.pick([], [], [columns]) });
      return [...index, { clause, statement: `ALTER TABLE ${table.name} ADD ${clause}` }];
    });
  }

  /** @param {LinkedTable} table */
  where(table) {
    return super.where({ ...table, indexes: table.foreignKeys?.map(({ columns }) => columns) });
  }

  lockStrength() {
    return this.isMySql ? super.lockStrength() : this.pick('UPDATE', 'NO KEY UPDATE', 'SHARE', 'KEY SHARE');
  }

  /** Draws more writes, because only they check foreign keys. */
  statement() {
    const table = this.pick(...this.tables);
    const remove = `DELETE FROM ${table.name}${this.where(table)}`;
    const update = `UPDATE ${table.name} SET ${this.assignment(table)}${this.where(table)}`;
    return this.pick(super.statement(), super.statement(), this.insert(this.tables[this.tables.length - 1]), update, remove);
  }
}
