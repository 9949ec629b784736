// The run in hand as one HTML file that needs nothing else: no host, no network. It has all files of the page in it, and
// makes addresses of them when it is opened.
// @ts-check

/** What the file does first: it stands in there as text, so it knows nothing of what is around it here. */
const begin = async (/** @type {Record<string, [string, string]>} */ files, /** @type {string} */ run) => {
  /** @type {[string, string][]} */
  const made = [];
  for (const [address, [type, data]] of Object.entries(files)) {
    /** @type {BlobPart} */
    let content = Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0));
    if (type.includes('javascript')) {
      let text = new TextDecoder().decode(content).replaceAll('${lang}', document.documentElement.lang);
      for (const [name, there] of made) text = text.replaceAll(`./${name}`, there);
      content = text;
    }
    made.push([address, URL.createObjectURL(new Blob([content], { type }))]);
  }
  if (!location.hash) location.replace(run);
  const boot = made.find(([address]) => address.startsWith('boot.js'));
  await import(/** @type {[string, string]} */ (boot)[1]);
};

/** Bytes as text. */
const packed = async (/** @type {Response} */ response) => {
  const bytes = new Uint8Array(await response.arrayBuffer());
  let text = '';
  for (let at = 0; at < bytes.length; at += 0x8000) text += String.fromCharCode(...bytes.subarray(at, at + 0x8000));
  return btoa(text);
};

/**
 * The file.
 * @param {string} run the end of the run's link, from its `#` on
 * @returns {Promise<Blob>}
 */
export async function make(run) {
  // Nothing of a scenario gets into the markup but these characters.
  if (!/^#s=[\w.-]+(&story=1)?$/.test(run)) throw new Error('this is no link');
  const { lang } = document.documentElement;
  const all = await files(new URL('./', import.meta.url), lang);
  const page = new DOMParser().parseFromString(await (/** @type {Response} */ (all.get('./'))).text(), 'text/html');
  page.documentElement.lang = lang;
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
  // As an element it would be a style of this page here, which its policy forbids.
  let styles = '';
  /** @type {Record<string, [string, string]>} */
  const kept = {};
  for (const [address, response] of all) {
    const type = response.headers.get('Content-Type') ?? '';
    if (type.startsWith('text/css')) styles += `<style nonce="${nonce}">${await response.text()}</style>\n`;
    else kept[address] = [type, await packed(response)];
  }
  const script = `(${begin})(${JSON.stringify(kept)}, ${JSON.stringify(run)});`;
  page.body.append(put('script', { type: 'module', nonce }, script));
  const html = page.documentElement.outerHTML.replace('</head>', () => `${styles}</head>`);
  return new Blob(['<!doctype html>\n', html], { type: 'text/html' });
}
