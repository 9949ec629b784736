// Marks the tests and cases that `cargo xtask test` leaves to `cargo xtask test --all`. Every screen must keep at least one
// test in the default check.

import { test } from 'node:test';

const RUN_ALL = process.env.NETSPLIT_ALL === '1' || process.env.NETSPLIT_SOAK === '1';

/** Like `test`, for a slow test of a rare case, or one that needs the optimized page. */
export const slowTest = RUN_ALL ? test : test.skip;

/**
 * Returns only the first of a test's variants, such as its themes or screen sizes, or all of them with `--all`.
 * @template T
 * @param {T[]} variants
 */
export const firstOrAll = (variants) => (RUN_ALL ? variants : variants.slice(0, 1));
