// Detects whether the host page is light or dark around an element, and notices when that changes.
//
// Most sites declare no `color-scheme`, and each has its own toggle, so this judges by the computed colors.

/** @typedef {'light' | 'dark'} Theme */

/** The events after which colors can differ: a style sheet has loaded, a transition is over, or a checkbox has changed. */
const EVENTS = ['load', 'transitionend', 'transitioncancel', 'change'];

/** @type {Set<() => void>} */
const callbacks = new Set();
/**
 * The latest theme of each element that `hostTheme` was asked about.
 * @type {Map<Element, Theme>}
 */
const themes = new Map();
/** @type {MutationObserver | undefined} */
let observer;
/** @type {MediaQueryList | undefined} */
let systemSetting;
let pendingFrame = 0;

/**
 * Lists an element's ancestors as they are rendered, through slots and shadow roots, nearest first.
 * @param {Element} element
 * @returns {Element[]}
 */
function ancestorsOf(element) {
  const parent = element.assignedSlot ?? element.parentElement ?? /** @type {ShadowRoot | null} */ (element.parentNode)?.host;
  return parent instanceof Element ? [parent, ...ancestorsOf(parent)] : [];
}

/**
 * Converts a computed color to red, green and blue (0 to 255) and alpha (0 to 1).
 * @param {string} color
 */
function channelsOf(color) {
  if (color.startsWith('rgb')) return [...color.match(/[\d.]+/g) ?? [], 1].map(Number);
  // Colors such as `oklch(…)` keep their notation when they are computed.
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (!context) return [0, 0, 0, 0];
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = context.getImageData(0, 0, 1, 1).data;
  return [red, green, blue, alpha / 255];
}

/** @param {number[]} channels */
const isBright = ([red, green, blue]) => 0.299 * red + 0.587 * green + 0.114 * blue > 128;

/**
 * Judges by the nearest background color, or by the text color if the background is an image or the browser's own.
 * @param {Element[]} ancestors
 * @returns {Theme}
 */
function themeWithin(ancestors) {
  for (const ancestor of ancestors) {
    const { backgroundColor, backgroundImage } = getComputedStyle(ancestor);
    if (backgroundImage !== 'none') break;
    const background = channelsOf(backgroundColor);
    if (background[3] > 0.5) return isBright(background) ? 'light' : 'dark';
  }
  return ancestors.length > 0 && isBright(channelsOf(getComputedStyle(ancestors[0]).color)) ? 'dark' : 'light';
}

/**
 * Observes the attributes that a toggle could change to restyle an element.
 * @param {Element} element
 */
function observeAncestors(element) {
  for (const ancestor of ancestorsOf(element)) observer?.observe(ancestor, { attributes: true });
}

/** Drops the elements that have left the page. */
function forgetRemovedElements() {
  for (const element of themes.keys()) if (!element.isConnected) themes.delete(element);
}

/** Calls the callbacks if the theme around any element has changed. */
function check() {
  pendingFrame = 0;
  forgetRemovedElements();
  let hasChanged = false;
  for (const [element, previous] of themes) {
    const theme = themeWithin(ancestorsOf(element));
    themes.set(element, theme);
    hasChanged ||= theme !== previous;
  }
  if (hasChanged) [...callbacks].forEach((callback) => callback());
}

function scheduleCheck() {
  pendingFrame ||= requestAnimationFrame(check);
}

/**
 * Returns the theme of the page around an element. The element's own colors do not count.
 * @param {Element} element
 * @returns {Theme}
 */
export function hostTheme(element) {
  const theme = themeWithin(ancestorsOf(element));
  forgetRemovedElements();
  // Only `check` updates a known element, so that no callback misses a change.
  if (!themes.has(element)) themes.set(element, theme);
  observeAncestors(element);
  return theme;
}

/**
 * Calls `callback` whenever the theme changes around an element of the page that has been passed to `hostTheme`.
 * If the page animates its colors, the call comes when the transition ends. Returns a function that unsubscribes.
 * @param {() => void} callback
 * @returns {() => void}
 */
export function onHostThemeChange(callback) {
  if (!observer) {
    observer = new MutationObserver(scheduleCheck);
    // Some toggles swap style sheets.
    observer.observe(document.head, { attributes: true, childList: true, characterData: true, subtree: true });
    for (const element of themes.keys()) observeAncestors(element);
    systemSetting = matchMedia('(prefers-color-scheme: dark)');
    systemSetting.addEventListener('change', scheduleCheck);
    for (const type of EVENTS) document.addEventListener(type, scheduleCheck, true);
    scheduleCheck();
  }
  // The wrapper lets two callers subscribe the same function.
  const subscription = () => callback();
  callbacks.add(subscription);
  return () => {
    callbacks.delete(subscription);
    if (callbacks.size > 0) return;
    observer?.disconnect();
    observer = undefined;
    systemSetting?.removeEventListener('change', scheduleCheck);
    for (const type of EVENTS) document.removeEventListener(type, scheduleCheck, true);
  };
}
