// What has to be known before the first paint: whether storage may be used, the language, the theme, and whether this is the home page.
// `cargo xtask` puts the languages in.
// @ts-check
(() => {
  // Inside a page of another origin, netsplit has no storage, whatever the browser allows. The host can ask for the run,
  // which must not contain the reader's saved work. Storage events carry that work too.
  if (parent !== window && !frameElement) {
    try {
      // boot.js takes this away again, and leaves only the keys of the progress in embeds.
      Object.assign(globalThis, { netsplitHiddenStorage: localStorage });
    } catch {
      // The frame has no origin, or the browser blocks its storage.
    }
    const get = () => { throw new DOMException('An embed has no storage', 'SecurityError'); };
    Object.defineProperties(window, { localStorage: { get }, sessionStorage: { get } });
    addEventListener('storage', (event) => event.stopImmediatePropagation());
  }

  const kept = (/** @type {string} */ name) => {
    try {
      return localStorage.getItem(name);
    } catch {
      return null;
    }
  };
  const { search, hash } = location;
  const root = document.documentElement;

  // What the address says, else what the person chose, else what the browser asks for.
  const languages = __LANGUAGES__;
  const asked = /[?#&]lang=([\w-]+)/.exec(search + hash)?.[1];
  root.lang = [asked, kept('netsplit-language'), ...navigator.languages]
    .map((wanted) => Object.keys(languages).find((code) => `${wanted}-`.startsWith(`${code}-`)))
    .find(Boolean) ?? 'en';
  Object.assign(globalThis, { netsplitLanguages: languages });

  // The bar of a page that loads is for a long wait only: without a graphics processor, drawing it delays the start.
  setTimeout(() => document.querySelectorAll('.boot').forEach((frame) => frame.classList.add('boot-long')), 2000);

  const askedTheme = /[?#&]theme=(light|dark)\b/.exec(search + hash)?.[1];
  if (askedTheme) root.dataset.theme = askedTheme;
  // A host page sends this message when its theme changes. The event makes the app redraw its canvases.
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || data?.ns !== 'netsplit/1' || data.type !== 'theme') return;
    if (data.theme === 'auto') delete root.dataset.theme;
    else if (data.theme === 'light' || data.theme === 'dark') root.dataset.theme = data.theme;
    dispatchEvent(new Event('netsplit-theme'));
  });

  // The home page is prerendered. Any other address shows a plain frame until the app has loaded.
  const isHome = /^(\?((first=1|lang=[\w-]+)(&|$))*)?$/.test(search) && hash === '';
  if (!isHome || parent !== window || history.state !== null) return;
  root.dataset.first = '';
  // Without boot.js, only the plain frame can say that the simulator has not started.
  document.querySelector('script[src^="boot.js"]')?.addEventListener('error', () => delete root.dataset.first);
  // Reserve the height of the Continue strip (see web/src/session/work/bookmark.rs).
  if (kept('netsplit-last-lesson') || kept('netsplit-last-run')) root.dataset.resume = '';
  const theme = kept('netsplit-theme');
  if (theme) root.dataset.theme = theme;
})();
