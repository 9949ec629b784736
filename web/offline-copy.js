// The offline copy: a version's cache, filled up with every file that the build lists in offline.json.
// The list itself is stored last, and marks the copy as complete. `cargo xtask build` inlines this into sw.js and offline.js.

/** @typedef {{ version: string, sizes: Record<string, number> }} SiteList each file's size in bytes, by its path */

const LIST_FILE = 'offline.json';
const PARALLEL_DOWNLOADS = 4;

/** Returns the name of a version's cache. */
export const cacheName = (/** @type {string} */ site, /** @type {string} */ version) => `netsplit ${site} ${version}`;

/** Returns the names of the site's caches, newest first. Its host may have others. */
export const siteCaches = async (/** @type {string} */ site) => (await caches.keys()).filter((name) => name.startsWith(cacheName(site, ''))).reverse();

/** Removes the query, the fragment and `index.html` from a URL. */
export const plainUrl = (/** @type {string} */ url) => url.replace(/(index\.html)?([?#].*)?$/, '');

/** Returns whether a cache holds a complete copy. */
export const isComplete = (/** @type {string} */ site, /** @type {string} */ name) => caches.match(site + LIST_FILE, { cacheName: name }).then(Boolean);

/** Returns the name of the newest cache that holds a complete copy. */
export async function completeCopy(/** @type {string} */ site) {
  for (const name of await siteCaches(site)) {
    if (await isComplete(site, name)) return name;
  }
  return undefined;
}

/**
 * Downloads a whole file.
 * @param {string} url its `copy` parameter keeps the service worker and a CDN from answering with an earlier version
 * @param {AbortSignal} [signal]
 */
async function fetchFresh(url, signal) {
  const response = await fetch(url, { cache: 'no-store', signal });
  if (!response.ok) throw new Error(`${response.status} for ${url}`);
  // Some hosts answer with their home page or a login form instead of an error.
  const isPage = response.headers.get('Content-Type')?.includes('text/html');
  if (isPage && !/(\/|\.html)$/.test(plainUrl(url))) throw new Error(`unexpected HTML for ${url}`);
  return new Response(await response.blob(), { headers: response.headers });
}

/**
 * Returns the list of the version that the server has now.
 * @param {string} site
 * @returns {Promise<SiteList>}
 */
export const fetchList = async (site) => (await fetchFresh(`${site}${LIST_FILE}?copy=${Date.now()}`)).json();

/**
 * Returns the list of the complete copy, if there is one.
 * @param {string} site
 * @returns {Promise<SiteList | undefined>}
 */
export async function storedList(site) {
  const name = await completeCopy(site);
  return name ? (await caches.match(site + LIST_FILE, { cacheName: name }))?.json() : undefined;
}

/**
 * Returns the paths of the files that are not stored yet.
 * @param {string} site
 * @param {SiteList} list
 */
export async function missingFiles(site, { version, sizes }) {
  const name = cacheName(site, version);
  const requests = await caches.has(name) ? await (await caches.open(name)).keys() : [];
  const stored = new Set(requests.map(({ url }) => plainUrl(url)));
  return Object.keys(sizes).filter((path) => !stored.has(plainUrl(new URL(path, site).href)));
}

/**
 * Downloads the missing files. After a failure, the next call continues with the rest.
 * @param {string} site
 * @param {SiteList} list
 * @param {AbortSignal} [signal]
 */
export async function downloadCopy(site, list, signal) {
  const cache = await caches.open(cacheName(site, list.version));
  const store = async (/** @type {string} */ path) => {
    const url = plainUrl(site + path);
    await cache.put(url, await fetchFresh(`${url}?copy=${list.version}`, signal));
  };
  // The entry page comes last, because the service worker opens any version that has one.
  const queue = (await missingFiles(site, list)).filter((path) => path !== 'index.html');
  const work = async () => {
    for (let path = queue.pop(); path; path = queue.pop()) await store(path);
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work)).finally(() => queue.splice(0));
  if ((await fetchList(site)).version !== list.version) throw new Error('netsplit was updated during the download');
  await store('index.html');
  await cache.put(site + LIST_FILE, new Response(JSON.stringify(list)));
}

/** Deletes what `downloadCopy` has added. The entry page and the versioned files belong to every visit's cache. */
export async function removeCopy(/** @type {string} */ site) {
  for (const name of await siteCaches(site)) {
    const cache = await caches.open(name);
    await cache.delete(site + LIST_FILE);
    const added = (await cache.keys()).filter(({ url }) => url !== site && !url.includes('?'));
    await Promise.all(added.map((request) => cache.delete(request)));
  }
}
