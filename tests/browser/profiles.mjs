// Profiles that serve one page after another. A tab of each holds the page's WebAssembly, so the browser compiles a function
// once for all of them: a page then opens in two thirds of the time. What a page has stored is gone for the next.
// @ts-check

/** @typedef {import('playwright-core').BrowserContextOptions} Options */
/** @typedef {import('playwright-core').Page} Page */

/** The options that a page can be given after its profile was made. */
const LATER = ['viewport', 'colorScheme', 'reducedMotion', 'forcedColors'];

/** Whether a page with these options can have such a profile. @param {Options} options */
export const suits = (options) => Object.keys(options).every((name) => LATER.includes(name));

/**
 * @param {() => Promise<import('playwright-core').BrowserContext>} make makes a profile
 * @param {string} url where the page is
 */
export function profiles(make, url) {
  /** The tabs that hold the program, one for each profile. @type {Page[]} */
  const holders = [];
  /** Those whose profile is being made ready for a page. @type {Set<Page>} */
  const taken = new Set();
  const others = (/** @type {Page} */ holder) => holder.context().pages().filter((page) => page !== holder);

  const hold = async () => {
    const holder = await (await make()).newPage();
    await holder.goto(`${url}manifest.webmanifest`);
    await holder.evaluate(async () => {
      Object.assign(globalThis, { program: await WebAssembly.compileStreaming(fetch('netsplit-web_bg.wasm')) });
    });
    taken.add(holder);
    holders.push(holder);
    return holder;
  };

  return {
    /** A new page in a profile that has no other. @param {Options} options */
    async page({ viewport, ...media }) {
      const free = holders.find((holder) => !holder.isClosed() && !taken.has(holder) && others(holder).length === 0);
      const holder = free ?? await hold();
      taken.add(holder);
      await holder.evaluate(() => localStorage.clear());
      const page = await holder.context().newPage();
      taken.delete(holder);
      if (viewport) await page.setViewportSize(viewport);
      if (Object.keys(media).length > 0) await page.emulateMedia(media);
      return page;
    },
    /** Closes all pages. */
    close: () => Promise.all(holders.flatMap(others).map((page) => page.close())),
  };
}
