// ESLint's recommended rules. `cargo xtask test` applies them to every JavaScript file that is not in exempt.txt.

import js from '@eslint/js';
import globals from 'globals';

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  { files: ['web/**', 'static/**'], languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
  // Tests run in Node.js, and pass functions to the browser.
  { files: ['crates/**', 'tests/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  { files: ['crates/interpreter/guest/**'], languageOptions: { sourceType: 'commonjs' } },
  // Programs for simulated nodes are CommonJS files that can use the `node` API.
  {
    files: ['**/exercises/**/*.js', '**/nodes/**/*.js'],
    languageOptions: { sourceType: 'commonjs', globals: { node: 'readonly', RpcError: 'readonly' } },
  },
  // Starter code declares things for the student to use.
  { files: ['crates/lab/exercises/**'], rules: { 'no-unused-vars': 'off', 'no-unassigned-vars': 'off' } },
];
