// Finds what a figure needs if its text is a scorecard.

/* global SITE */
/** @import { Table } from '../scorecard/table.d.ts' */

const siteUrl = (/** @type {string} */ path) => new URL(path + SITE.query, import.meta.url).href;

/** Returns the id in a text that only names a built-in scorecard. Any other spelling of it is left to the engine. */
export const builtInId = (/** @type {string} */ source) => /^\s*scorecard: +([a-z_]+)\s*$/.exec(source)?.[1];

/**
 * Downloads the table that the build has computed. Returns nothing if there is none with this id.
 * @returns {Promise<{ table: Table } | undefined>}
 */
export async function builtInTable(/** @type {string | null | undefined} */ id, /** @type {string} */ language) {
  const response = id ? await fetch(siteUrl(`scorecards/${language}/${id}.json`)) : undefined;
  return response?.ok ? { table: await response.json() } : undefined;
}

/** @returns {Promise<typeof import('../scorecard/index.js')>} */
export const importScorecards = () => import(siteUrl('scorecard.js'));
