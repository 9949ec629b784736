// ESLint's recommended rules. `cargo xtask test` applies them to every JavaScript file that is not in exempt.txt.

import js from '@eslint/js';
import globals from 'globals';

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  { files: ['web/**', 'static/**'], languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
  // Tests run in Node.js, and pass functions to the browser.
  { files: ['crates/**', 'tests/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
