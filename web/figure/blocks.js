// Turns the `netsplit` code blocks of a page into figures, including those that arrive later.

import { NetsplitFigure } from './element.js';

/** How site generators mark a fenced block's language, on the `code`, the `pre` or a `div` around them. Marp may rename the `pre`. */
const BLOCK = 'pre.netsplit, div.netsplit > pre, pre.language-netsplit, div.language-netsplit pre, :is(pre, marp-pre):has(> code.language-netsplit), pre[lang=netsplit]';
/** The elements that a generator puts around a block, with a border or a background of their own. */
const WRAPPER = 'div.language-netsplit, div.highlight, div.code-copy-outer-scaffold, div.sourceCode';

const bareWrapper = new CSSStyleSheet();
bareWrapper.replaceSync(':host { all: unset !important; display: block !important; }');

/** The figure of each block, by the block's outermost element. @type {Map<HTMLElement, NetsplitFigure>} */
const figures = new Map();

/** Returns a block's text. Docusaurus puts each line into an element of its own. */
function textOf(/** @type {Element} */ block) {
  const lines = [...block.querySelectorAll('.token-line')].map((line) => line.textContent?.replace(/\n$/, ''));
  return lines.length > 0 ? lines.join('\n') : (block.querySelector('code') ?? block).textContent ?? '';
}

function outermost(/** @type {HTMLElement} */ block) {
  let outer = /** @type {HTMLElement} */ (block.closest('div.language-netsplit') ?? block);
  while (outer.parentElement?.matches(WRAPPER)) outer = outer.parentElement;
  return outer;
}

/** Shows a figure in place of `outer`. That element stays, because a framework such as React may still use it. */
function addFigure(/** @type {HTMLElement} */ outer, /** @type {string} */ source) {
  const figure = new NetsplitFigure();
  figure.source = source;
  if (outer instanceof HTMLDivElement) {
    // A shadow root hides the children without any change that the framework could notice.
    const root = outer.shadowRoot ?? outer.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [bareWrapper];
    root.replaceChildren(figure);
  } else {
    outer.style.setProperty('display', 'none', 'important');
    outer.after(figure);
  }
  figures.set(outer, figure);
}

function update() {
  for (const [outer, figure] of figures) {
    if (outer.isConnected) continue;
    figure.remove();
    figures.delete(outer);
  }
  for (const block of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(BLOCK))) {
    if (block.closest('netsplit-figure')) continue;
    const outer = outermost(block);
    const figure = figures.get(outer);
    if (figure?.isConnected) figure.source = textOf(block);
    else addFigure(outer, textOf(block));
  }
}

/** Converts the page's blocks now, and again whenever its content changes. */
export function watchBlocks() {
  let isDue = false;
  new MutationObserver(() => {
    if (isDue) return;
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      update();
    });
  }).observe(document, { childList: true, subtree: true });
  update();
}
