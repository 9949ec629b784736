// The selected cell: its run as a figure, and the reason beside it.

import { element } from '../figure/dom.js';

/** @import { Host } from '../figure/protocol.d.ts' */
/** @import { Cell } from './table.d.ts' */
/** @typedef {{ texts: Record<string, string>, language: string, isApp: boolean }} Context */

/** The app, which is next to this script. */
const APP_URL = new URL('./', import.meta.url).href;

/** Creates a link to a URL fragment of the app. Another page opens it in a new tab. */
export function appLink(/** @type {string} */ fragment, /** @type {string} */ label, /** @type {Context} */ { language, isApp }) {
  return element('a', isApp ? { href: fragment } : { href: `${APP_URL}?lang=${language}${fragment}`, target: '_blank', rel: 'noopener' }, label);
}

/** @returns {Promise<string[]>} */
async function reason(/** @type {string} */ source, /** @type {string} */ language) {
  /** @type {Host} */
  const host = Reflect.get(await customElements.whenDefined('netsplit-figure'), 'host');
  return host.connect(language).ask({ type: 'reason', id: -1, source });
}

/** Creates the contents of the row below a cell. The cell must have a run. */
export function detail(/** @type {Cell} */ cell, /** @type {Context} */ context, /** @type {() => void} */ close) {
  const { texts, language } = context;
  const source = cell.figure ?? '';
  const why = element('div', { class: 'why' });
  // The figure reports a failed download, and the numbers do not depend on the reason.
  reason(source, language).then((paragraphs) => why.append(...paragraphs.map((text) => element('p', {}, text))), () => {});
  const links = element('p', { class: 'links' }, appLink(`${cell.link}&explain=1`, texts['what-happened'], context));
  if (cell.comparison) links.append(appLink(cell.comparison, texts.compare, context));
  const facts = element('ul', {}, ...cell.facts.map((fact) => element('li', {}, fact)));
  const closer = element('button', { type: 'button', class: 'close', 'aria-label': texts.close }, '✕');
  closer.addEventListener('click', close);
  const heading = element('h2', {}, cell.text, element('small', {}, `${cell.row} · ${cell.column}`));
  const figure = () => Object.assign(document.createElement('netsplit-figure'), { source });
  const replay = element('button', { type: 'button', 'aria-label': texts.replay }, element('span', {}, texts.replay));
  const player = element('div', { class: 'player' }, figure(), replay);
  replay.addEventListener('click', () => player.firstChild?.replaceWith(figure()));
  return element('div', { class: 'detail' }, player, element('aside', {}, closer, heading, why, element('p', {}, cell.range), facts, links));
}
