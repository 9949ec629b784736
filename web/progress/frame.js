// The site's progress-frame.js. It gives an embed that first.js has cut off from storage a place for the reader's progress.

import { FRAME_EVENT, NAMESPACE, STORAGE_PARAMETER, isProgressKey, storeProgress } from './protocol.js';

/** How long the app waits for a host page that should answer, before it starts without the stored progress. */
const HOST_TIMEOUT_MS = 10_000;

/**
 * The texts that web/src/session/work/device.rs reads and writes.
 * @typedef {object} ProgressStore
 * @property {(name: string) => string | null | undefined} read
 * @property {(name: string, text: string) => boolean} write Returns false if the text is refused at once.
 * @property {() => boolean} hasLateRefusal Returns whether a text that `write` accepted has been refused since.
 */

const requestedStorage = () => new URLSearchParams(location.search).get(STORAGE_PARAMETER);

/**
 * Makes the host page keep this frame's progress. Call this while the frame still has the host page's origin.
 * @param {HTMLIFrameElement} frame
 */
export async function prepareHost(frame) {
  if (/[?#&]progress=/.test(location.href)) return;
  const script = frame.ownerDocument.createElement('script');
  try {
    await new Promise((onload, onerror) => {
      const src = new URL(`progress-host.js${new URL(import.meta.url).search}`, import.meta.url).href;
      frame.ownerDocument.head.append(Object.assign(script, { type: 'module', src, onload, onerror }));
    });
  } catch {
    // The page's content security policy may forbid the script. The embed then says that it cannot save.
    return;
  } finally {
    script.remove();
  }
  parent.dispatchEvent(new CustomEvent(FRAME_EVENT, { detail: frame }));
  if (requestedStorage() === null) {
    const query = `${location.search ? `${location.search}&` : '?'}${STORAGE_PARAMETER}=host`;
    history.replaceState(history.state, '', query + location.hash);
  }
}

/**
 * Returns the part of the browser's storage that belongs to the progress in embeds.
 * @param {Storage} storage
 * @returns {ProgressStore}
 */
function browserStore(storage) {
  return {
    read: (name) => (isProgressKey(name) ? storage.getItem(name) : null),
    write: (name, text) => storeProgress(() => storage, name, text),
    hasLateRefusal: () => false,
  };
}

/**
 * Returns a store that lasts as long as the page, for the preview in the Share dialog.
 * @returns {ProgressStore}
 */
function previewStore() {
  const texts = new Map();
  return {
    read: (name) => texts.get(name),
    write(name, text) {
      texts.set(name, text);
      return true;
    },
    hasLateRefusal: () => false,
  };
}

/**
 * Returns a copy of the texts that `host.js` keeps in the host page. It refuses every write until that has answered.
 * @returns {Promise<ProgressStore>}
 */
async function hostStore() {
  const texts = new Map();
  const refusedNames = new Set();
  let hasAnswered = false;
  /** @type {Promise<void>} */
  const answer = new Promise((resolve) => {
    addEventListener('message', (event) => {
      if (event.source !== parent || event.origin !== location.origin || event.data?.ns !== NAMESPACE) return;
      /** @type {import('./protocol.js').HostMessage} */
      const message = event.data;
      if (message.type === 'texts') {
        for (const [name, text] of message.texts) texts.set(name, text);
        hasAnswered = true;
        resolve();
      } else if (message.isStored === refusedNames.has(message.name)) {
        if (message.isStored) refusedNames.delete(message.name);
        else refusedNames.add(message.name);
        dispatchEvent(new Event('netsplit-saving'));
      }
    });
    setTimeout(resolve, HOST_TIMEOUT_MS);
  });
  /**
   * @param {import('./protocol.js').FrameMessage} message
   * @param {string} targetOrigin
   */
  const send = (message, targetOrigin) => parent.postMessage({ ns: NAMESPACE, ...message }, targetOrigin);
  // A frame that its page has moved or reloaded from `src` has lost the parameter, but still gets an answer.
  send({ type: 'read' }, '*');
  if (requestedStorage() === 'host') await answer;
  return {
    read: (name) => texts.get(name),
    write(name, text) {
      if (!hasAnswered || !isProgressKey(name)) return false;
      texts.set(name, text);
      send({ type: 'write', name, text }, location.origin);
      return true;
    },
    hasLateRefusal: () => refusedNames.size > 0,
  };
}

/**
 * Returns the store for this frame.
 * @param {Storage | undefined} storage The storage that first.js has hidden, if the browser gives the frame any.
 * @returns {Promise<ProgressStore>}
 */
export async function openStore(storage) {
  if (requestedStorage() === 'preview') return previewStore();
  return storage ? browserStore(storage) : hostStore();
}
