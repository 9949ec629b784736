// A two-page site for each generator. Whatever concerns netsplit comes from docs/figures/sites.md.

import { spawnSync } from 'node:child_process';
import { FAILOVER } from '../figures.mjs';
import { npmFile, python } from './install.mjs';

/** @import { Page } from 'playwright-core' */

/**
 * @typedef {object} Generator
 * @property {string} name its heading in the manual
 * @property {string} [program] the program that has to be on the `PATH`, for a generator that is not pinned
 * @property {(lines: string, url: URL) => Record<string, string>} files the site's files, given the manual's lines and its address. The
 *   manual's file gets just those lines if it is not listed
 * @property {() => string[]} command builds the site into `out`
 * @property {string} [start] the first page, if it is not `index.html`
 * @property {(page: Page) => Promise<unknown>} [darken] uses the site's own toggle
 * @property {boolean} [navigatesInPlace] whether the second page replaces the first without a load
 * @property {boolean} [isDeck]
 */

const fence = (/** @type {string} */ source) => `\`\`\`netsplit\n${source.trim()}\n\`\`\`\n`;
const FILLER = 'More text.\n\n'.repeat(70);
const firstPage = (/** @type {string} */ link) =>
  `# Failover\n\nThe text above.\n\n${fence(FAILOVER)}\n[Onward](${link})\n\n\`\`\`yaml\nordinary: code\n\`\`\`\n\n${FILLER}${fence('system: dynamo')}`;
const SECOND_PAGE = `# Consensus\n\nThe text above.\n\n${fence('system: raft\n\nfigure:\n  caption: The <second> & "last" page')}`;

const PANDOC_SCRIPT = `import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
  const { convert } = await import(process.argv[2]);
  mkdirSync('out');
  for (const name of ['notes', 'second']) {
    const { stdout } = await convert({ from: 'markdown', to: 'html', standalone: true }, readFileSync(name + '.md', 'utf8'), {});
    writeFileSync('out/' + name + '.html', stdout);
  }`;

/** @type {Generator[]} */
export const GENERATORS = [
  {
    name: 'MkDocs Material',
    files: (lines, url) => ({
      'mkdocs.yml': `${lines}site_name: Notes\nsite_url: ${url}\nsite_dir: out\ntheme: ${JSON.stringify({
        name: 'material',
        font: false,
        features: ['navigation.instant', 'content.code.copy'],
        palette: [['default', 'Dark'], ['slate', 'Light']].map(([scheme, name]) => ({ scheme, toggle: { icon: 'material/brightness-4', name } })),
      })}`,
      'docs/index.md': firstPage('second.md'),
      'docs/second.md': SECOND_PAGE,
    }),
    command: () => [python(), '-m', 'mkdocs', 'build'],
    darken: (page) => page.getByTitle('Dark', { exact: true }).click(),
    navigatesInPlace: true,
  },
  {
    name: 'Docusaurus',
    files: (lines, url) => ({
      'docusaurus.config.js': `export default {
        title: 'Notes', url: '${url.origin}', baseUrl: '${url.pathname}', trailingSlash: true, ${lines}
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
      };`,
      'package.json': '{}',
      'docs/index.md': firstPage('second.md'),
      'docs/second.md': SECOND_PAGE,
    }),
    command: () => [process.execPath, npmFile('@docusaurus/core/bin/docusaurus.mjs'), 'build', '--no-minify', '--out-dir', 'out'],
    start: '',
    darken: (page) => page.getByRole('button', { name: /dark and light mode/ }).click(),
    navigatesInPlace: true,
  },
  {
    name: 'Marp',
    files: (lines) => ({
      'slides.md': [
        `# Failover\n\nThe text above.\n\n${fence(FAILOVER)}\n${lines}`, `<!-- _class: invert -->\n${SECOND_PAGE}`, fence('system: dynamo'),
      ].join('\n---\n\n'),
    }),
    command: () => [process.execPath, npmFile('@marp-team/marp-cli/marp-cli.js'), '--no-stdin', '--html', 'slides.md', '-o', 'out/index.html'],
    isDeck: true,
  },
  {
    name: 'Pandoc',
    files: (lines) => ({
      'notes.md': `---\n${lines}---\n${firstPage('second.html')}`,
      'second.md': `---\n${lines}---\n${SECOND_PAGE}`,
      'build.mjs': PANDOC_SCRIPT,
    }),
    command: () => [process.execPath, 'build.mjs', npmFile('pandoc-wasm/src/index.node.js')],
    start: 'notes.html',
  },
  {
    name: 'mdBook',
    program: 'mdbook',
    files: () => ({
      'book.toml': '[book]\ntitle = "Notes"',
      'src/SUMMARY.md': '- [Failover](index.md)\n- [Consensus](second.md)',
      'src/index.md': firstPage('second.md'),
      'src/second.md': SECOND_PAGE,
    }),
    command: () => ['mdbook', 'build', '--dest-dir', 'out'],
    async darken(page) {
      await page.getByTitle('Change theme').click();
      await page.getByRole('menuitem', { name: 'Navy' }).click();
    },
  },
  {
    name: 'Hugo',
    program: 'hugo',
    files: () => ({
      'hugo.toml': 'title = "Notes"',
      'layouts/all.html': '<!doctype html><html lang="en"><meta charset="utf-8"><body style="max-width: 45em; margin: auto">{{ .Content }}',
      'content/_index.md': firstPage('second/'),
      'content/second.md': SECOND_PAGE,
    }),
    command: () => ['hugo', '--destination', 'out'],
  },
  {
    name: 'Jekyll',
    program: 'jekyll',
    files: (lines, url) => ({
      '_config.yml': `theme: minima\nbaseurl: ${url.pathname.slice(0, -1)}`,
      'notes.md': `---\nlayout: page\n---\n${lines}\n${firstPage('second.html')}`,
      'second.md': `---\nlayout: page\n---\n${lines}\n${SECOND_PAGE}`,
    }),
    command: () => ['jekyll', 'build', '--destination', 'out'],
    start: 'notes.html',
  },
  {
    name: 'Quarto',
    program: 'quarto',
    files: (lines) => ({
      '_quarto.yml': `${lines}project: {type: website, output-dir: out}\nformat: {html: {theme: {light: default, dark: dark.scss}}}`,
      'dark.scss': '/*-- scss:defaults --*/\n$body-bg: #222;\n$body-color: #eee;',
      'index.qmd': firstPage('second.qmd'),
      'second.qmd': SECOND_PAGE,
    }),
    command: () => ['quarto', 'render'],
    darken: (page) => page.locator('.quarto-color-scheme-toggle').click(),
  },
];

/** Returns whether a generator is pinned here, or else installed. */
export const isAvailable = (/** @type {Generator} */ { program }) => !program || !spawnSync(program, ['--help']).error;
