// The command that records cases from a real server, in the format of docs/sql/recording.md.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';

import { randomScript } from './generator.js';
import { ForeignKeyGenerator, IndexGenerator } from './keys.js';
import { MAX_SESSIONS, sessionNames, withRecorder } from './recording.js';
import { LEVELS, SERVERS } from './servers.js';
import { randomTableScript, TableGenerator } from './tables.js';

/** @import { Script } from './recording.js' */

const USAGE = `Usage: node record.js postgresql SOCKET_DIRECTORY OPTIONS
       node record.js mysql SOCKET_FILE OPTIONS

Prints one case per line. Use a scratch server: the recorder connects as postgres or root,
and creates and drops a database of its own.

  --seeds START..END  Record random scripts, up to but not including END
  --wide              Draw them from a wider grammar
  --tables            Give them tables of their own, with unique keys, upserts and LIMIT
  --indexes           Give them a table with indexes that are not unique
  --foreign-keys      Give them tables with foreign keys
  --scripts FILE      Record the steps of this file's cases instead
  --repeat N          Print N runs of each script. By default, a script runs twice,
                      and is printed once if the runs agree`;

const OPTIONS = /** @type {const} */ ({
  seeds: { type: 'string' },
  wide: { type: 'boolean' },
  tables: { type: 'boolean' },
  indexes: { type: 'boolean' },
  'foreign-keys': { type: 'boolean' },
  scripts: { type: 'string' },
  repeat: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
});

/** The generators of scripts with their own tables, by their option. */
const GENERATORS = { tables: TableGenerator, indexes: IndexGenerator, 'foreign-keys': ForeignKeyGenerator };

/** @param {unknown} error */
function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

/** @param {string} range */
function parseSeeds(range) {
  const [start, end] = range.match(/^(\d+)\.\.(\d+)$/)?.slice(1).map(Number) ?? [0, 0];
  if (start >= end) throw new Error(`--seeds needs a nonempty range such as 0..100, not "${range}"`);
  return Array.from({ length: end - start }, (_, index) => start + index);
}

/**
 * @param {string} line
 * @returns {Script & { server: string }}
 */
function parseScript(line) {
  const { name = 'unnamed', server, level, initial, setup, steps } = JSON.parse(line) ?? {};
  /** @param {unknown} row */
  const isRow = (row) => Array.isArray(row) && row.length === 2 && row.every(Number.isInteger);
  /** @param {Record<string, unknown> | null} step */
  const isStep = (step) => typeof step?.session === 'string' && typeof step.sql === 'string';
  if (!Object.hasOwn(SERVERS, server)) throw new Error('`server` must be postgresql or mysql');
  if (!LEVELS.includes(String(level).toLowerCase())) throw new Error(`\`level\` must be one of: ${LEVELS.join(', ')}`);
  if (setup === undefined) {
    if (!Array.isArray(initial) || !initial.every(isRow)) throw new Error('`initial` must list [id, value] pairs');
  } else if (!Array.isArray(setup) || !setup.every((sql) => typeof sql === 'string')) {
    throw new Error('`setup` must list SQL statements');
  }
  if (!Array.isArray(steps) || !steps.every(isStep)) throw new Error('`steps` must each have a `session` and `sql`');
  if (sessionNames(steps).length > MAX_SESSIONS) throw new Error(`a case can have at most ${MAX_SESSIONS} sessions`);
  return { name, server, level, initial, setup, steps };
}

/**
 * @param {string} path
 * @param {string} server
 */
function readScripts(path, server) {
  const lines = readFileSync(path, 'utf8').split('\n');
  const scripts = lines.flatMap((line, index) => {
    try {
      return line.trim() ? [parseScript(line.trim())] : [];
    } catch (error) {
      throw new Error(`${path}:${index + 1}: ${messageOf(error)}`, { cause: error });
    }
  });
  const matching = scripts.filter((script) => script.server === server);
  if (matching.length === 0) throw new Error(`${path} has no cases for ${server}`);
  return matching;
}

/**
 * @param {string} server
 * @param {{ seeds?: string, scripts?: string, wide?: boolean }} options
 * @returns {Script[]}
 */
function selectScripts(server, options) {
  const { seeds, scripts, wide = false } = options;
  const families = Object.entries(GENERATORS).filter(([family]) => family in options);
  const styles = families.length + Number(wide);
  if (scripts && !seeds && styles === 0) return readScripts(scripts, server);
  if (!seeds || scripts || styles > 1) {
    throw new Error('use either --scripts, or --seeds with at most one of --wide, --tables, --indexes and --foreign-keys');
  }
  return parseSeeds(seeds).map((seed) =>
    families.length > 0 ? randomTableScript(...families[0], seed, server) : randomScript(seed, SERVERS[server].levels, wide),
  );
}

async function main() {
  const { values: options, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (options.help) return console.log(USAGE);
  if (positionals.length !== 2) throw new Error(`expected a server and a socket\n\n${USAGE}`);
  const [server, socket] = positionals;
  if (!Object.hasOwn(SERVERS, server)) throw new Error(`unknown server "${server}" (accepted: postgresql, mysql)`);
  const repeat = Number(options.repeat ?? 1);
  if (!Number.isInteger(repeat) || repeat < 1) throw new Error('--repeat needs a positive whole number');
  const scripts = selectScripts(server, options);

  // `pg` would take a relative path for a host name.
  await withRecorder(SERVERS[server], resolve(socket), async (recorder) => {
    for (const script of scripts) {
      const { name, level, initial, setup } = script;
      for (let run = 0; run < repeat; run++) {
        const result = await recorder.record(script);
        if (options.repeat || isDeepStrictEqual(result, await recorder.record(script))) {
          console.log(JSON.stringify({ name, server, level, initial, setup, ...result }));
        } else {
          console.error(`${name}: dropped, because a second run differed`);
        }
      }
    }
  });
}

main().catch((error) => {
  console.error(`error: ${messageOf(error)}`);
  process.exitCode = 1;
});
