// A reporter for a lane (`lane.mjs`), which `cargo xtask test` reads. Each line has a file, a tab, and one of these:
//
//   failed, a tab, a name   this test has failed
//   broke                   the file has failed as a whole: it did not load, took too long, or left an error
//   ended                   all of its tests have run
// @ts-check

/**
 * @param {AsyncIterable<{ type: string, data: { name: string, nesting: number, details?: { error?: { failureType?: string } } } }>} events
 * @returns {AsyncGenerator<string>}
 */
export default async function* outcomes(events) {
  let file = '';
  for await (const { type, data } of events) {
    if (type === 'test:start' && data.nesting === 0) [file] = data.name.split(' ');
    if (type === 'test:pass' && data.nesting === 0 && data.name !== file) yield `${file}\tended\n`;
    if (type !== 'test:fail') continue;
    if (data.nesting === 1) yield `${file}\tfailed\t${data.name}\n`;
    if (data.nesting === 0 && data.details?.error?.failureType !== 'subtestsFailed') yield `${file}\tbroke\n`;
  }
}
