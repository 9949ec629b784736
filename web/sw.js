// The page without a network: it keeps the files of the page after the first visit. The entry page is asked for from the
// network first, so a new version is never kept away; the addresses of all other files change with their content.
// @ts-check

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (globalThis));
const { scope } = worker.registration;
/** Changes with every file, so that browsers notice a new version. */
const VERSION = '__VERSION__';
/** The codes of all languages. Each one is cached, so that the language menu works offline. */
const LANGUAGES = __LANGUAGES__;
/** Matches the files that are cached only after the visitor has used them. */
const OPTIONAL = /netsplit-web_(?:__OPTIONAL_PARTS__)\.wasm|interpreter\.wasm|code-editor\.js|video-encoder\.js|exercises\.json|manual-index\.json/;
/** The caches of this page; its host may have others. */
const OWN = `netsplit ${scope} `;
/** The one that is filled now. */
const NOW = `${OWN}${VERSION}`;
/** The manual's folder, and the cache of the pages that were read, which outlasts the versions. */
const MANUAL = `${scope}manual/`;
const READ_PAGES = `netsplit-manual ${scope}`;

/** Fetches a file of the manual and caches it. Without a network, it answers from the cache. */
async function fetchManual(/** @type {Request} */ request) {
  const cache = await caches.open(READ_PAGES);
  const key = request.url.replace(/(index\.html)?([?#].*)?$/, '');
  try {
    const response = await fetch(request);
    // A full cache must not keep the page from opening.
    if (response.ok) await cache.put(key, response.clone()).catch(() => {});
    return response;
  } catch {
    const notice = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Offline · netsplit</title>
      <link rel="stylesheet" href="${MANUAL}manual.css"><main class="doc offline"><h1>You are offline</h1>
      <p>Only the pages that you have read are available. Reconnect and reload, or <a href="${scope}">open the simulator</a>.</main>`;
    return await cache.match(key, { ignoreVary: true }) ?? new Response(notice, { status: 503, headers: { 'Content-Type': 'text/html; charset=utf-8' } });
  }
}

/** A kept file, from the newest version that has it; the entry page is kept last, so where it is everything is. */
async function kept(/** @type {string} */ address) {
  const names = (await caches.keys()).filter((name) => name.startsWith(OWN));
  for (const name of names.reverse()) {
    const found = await (await caches.open(name)).match(address, { ignoreVary: true });
    if (found) return found;
  }
  return undefined;
}

worker.addEventListener('install', (event) => event.waitUntil((async () => {
  // An optional file that an earlier version cached stays available offline.
  const earlier = (await caches.keys()).filter((name) => name.startsWith(OWN));
  const requests = await Promise.all(earlier.map(async (name) => (await caches.open(name)).keys()));
  const used = new Set(requests.flat().map(({ url }) => OPTIONAL.exec(url)?.[0]));
  const all = await files(scope, LANGUAGES, (address) => !OPTIONAL.test(address) || used.has(OPTIONAL.exec(address)?.[0]));
  const cache = await caches.open(NOW);
  for (const [address, response] of all) await cache.put(new URL(address, scope), response);
})()));

// Nobody uses an older version any more.
worker.addEventListener('activate', (event) => event.waitUntil((async () => {
  const old = (await caches.keys()).filter((name) => name.startsWith(OWN) && name !== NOW);
  await Promise.all(old.map((name) => caches.delete(name)));
  // Take over the first visit's tab too, so that it keeps working offline without a reload.
  await worker.clients.claim();
})()));

// The page reports each file that it has loaded, including those from before this worker started.
worker.addEventListener('message', (event) => event.waitUntil((async () => {
  const url = String(event.data);
  if (url.startsWith(MANUAL)) await fetchManual(new Request(url));
  if (url.startsWith(scope) && OPTIONAL.test(url) && !await kept(url)) await (await caches.open(NOW)).add(url);
})()));

worker.addEventListener('fetch', (event) => {
  const { mode, url } = event.request;
  const { origin, pathname, searchParams } = new URL(url);
  if (url.startsWith(MANUAL)) {
    event.respondWith(fetchManual(event.request));
  } else if (mode === 'navigate') {
    if (![scope, `${scope}index.html`].includes(origin + pathname)) return;
    const asked = fetch(url, { cache: 'no-cache', redirect: 'manual' });
    event.respondWith(asked.catch(async () => await kept(scope) ?? Response.error()));
  } else if (url.startsWith(scope) && searchParams.has('v')) {
    event.respondWith(kept(url).then((found) => found ?? fetch(event.request)));
  }
});
