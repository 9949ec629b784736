// Marks the tests and cases that `cargo xtask test` leaves to `cargo xtask test --all`.
//
// A plain `test` runs by default. Use it only for one path through each screen, for loading on demand, for the hashes in
// WebAssembly, and to guard users' work and text. A test in crates/xtask/src/browser.rs limits their number.

import { test } from 'node:test';

const RUN_ALL = process.env.NETSPLIT_ALL === '1' || process.env.NETSPLIT_SOAK === '1';

/** Like `test`, but skipped by the default check. Most tests use this. */
export const slowTest = RUN_ALL ? test : test.skip;

/**
 * Returns one in `step` of a test's cases, starting with the first, or all of them with `--all`.
 * @template T
 * @param {T[]} cases
 * @param {number} step
 */
export const sample = (cases, step) => cases.filter((_, index) => RUN_ALL || index % step === 0);
