// What a test's page is spared. Without a graphics processor the pictures of one page that plays take a whole core, and hardly a
// test looks at one.
// @ts-check

/**
 * In a page: what asks for the next picture gets it only after so long a rest (ms).
 * @param {number} rest
 */
export function seldom(rest) {
  const request = requestAnimationFrame;
  /** @type {FrameRequestCallback[]} */
  let due = [];
  const draw = (/** @type {number} */ time) => {
    const all = due;
    due = [];
    for (const each of all) each(time);
  };
  globalThis.requestAnimationFrame = (each) => {
    if (due.push(each) === 1) setTimeout(() => request(draw), rest);
    return 0;
  };
}

/** In a page: it is transparent. The browser lays it out, finds what is under a pointer and lets it draw, but paints nothing. */
export function veil() {
  const sheet = new CSSStyleSheet();
  // The full Chromium runs a sandboxed frame in its own process. In a transparent host page, such a frame can miss clicks, and
  // gets only one animation frame per second.
  sheet.replaceSync(':root:not(:has(iframe, netsplit-lab)) { opacity: 0 }');
  document.adoptedStyleSheets = [sheet];
}

/**
 * Does something while a page and its frames are painted.
 * @template T
 * @param {import('playwright-core').Page} page
 * @param {() => Promise<T>} look
 */
export async function painted(page, look) {
  const lift = (/** @type {boolean} */ up) => Promise.all(page.frames().map((frame) => frame.evaluate((up) => {
    // The page adopts style sheets of its own, which must stay.
    for (const sheet of document.adoptedStyleSheets) if (sheet.cssRules.length === 1) sheet.disabled = up;
  }, up)));
  await lift(true);
  const seen = await look();
  await lift(false);
  return seen;
}
