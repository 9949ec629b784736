// A reporter for `node --test`: a line for each test that failed, its file, a tab, its name. A file that failed as a
// whole (it did not load, or its process ended) has no name. `cargo xtask test` reads it.

import { basename } from 'node:path';

/**
 * @param {AsyncIterable<{ type: string, data: { name: string, nesting: number, file?: string } }>} events
 * @returns {AsyncGenerator<string>}
 */
export default async function* failures(events) {
  for await (const { type, data } of events) {
    if (type !== 'test:fail' || data.nesting > 0) continue;
    const file = data.file ?? data.name;
    yield `${basename(file)}\t${data.name === file ? '' : data.name}\n`;
  }
}
