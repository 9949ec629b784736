// Minifies the script whose path is the argument, in place. crates/xtask/src/esbuild.rs runs this.

import { readFileSync, writeFileSync } from 'node:fs';
import { argv } from 'node:process';
import { transformSync } from 'esbuild';

const source = readFileSync(argv[2], 'utf8');
// web/files.js looks for `lang` in the URLs of a script, so the variables of a script with such a URL keep their names.
const options = source.includes('${lang}') ? { minifyWhitespace: true } : { minify: true };
const { code } = transformSync(source, { ...options, charset: 'utf8' });
writeFileSync(argv[2], code);
