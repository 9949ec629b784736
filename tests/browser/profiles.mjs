// Profiles that serve one page after another. A tab of each holds the page's WebAssembly, so the browser compiles a function
// once for all of them: a page then opens in two thirds of the time. What a page has stored is gone for the next.
// @ts-check

/** @typedef {import('playwright-core').BrowserContextOptions} Options */
/** @typedef {import('playwright-core').Page} Page */

/** The options that a page can be given after its profile was made. */
const LATER = ['viewport', 'colorScheme', 'reducedMotion', 'forcedColors'];
/** The options by which profiles differ. */
const DEVICE = ['isMobile', 'hasTouch', 'deviceScaleFactor'];

/** Whether a page with these options can have such a profile. @param {Options} options */
export const suits = (options) => Object.keys(options).every((name) => LATER.includes(name) || DEVICE.includes(name));

/** In a page: empties its storage, and opens a tab that does not know of it. */
function openTab() {
  localStorage.clear();
  /** @type {Window} */ (open()).opener = null;
}

/**
 * @param {(device: Options) => Promise<import('playwright-core').BrowserContext>} make makes a profile
 * @param {string} url where the page is
 * @param {string[]} programs its files of WebAssembly
 */
export function profiles(make, url, programs) {
  /** The tabs that hold the program, one for each profile, and its device. @type {Map<Page, string>} */
  const holders = new Map();
  /** Those whose profile is being made ready for a page. @type {Set<Page>} */
  const taken = new Set();
  const others = (/** @type {Page} */ holder) => holder.context().pages().filter((page) => page !== holder);

  const hold = async (/** @type {Options} */ device) => {
    const holder = await (await make(device)).newPage();
    await holder.goto(`${url}manifest.webmanifest`);
    await holder.evaluate(async (programs) => {
      Object.assign(globalThis, { held: await Promise.all(programs.map((file) => WebAssembly.compileStreaming(fetch(file)))) });
    }, programs);
    holder.on('crash', () => holders.delete(holder));
    taken.add(holder);
    holders.set(holder, JSON.stringify(device));
    return holder;
  };

  return {
    /** A new page in a profile that has no other. @param {Options} options */
    async page({ viewport, isMobile = false, hasTouch = false, deviceScaleFactor = 1, ...media }) {
      const device = { isMobile, hasTouch, deviceScaleFactor };
      const free = [...holders.keys()].find((holder) =>
        holders.get(holder) === JSON.stringify(device) && !taken.has(holder) && others(holder).length === 0);
      const holder = free ?? await hold(device);
      taken.add(holder);
      // For any other new tab the browser would start a process, and end it when the tab goes to the page.
      const [page] = await Promise.all([holder.waitForEvent('popup'), holder.evaluate(openTab)]);
      taken.delete(holder);
      if (viewport) await page.setViewportSize(viewport);
      if (Object.keys(media).length > 0) await page.emulateMedia(media);
      return page;
    },
    /** Closes all pages. */
    close: () => Promise.all([...holders.keys()].flatMap(others).map((page) => page.close())),
  };
}
