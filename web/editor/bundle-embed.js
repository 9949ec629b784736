// Bundles the scripts for other people's pages. crates/xtask/src/embed_script.rs runs this, with the path of a JSON file
// that has esbuild's `entryPoints`, its `outdir`, and the `site` that web/figure/protocol.d.ts describes.

import { readFileSync } from 'node:fs';
import { argv } from 'node:process';
import { buildSync, transformSync } from 'esbuild';

const { entryPoints, outdir, site } = JSON.parse(readFileSync(argv[2], 'utf8'));
site.styles = transformSync(site.styles, { loader: 'css', minify: true }).code;

buildSync({
  entryPoints,
  outdir,
  // Each script gets only the fields that it reads.
  define: Object.fromEntries(Object.entries(site).map(([name, value]) => [`SITE.${name}`, JSON.stringify(value)])),
  bundle: true,
  format: 'esm',
  minify: true,
  charset: 'utf8',
  target: 'es2022',
});
