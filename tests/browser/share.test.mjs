// A run is handed on: each snippet of the dialog stands in the markup that its platform makes of it.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { linkTo } from './links.mjs';
import { sample, slowTest } from './slow.mjs';
import { SNIPPET_SANDBOX, framed, ready, shot, startServer, suite } from './support.mjs';

const site = suite();
let host;
before(async () => { host = await startServer(); });
after(() => host?.close());

/** What a platform keeps of a frame (their allowlists; see web/src/author/share/model.rs). */
const kept = (names) => (html) => html.replace(/<iframe([^>]*)>/, (_, attributes) =>
  `<iframe ${[...attributes.matchAll(/([\w-]+)="([^"]*)"/g)].filter(([, name]) => names.includes(name)).map(([all]) => all).join(' ')}>`);

/** What each platform makes of what is pasted. */
const MADE = {
  HTML: (text) => text,
  // A block of HTML goes through CommonMark as it is, up to an empty line.
  Markdown: (text) => {
    assert.doesNotMatch(text, /\n\s*\n/);
    assert.match(text, /^<div>/);
    return text;
  },
  // JSX: a style is an object.
  Docusaurus: (text) => text.replace(/style=\{\{ border: 0, maxWidth: '100%' \}\}/, 'style="border:0;max-width:100%"'),
  Quarto: (text) => text.match(/^```\{=html\}\n([^]*)\n```$/)[1],
  Jupyter: (text) => text.match(/^%%html\n([^]*)$/)[1],
  Moodle: kept(['src', 'width', 'height', 'title', 'frameborder', 'scrolling']),
  Canvas: kept(['src', 'width', 'height', 'title', 'sandbox', 'style', 'allowfullscreen']),
};

test('every snippet shows the same run in its platform\'s page', async () => {
  const { page, errors } = await site.open('?scenario=minority-leader');
  await page.getByRole('button', { name: 'Share' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('tab', { name: 'Embed' }).click();
  await dialog.frameLocator('.preview iframe').locator('[data-hash]').waitFor();
  await shot(page, 'share-embed');
  const hash = (frame) => frame.locator('[data-hash]').getAttribute('data-hash');
  const right = await hash(page);
  const snippets = {};
  for (const name of Object.keys(MADE)) {
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.getByRole('button', { name, exact: true, pressed: true }).waitFor();
    snippets[name] = await dialog.locator('.snippet').textContent();
  }
  errors.none();
  for (const [name, make] of sample(Object.entries(MADE), 7)) {
    assert.ok(snippets[name].includes(`sandbox="${SNIPPET_SANDBOX}"`), name);
    assert.match(snippets[name], /max-?width: ?'?100%/i, name);
    const made = make(snippets[name]);
    assert.doesNotMatch(made, /[{}`]|%%/, name);
    host.extra['/course'] = `<!doctype html><title>${name}</title><main style="width:640px">${made}</main>`;
    const course = await site.page();
    await course.page.goto(`${host.origin}/course`);
    const frame = await framed(course.page);
    assert.equal(await hash(frame), right, name);
    assert.ok((await course.page.locator('iframe').boundingBox()).width > 300, name);
    await frame.getByRole('button', { name: 'Play', exact: true }).waitFor();
    course.errors.none();
    await course.page.close();
  }
});

slowTest('a snippet has a title, even if the run has none or the field is cleared', async () => {
  const { page } = await site.open(linkTo({ version: 1, system: 'raft' }));
  const heading = await page.getByRole('heading', { level: 1 }).textContent();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Embed' }).click();
  const titleIs = (title) => page.locator('.snippet', { hasText: `title="${title}"` }).waitFor();
  await titleIs(heading);
  for (const [typed, title] of [['Week 3', 'Week 3'], [' ', heading]]) {
    await page.locator('.titled input').fill(typed);
    await page.keyboard.press('Tab');
    await titleIs(title);
  }
});

slowTest('an answer from another site is read only up to the size limit', async () => {
  const { page } = await site.page();
  await page.addInitScript(() => {
    const { fetch } = globalThis;
    const endless = () => new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(2 ** 20)) });
    globalThis.fetch = async (url, options) => (url === 'https://scenarios.example/a' ? new Response(endless()) : fetch(url, options));
  });
  await page.goto(`${site.server.url}?src=https://scenarios.example/a`);
  await page.getByRole('alertdialog').getByText(/exceeds the [\d,]+ KiB limit/).waitFor();
  await page.close();
});

slowTest('an address opens a scenario from another site, or says why not', async () => {
  const scenario = '{"version":1,"title":"From elsewhere","system":{"pattern":"leader_election","algorithm":"raft"}}';
  const answers = {
    '/good.json': { status: 200, body: scenario, headers: { 'access-control-allow-origin': '*' } },
    '/none.json': { status: 404, body: '', headers: { 'access-control-allow-origin': '*' } },
    '/odd.json': { status: 200, body: '{"version":1}', headers: { 'access-control-allow-origin': '*' } },
    '/latin.json': { status: 200, body: Buffer.from(scenario.replace('elsewhere', 'Zürich'), 'latin1'), headers: { 'access-control-allow-origin': '*' } },
    '/huge.json': { status: 200, body: ' '.repeat(8 * 2 ** 20 + 1), headers: { 'access-control-allow-origin': '*' } },
  };
  const opens = async (path) => {
    const opened = await site.page();
    await opened.page.route('https://scenarios.example/**', (route) => {
      const answer = answers[new URL(route.request().url()).pathname];
      // What another site does not let be read fails for the page as what is not there.
      return answer ? route.fulfill(answer) : route.abort('failed');
    });
    await opened.page.goto(`${site.server.url}?src=https://scenarios.example${path}`);
    await ready(opened.page);
    return opened;
  };
  const good = await opens('/good.json');
  await good.page.getByRole('heading', { name: 'From elsewhere' }).waitFor();
  good.errors.none();
  for (const [path, why] of [
    ['/closed.json', /Access-Control-Allow-Origin/],
    ['/none.json', /status 404/],
    ['/odd.json', /is not a valid scenario/],
    ['/latin.json', /save it as UTF-8/],
    ['/huge.json', /exceeds the [\d,]+ KiB limit/],
  ]) {
    const { page } = await opens(path);
    assert.match(await page.getByRole('alertdialog').innerText(), why, path);
    await page.close();
  }
});
