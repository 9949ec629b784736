// Saves a run as one HTML file that works without a server or a network. The file contains the app, all languages and the
// run's systems, each gzipped and in base 85. It leaves out the other systems, the gallery and its thumbnails.
// @ts-check

/** Starts the saved page. Its source code is copied into the file, so it cannot refer to anything else in this script. */
const begin = async (
  /** @type {Record<string, [string, string]>} */ files,
  /** @type {string} */ run,
  /** @type {Record<string, string>} */ languages,
  /** @type {string} */ nonce,
  /** @type {string} */ digits,
) => {
  // The language menu stores its choice, or puts it in the URL if storage is blocked.
  let chosen = new URLSearchParams(location.search).get('lang');
  try {
    chosen ??= localStorage.getItem('netsplit-language');
  } catch {
    // The page keeps the language that it was saved in.
  }
  if (chosen && Object.hasOwn(languages, chosen)) document.documentElement.lang = chosen;
  Object.assign(globalThis, { netsplitLanguages: languages });

  const values = Uint8Array.from({ length: 128 }, (_, code) => digits.indexOf(String.fromCharCode(code)));
  /** @type {[string, string][]} */
  const made = [];
  /** @type {string[]} */
  let ids = [];
  // Styles come first, for the loading screen. Scripts come last, because they need the URLs of the other files.
  const rank = (/** @type {[string, [string, string]]} */ [, [type]]) => Number(type.includes('javascript')) - Number(type.includes('css'));
  for (const [address, [type, data]] of Object.entries(files).sort((a, b) => rank(a) - rank(b))) {
    // The reverse of `packed`.
    const words = new DataView(new ArrayBuffer((data.length - 1) / 5 * 4));
    for (let at = 0; at < words.byteLength / 4; at += 1) {
      let word = 0;
      for (let digit = 5; digit > 0; digit -= 1) word = word * 85 + values[data.charCodeAt(at * 5 + digit)];
      words.setUint32(at * 4, word);
    }
    const bytes = words.buffer.slice(0, words.byteLength - Number(data[0]));
    /** @type {BlobPart} */
    let content = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
    if (type.includes('css')) {
      document.head.append(Object.assign(document.createElement('style'), { nonce, textContent: new TextDecoder().decode(content) }));
      continue;
    }
    if (address === 'message-ids') {
      ids = new TextDecoder().decode(content).split('\n');
    } else if (address.startsWith('words-')) {
      // Puts back the ids that `shrinkBundles` has removed. An empty line is a message that only other languages have.
      const lines = new TextDecoder().decode(content).split('\n');
      content = [...ids.flatMap((id, at) => (lines[at] ? [id + lines[at]] : [])), ...lines.slice(ids.length)].join('\n');
    } else if (type.includes('javascript')) {
      let text = new TextDecoder().decode(content).replaceAll('${lang}', document.documentElement.lang);
      for (const [name, there] of made) text = text.replaceAll(`./${name}`, there);
      // The scripts also build URLs for files that were left out, which throws if the base is a blob URL.
      content = text.replaceAll('import.meta.url', '"file:///"');
    }
    made.push([address, URL.createObjectURL(new Blob([content], { type }))]);
  }
  // Open the saved run, unless a reload is restoring another. If the fragment names the glossary, the run goes in the query.
  const restores = history.state && performance.getEntriesByType('navigation')[0]?.type !== 'navigate';
  if (!restores && !/[?#&]s=/.test(location.search + location.hash)) {
    const query = location.search ? `${location.search}&` : '?';
    history.replaceState(null, '', location.hash ? query + run.slice(1) + location.hash : run);
  }
  const boot = made.find(([address]) => address.startsWith('boot.js'));
  await import(/** @type {[string, string]} */ (boot)[1]);
};

/** The digits of base 85, which is 6% shorter than base64. None needs escaping in JSON or in a script element. */
const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz!#$%()*+,-.:;=?@[]^_{|}';

/** Compresses a file with gzip. Returns the number of padding bytes, then five digits per four bytes, the lowest first. */
const packed = async (/** @type {Blob} */ content) => {
  const bytes = new Uint8Array(await new Response(content.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer());
  const padding = new Uint8Array(-bytes.length & 3);
  const words = new DataView(await new Blob([bytes, padding]).arrayBuffer());
  const text = new Uint8Array(words.byteLength / 4 * 5);
  for (let at = 0; at < words.byteLength / 4; at += 1) {
    let word = words.getUint32(at * 4);
    for (let digit = 0; digit < 5; digit += 1, word = Math.floor(word / 85)) text[at * 5 + digit] = DIGITS.charCodeAt(word % 85);
  }
  return padding.length + new TextDecoder().decode(text);
};

/**
 * Shrinks the language bundles. Each has one line per message, sorted by id, then a blank line and one line per scenario.
 * The ids move to a file that all languages share, and only one scenario stays. The file cannot import traces, so the
 * messages for that are left out.
 * @param {[string, string][]} bundles each bundle's address and text
 * @param {string} galleryId
 * @returns {[string, string][]} the ids, followed by the bundles
 */
const shrinkBundles = (bundles, galleryId) => {
  const parsed = bundles.map(([address, text]) => {
    const [messages, scenarios] = text.split('\n\n').map((section) => section.split('\n'));
    const lines = new Map(messages.map((line) => [line.split('\0')[0], line]));
    return { address, lines, scenario: scenarios.filter((line) => line.startsWith(`${galleryId}\t`)) };
  });
  const ids = [...new Set(parsed.flatMap(({ lines }) => [...lines.keys()]))].filter((id) => !/^(traces|import)-/.test(id)).sort();
  /** @type {[string, string][]} */
  const shrunk = parsed.map(({ address, lines, scenario }) =>
    [address, [...ids.map((id) => lines.get(id)?.slice(id.length) ?? ''), '', ...scenario, ''].join('\n')]);
  return [['message-ids', ids.join('\n')], ...shrunk];
};

/**
 * Builds the file.
 * @param {string} run the fragment of the run's link, including the `#`
 * @param {string} systems the systems that the run needs, separated by spaces
 * @param {string} galleryId the gallery scenario that the run came from, whose translations are kept
 * @returns {Promise<Blob>}
 */
export async function make(run, systems, galleryId) {
  // Only these characters of a scenario can end up in the markup.
  if (!/^#s=[\w.-]+(&story=1|&result=[\w.-]+)?$/.test(run)) throw new Error('the link to the run is not valid');
  const { lang } = document.documentElement;
  const languages = globalThis.netsplitLanguages;
  const parts = ['bg', 'finder', 'pages', 'sheets', 'glossary', 'lecture', 'figure_plots', ...systems.split(' ')].flatMap((name) => globalThis.netsplitParts?.withBases(name) ?? name);
  if (parts.includes('build')) parts.push('lecture_design', 'design_checks');
  if (parts.includes('dashboard')) parts.push('lecture_chart');
  const wanted = (/** @type {string} */ address) => {
    if (/^(interpreter\.wasm|code-editor\.js|exercises\.json)/.test(address)) return parts.includes('interpreter');
    const part = /^netsplit-web_(\w+)\.wasm/.exec(address)?.[1];
    return part ? parts.includes(part) : !/^(cards\.|manual-index|course-plan|video-encoder|icon|first\.js|onefile\.js|offline\.js|progress-frame\.js)/.test(address);
  };
  const all = await files(new URL('./', import.meta.url), Object.keys(languages), wanted);
  const page = new DOMParser().parseFromString(await (/** @type {Response} */ (all.get('./'))).text(), 'text/html');
  page.documentElement.lang = lang;
  page.documentElement.dataset.onefile = '';
  all.delete('./');
  page.querySelectorAll('link, script, meta[http-equiv], .boot-late, .boot.first').forEach((element) => element.remove());

  const nonce = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(18))));
  const put = (/** @type {string} */ name, /** @type {Record<string, string>} */ attributes, text = '') => {
    const element = page.createElement(name);
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    element.textContent = text;
    return element;
  };
  const policy = `default-src 'none'; script-src 'nonce-${nonce}' blob: 'wasm-unsafe-eval'; style-src 'nonce-${nonce}'; `
    + "connect-src blob: https:; worker-src blob:; img-src data: blob:; base-uri 'none'; form-action 'none'";
  page.querySelector('meta[charset]')?.after(put('meta', { 'http-equiv': 'Content-Security-Policy', content: policy }));
  /** @type {Record<string, [string, string]>} */
  const kept = {};
  /** @type {[string, string][]} */
  const bundles = [];
  for (const [address, response] of all) {
    if (address.startsWith('words-')) bundles.push([address, await response.text()]);
    else kept[address] = [response.headers.get('Content-Type') ?? '', await packed(await response.blob())];
  }
  for (const [address, text] of shrinkBundles(bundles, galleryId)) kept[address] = ['text/plain', await packed(new Blob([text]))];
  const script = `(${begin})(${JSON.stringify(kept)}, ${JSON.stringify(run)}, ${JSON.stringify(languages)}, '${nonce}', '${DIGITS}');`;
  page.body.append(put('script', { type: 'module', nonce }, script));
  return new Blob(['<!doctype html>\n', page.documentElement.outerHTML], { type: 'text/html' });
}
