// Bundles the editor into one script, and prints it. crates/xtask/src/editor.rs runs this, with the path of
// the node API's type declarations as the argument.

import { readFileSync } from 'node:fs';
import { argv, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const declarations = readFileSync(argv[2], 'utf8');

const { outputFiles } = buildSync({
  stdin: {
    contents: `import { defineEditor } from './element.js'; defineEditor(${JSON.stringify(declarations)});`,
    resolveDir: fileURLToPath(new URL('.', import.meta.url)),
  },
  banner: { js: `/*! Includes CodeMirror and Lezer.\n\n${read('node_modules/@codemirror/view/LICENSE')}*/` },
  bundle: true,
  minify: true,
  target: 'es2022',
  write: false,
});
stdout.write(outputFiles[0].text);
