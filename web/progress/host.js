// Keeps the progress of an embed whose host page shares netsplit's origin. Such an embed has no origin, and so no storage.
// This code runs in the host page, and gives the embed nothing but the keys of `isProgressKey`.

import { NAMESPACE, isProgressKey, storeProgress } from './protocol.js';

/** Tells the page's other embeds of a write, because a window gets no `storage` event for its own. */
const WRITE_EVENT = 'netsplit-progress-written';

/**
 * Returns the stored progress, or only the entry of one key.
 * @param {string} [onlyName]
 * @returns {[string, string][]}
 */
function storedTexts(onlyName) {
  try {
    const names = onlyName === undefined ? Object.keys(localStorage) : [onlyName];
    return names.filter(isProgressKey).map((name) => [name, localStorage.getItem(name) ?? '']);
  } catch {
    return [];
  }
}

/**
 * Answers the frame's requests for as long as it exists, also after it has been reloaded or moved.
 * @param {HTMLIFrameElement} frame
 */
export function keepProgressFor(frame) {
  const reference = new WeakRef(frame);
  const embed = () => {
    const element = reference.deref();
    // The page may have reused the frame for another site.
    return element?.src.startsWith(`${origin}/`) ? element.contentWindow : null;
  };
  /** @param {import('./protocol.js').HostMessage} message */
  const send = (message) => embed()?.postMessage({ ns: NAMESPACE, ...message }, '*');
  /** @param {string | null} name */
  const sendChange = (name) => {
    if (name && isProgressKey(name)) send({ type: 'texts', texts: storedTexts(name) });
  };

  addEventListener('message', ({ source, data }) => {
    if (!source || source !== embed() || data?.ns !== NAMESPACE) return;
    if (data.type === 'read') {
      send({ type: 'texts', texts: storedTexts() });
    } else if (data.type === 'write') {
      const name = String(data.name);
      const isStored = storeProgress(() => localStorage, name, String(data.text));
      send({ type: 'written', name, isStored });
      if (isStored) dispatchEvent(new CustomEvent(WRITE_EVENT, { detail: { name, writer: source } }));
    }
  });
  addEventListener('storage', ({ key }) => sendChange(key));
  addEventListener(WRITE_EVENT, (event) => {
    const { name, writer } = /** @type {CustomEvent} */ (event).detail;
    if (writer !== embed()) sendChange(name);
  });
}
