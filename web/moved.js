// Forwards an old address of the manual. The build lists the page's moves in this script's tag (crates/xtask/src/manual/moved.rs).

/**
 * @typedef {object} Moves Its URLs are relative to the site's root.
 * @property {Record<string, string>} headings The new URL for each old anchor.
 * @property {string | null} fallback The new URL for any other fragment, or null if the page still exists.
 */

// The block keeps these names apart from those of manual.js.
{
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const siteUrl = new URL('../', script.src);
  const { headings, fallback } = /** @type {Moves} */ (JSON.parse(script.dataset.moves ?? ''));

  const forward = () => {
    const anchor = location.hash.slice(1);
    const destination = Object.hasOwn(headings, anchor) ? headings[anchor] : fallback;
    if (!destination) return;
    const url = new URL(destination, siteUrl);
    url.search = location.search;
    location.replace(url);
  };

  forward();
  addEventListener('hashchange', forward);
}
