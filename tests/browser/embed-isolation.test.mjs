// An embed that keeps its origin can access neither its host page nor the reader's saved work.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { EDITORS, button } from './editors.mjs';
import { slowTest } from './slow.mjs';
import { SNIPPET_SANDBOX, framed, suite, startServer } from './support.mjs';

const site = suite();
// The host differs only in its port, so the browser does not partition the embed's storage.
let host;
before(async () => { host = await startServer(); });
after(() => host?.close());

const iframe = (query) => `<iframe src="${site.server.url}?embed=1${query}" sandbox="${SNIPPET_SANDBOX}" width="1000" height="700"></iframe>`;
const element = () => `<script type="module" src="${site.server.url}embed.js"></script>
  <netsplit-lab scenario="minority-leader" start="now"></netsplit-lab>`;

/** Opens a page of `server` with this content. */
async function openHostPage(page, server, content) {
  server.extra['/notes'] = `<!doctype html><title>Notes</title>${content}`;
  await page.goto(`${server.origin}/notes`);
}

slowTest('an embed cannot access its host page, whether or not they have the same origin', async () => {
  for (const server of [host, site.server]) {
    for (const content of [iframe('&scenario=minority-leader'), element()]) {
      const { page } = await site.page();
      await openHostPage(page, server, content);
      await page.frameLocator('iframe').locator('[data-hash]').waitFor();
      const access = await (await framed(page)).evaluate(() => {
        try {
          return parent.document.title;
        } catch (error) {
          return [error.name, origin];
        }
      });
      assert.deepEqual(access, ['SecurityError', server === host ? site.server.origin : 'null']);
      await page.close();
    }
  }
});

slowTest('an embed on another origin neither reads nor writes the reader\'s storage', async () => {
  const { page: own, context } = await site.open('#code', { fluent: true });
  await EDITORS.Code.write(own, 'my solution');
  await own.evaluate(() => localStorage.setItem('netsplit-language', 'de'));
  const stored = () => own.evaluate(() => ({ ...localStorage }));
  const storedBefore = await stored();
  assert.match(JSON.stringify(storedBefore), /my solution/);

  const page = await context.newPage();
  await openHostPage(page, host, iframe('&exercise=echo'));
  const frame = await framed(page);
  assert.equal(await frame.evaluate(() => document.documentElement.lang), 'en');
  await button(frame, 'Editor').click();
  assert.doesNotMatch(await EDITORS.Code.read(frame), /my solution/);
  await frame.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText('// in the embed');
  await frame.locator('code-editor[data-text="// in the embed"]').waitFor();

  await frame.evaluate(() => addEventListener('storage', ({ key }) => { window.changedKey = key; }));
  await own.evaluate(() => localStorage.setItem('netsplit-language', 'es'));
  await page.waitForTimeout(500);
  assert.equal(await frame.evaluate(() => window.changedKey), undefined);
  assert.deepEqual(await stored(), { ...storedBefore, 'netsplit-language': 'es' });
});
