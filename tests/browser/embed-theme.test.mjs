// <netsplit-lab> follows its host page's theme as it changes.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { slowTest } from './slow.mjs';
import { framed, startServer, suite } from './support.mjs';

const site = suite();
let host;
before(async () => { host = await startServer(); });
after(() => host?.close());

const DARK = 'background:#1e2129;color:#ddd';
/** Each host's style sheet, and the function that toggles its theme. The named ones imitate that generator's toggle. */
const HOSTS = {
  'MkDocs Material': [
    '[data-md-color-scheme=slate]{background:hsla(225,15%,14%,1);color:hsla(225,15%,90%,.82)}',
    (isDark) => { document.body.dataset.mdColorScheme = isDark ? 'slate' : 'default'; },
  ],
  mdBook: [`.navy{${DARK}}`, (isDark) => { document.documentElement.className = isDark ? 'navy' : 'light'; }],
  Docusaurus: [
    '[data-theme=dark]{color-scheme:dark}',
    (isDark) => { document.documentElement.dataset.theme = isDark ? 'dark' : 'light'; },
  ],
  Quarto: ['', (isDark) => { document.querySelector('link').rel = isDark ? 'stylesheet' : 'disabled-stylesheet'; }],
  'a transition': [
    `body{background:#fff;transition:background .4s,color .4s}.dark{${DARK}}`,
    (isDark) => { document.body.classList.toggle('dark', isDark); },
  ],
  'a section in oklch': ['.dark{background:oklch(.2 .04 265)}', (isDark) => { document.querySelector('main').classList.toggle('dark', isDark); }],
  'a gradient': [
    'body{background:#fff}.dark{background:linear-gradient(#000,#123);color:#fff}',
    (isDark) => { document.querySelector('main').classList.toggle('dark', isDark); },
  ],
  'the attribute': ['', (isDark) => document.querySelector('netsplit-lab').setAttribute('theme', isDark ? 'dark' : 'light')],
};

async function openHostPage(css) {
  host.extra['/notes'] = `<!doctype html><title>Notes</title><style>${css}</style>
    <link rel="disabled-stylesheet" href="data:text/css,${encodeURIComponent(`body{${DARK}}`)}">
    <script type="module" src="${site.server.url}embed.js"></script>
    <main><netsplit-lab scenario="minority-leader" style="width:720px"></netsplit-lab></main>`;
  const opened = await site.page({ colorScheme: 'light' });
  await opened.page.goto(`${host.origin}/notes`);
  await opened.page.locator('netsplit-lab button.light').waitFor();
  return opened;
}

slowTest('the poster follows each kind of toggle', async () => {
  for (const [name, [css, toggle]] of Object.entries(HOSTS)) {
    const { page } = await openHostPage(css);
    for (const theme of ['dark', 'light']) {
      await page.evaluate(toggle, theme === 'dark');
      await assert.doesNotReject(page.locator(`netsplit-lab button.${theme}`).waitFor({ timeout: 10_000 }), `${name}: ${theme}`);
    }
    await page.close();
  }
});

slowTest('a paused run is redrawn in the new theme, and keeps its moment', async () => {
  const { page, errors } = await openHostPage(`@media (prefers-color-scheme:dark){body{${DARK}}}`);
  const lab = page.locator('netsplit-lab');
  await lab.evaluate((element) => element.seek(4.5));
  const frame = await framed(page);
  await frame.locator('[data-time="4500000000"]').first().waitFor();
  /** Waits until both the page and most of what is drawn on its canvas have this theme. */
  const drawnIn = (theme) => frame.waitForFunction((theme) => {
    const canvas = document.querySelector('.stage canvas');
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    let balance = 0;
    for (let at = 0; at < data.length; at += 4) if (data[at + 3] === 255) balance += data[at + 1] > 128 ? 1 : -1;
    return getComputedStyle(document.documentElement).colorScheme === theme && Math.sign(balance) === (theme === 'light' ? 1 : -1);
  }, theme, { polling: 200 });

  await drawnIn('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await drawnIn('dark');
  await lab.evaluate((element) => element.setAttribute('theme', 'light'));
  await drawnIn('light');
  await lab.evaluate((element) => element.setAttribute('theme', 'auto'));
  await drawnIn('dark');
  assert.equal(await frame.locator('[data-time]').first().getAttribute('data-time'), '4500000000');
  errors.none(/willReadFrequently/);
});
