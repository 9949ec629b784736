// Downloads the files of the page. `cargo xtask build` prepends this script to sw.js and onefile.js.
// @ts-check

/**
 * Fetches the entry page and, recursively, every versioned file that it refers to.
 * @param {string | URL} base the URL of the page
 * @param {string[]} languages the codes to substitute for `${lang}` in a file name
 * @param {(address: string) => boolean} wanted returns false for a file to skip
 * @param {Cache} [cache] receives each file as it arrives, and supplies those that an interrupted attempt has left
 * @returns {Promise<Map<string, Response>>} the files by relative URL. A script comes after the scripts that it refers
 *   to, and the entry page ('./') is last.
 */
async function files(base, languages, wanted = () => true, cache = undefined) {
  /** @type {Map<string, Response>} */
  const found = new Map();
  const seen = new Set();
  const translated = new Set();
  const bring = async (/** @type {string} */ address) => {
    if (seen.has(address) || !wanted(address)) return;
    seen.add(address);
    const url = new URL(address, base);
    const stored = await cache?.match(url, { ignoreVary: true });
    // The entry page has no version in its URL, so the browser may still have an earlier one.
    const response = stored ?? await fetch(url, { priority: 'low', cache: cache && address === './' ? 'no-cache' : 'default' });
    if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
    // Read the whole body now, because an unread response blocks its connection.
    const content = await response.blob();
    if (/html|javascript/.test(response.headers.get('Content-Type') ?? '')) {
      const text = (await content.text()).replaceAll('${lang}', '__lang__');
      for (const [name] of text.matchAll(/[\w-]+(?:\.[\w-]+)+\?v=[0-9a-f]{11}/g)) {
        if (name.includes('__lang__')) translated.add(name);
        else await bring(name);
      }
    }
    // The translations come late, so that they do not compete with what a first visit is waiting for.
    if (address === './') {
      for (const name of translated) for (const lang of languages) await bring(name.replace('__lang__', lang));
    }
    found.set(address, new Response(content, { headers: response.headers }));
    if (!stored) await cache?.put(url, new Response(content, { headers: response.headers }));
  };
  await bring('./');
  return found;
}
