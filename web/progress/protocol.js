// The keys under which embeds keep a reader's progress, and the messages with which a host page keeps them for its frame.

/** It differs from the embedding API's, so that a host page's own listeners ignore these messages. */
export const NAMESPACE = 'netsplit-progress/1';
/** The URL parameter that says who keeps the progress: `host`, or `preview` for nobody. */
export const STORAGE_PARAMETER = 'storage';
/** The event with which a frame gives its element to `host-script.js`. */
export const FRAME_EVENT = 'netsplit-keep-progress';

/**
 * @typedef {{ type: 'read' } | { type: 'write', name: string, text: string }} FrameMessage
 * @typedef {{ type: 'texts', texts: [string, string][] } | { type: 'written', name: string, isStored: boolean }} HostMessage
 */

/**
 * Returns whether an embed may read and write a key of `localStorage`. These are the kinds `Lessons`, `Attempt` and `Set`
 * of web/src/session/work/kinds.rs, with the prefix of embeds.
 * @param {string} name
 */
export const isProgressKey = (name) => /^netsplit-embedded-(lessons$|attempt-|practice-set-)/.test(name);

/**
 * Stores a text, and returns whether its key is allowed and the browser has accepted it.
 * @param {() => Storage} storage Throws if the browser blocks storage.
 * @param {string} name
 * @param {string} text
 */
export function storeProgress(storage, name, text) {
  if (!isProgressKey(name)) return false;
  try {
    storage().setItem(name, text);
    return true;
  } catch {
    return false;
  }
}
