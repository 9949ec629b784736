// Bundles the video encoder into one script, and prints it. crates/xtask/src/editor.rs runs this, with the name of the
// encoder's source file as the argument.

import { readFileSync } from 'node:fs';
import { argv, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

const { dependencies } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'));
const notice = `Includes Mediabunny ${dependencies.mediabunny}, copyright Vanilagy and contributors, unmodified.
It is subject to the Mozilla Public License 2.0 (https://mozilla.org/MPL/2.0/).
Its source is at https://github.com/Vanilagy/mediabunny.`;

const { outputFiles } = buildSync({
  entryPoints: [fileURLToPath(new URL(argv[2], import.meta.url))],
  globalName: 'netsplitVideo',
  banner: { js: `/*! ${notice} */` },
  bundle: true,
  minify: true,
  target: 'es2022',
  write: false,
});
stdout.write(outputFiles[0].text);
