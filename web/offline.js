// The dialog "Download for offline use". It reads its state from the caches, so it also shows what an earlier visit,
// another tab or the service worker has stored. Closing it does not stop a download.

import { downloadCopy, fetchList, missingFiles, removeCopy, storedList } from './offline-copy.js';

/**
 * The messages of offline.ftl by language, without their prefix. `cargo xtask build` fills them in.
 * @type {Record<string, Record<string, string>>}
 */
const TEXTS = {/* __TEXTS__ */};
const REFRESH_MS = 500;
const siteUrl = new URL('./', import.meta.url).href;
const { lang } = document.documentElement;
const texts = TEXTS[lang];

/** @type {import('./offline-copy.js').SiteList | undefined} */
let serverList;
/** @type {AbortController | undefined} */
let runningDownload;
/** @type {Error | undefined} */
let failure;

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
function element(tag, properties, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return Object.assign(created, properties);
}

const statusLine = element('p', { role: 'status' }, texts.checking);
const errorDetail = element('small', { lang: 'en' });
const progressBar = element('progress', { ariaLabel: texts.title, hidden: true });
const sizeLine = element('small', {});
const actionButton = element('button', { hidden: true });
const closeButton = element('button', { className: 'btn line', autofocus: true, onclick: () => dialog.close() }, texts.close);
/** @type {HTMLDialogElement} */
const dialog = element('dialog', { className: 'scrim offline-download', ariaLabel: texts.title },
  element('section', { className: 'dlg' },
    element('header', {}, element('h2', {}, texts.title)),
    element('div', { className: 'body', tabIndex: 0 }, element('p', { className: 'lead' }, texts.about), statusLine, errorDetail, progressBar, sizeLine),
    element('footer', {}, closeButton, actionButton)));
// The app's shortcuts must not act on the run behind the dialog.
dialog.addEventListener('keydown', (event) => event.stopPropagation());
dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());
dialog.addEventListener('close', () => {
  if (dialog.open) return;
  dialog.remove();
  // The menu item that opened the dialog is gone.
  if (document.activeElement === document.body) /** @type {HTMLElement | null} */ (document.querySelector('.site > .btn:not([inert] *)'))?.focus();
});

/** Installs the newest service worker, which stores the files that every visit keeps, and has it take over this tab. */
async function installWorker() {
  const registration = await navigator.serviceWorker.register(`${siteUrl}sw.js`);
  if (!registration.installing) await registration.update();
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  worker?.postMessage('take-over');
  while (worker?.state !== 'activated') {
    if (!worker || worker.state === 'redundant') throw new Error('the service worker could not be installed');
    await new Promise((next) => { worker.addEventListener('statechange', next, { once: true }); });
  }
}

async function download() {
  const { signal } = runningDownload = new AbortController();
  failure = undefined;
  // Without this, the browser may delete the copy when the disk fills up.
  navigator.storage?.persist?.().catch(() => {});
  try {
    const list = serverList = await fetchList(siteUrl);
    // A failed installation does not reveal its cause, but the download then runs into the same one.
    const isInstalled = await installWorker().then(() => true, () => false);
    await downloadCopy(siteUrl, list, signal);
    if (!isInstalled) await installWorker();
  } catch (error) {
    if (signal.aborted) return;
    failure = /** @type {Error} */ (error);
    show();
  }
  if (!signal.aborted) runningDownload = undefined;
}

function pause() {
  runningDownload?.abort();
  runningDownload = undefined;
}

const ACTIONS = { download, pause, update: download, retry: download, remove: () => removeCopy(siteUrl) };

/** @typedef {{ messages: string[], action?: keyof typeof ACTIONS, bytes?: { stored: number, total: number } }} State */

/**
 * Throws if the browser lacks or blocks service workers or caches.
 * @returns {Promise<State>}
 */
async function readState() {
  const hasWorker = (await navigator.serviceWorker.getRegistration(siteUrl))?.active;
  const copy = hasWorker ? await storedList(siteUrl) : undefined;
  const list = serverList ?? copy;
  if (!list) return failure ? { messages: ['failed'], action: 'retry' } : { messages: ['checking'] };
  const sum = (/** @type {string[]} */ paths) => paths.reduce((size, path) => size + list.sizes[path], 0);
  const total = sum(Object.keys(list.sizes));
  const bytes = { total, stored: total - sum(await missingFiles(siteUrl, list)) };
  if (runningDownload) return { messages: ['running'], action: 'pause', bytes };
  if (copy?.version === list.version && bytes.stored === total) return { messages: ['ready'], action: 'remove', bytes };
  const isOutdated = copy && copy.version !== list.version;
  if (!failure) return isOutdated ? { messages: ['outdated'], action: 'update', bytes } : { messages: ['incomplete'], action: 'download', bytes };
  const cause = failure.name === 'QuotaExceededError' ? 'full' : 'failed';
  return { messages: isOutdated ? [cause, 'outdated'] : [cause], action: 'retry', bytes };
}

/** @param {{ stored: number, total: number }} bytes */
function describeSize(bytes) {
  const { format } = new Intl.NumberFormat(lang, { style: 'unit', unit: 'megabyte', minimumFractionDigits: 1, maximumFractionDigits: 1 });
  // A compiled message has control characters around each argument's name.
  return Object.entries(bytes).reduce((text, [name, size]) => text.replace(`\x01${name}\x02`, format(size / 1e6)), texts.size);
}

async function render() {
  /** @type {State} */
  const { messages, action, bytes } = await readState().catch(() => ({ messages: ['unsupported'] }));
  const status = messages.map((id) => texts[id]).join(' ');
  // A screen reader would repeat a status that is set again.
  if (statusLine.textContent !== status) statusLine.textContent = status;
  errorDetail.textContent = messages.includes('failed') ? failure?.message ?? '' : '';
  Object.assign(progressBar, { hidden: !bytes, value: bytes ? bytes.stored / bytes.total : 0 });
  sizeLine.textContent = bytes ? describeSize(bytes) : '';
  actionButton.hidden = !action;
  if (!action || actionButton.textContent === texts[action]) return;
  actionButton.textContent = texts[action];
  actionButton.className = ACTIONS[action] === download ? 'btn solid' : 'btn line';
  actionButton.onclick = () => {
    // The button may still have its old label when a second click arrives.
    if (!runningDownload || action === 'pause') ACTIONS[action]();
  };
}

/** Shows the dialog, and keeps it up to date until it closes. */
async function show() {
  if (dialog.open) return;
  document.body.append(dialog);
  dialog.showModal();
  while (dialog.open) {
    await render();
    await new Promise((next) => { setTimeout(next, REFRESH_MS); });
  }
}

/** Opens the dialog, and asks the server for its current version. */
export function openDialog() {
  failure = undefined;
  if (!runningDownload) fetchList(siteUrl).then((list) => { serverList = list; }, (error) => { failure = error; });
  show();
}
