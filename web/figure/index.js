// The site's embed.js: `<netsplit-lab>`, `<netsplit-figure>`, and figures in place of `netsplit` code blocks.

import { watchBlocks } from './blocks.js';
import { connect } from './connection.js';
import { figures, NetsplitFigure } from './element.js';
import { watchPrinting } from './print.js';

export { NetsplitLab } from '../embed.js';
export { NetsplitFigure };

// A page may include the script more than once, under different URLs.
if (!customElements.get('netsplit-figure')) {
  NetsplitFigure.host = { connect, isApp: false };
  watchPrinting();
  customElements.define('netsplit-figure', NetsplitFigure);
  watchBlocks();
  new MutationObserver(() => figures.forEach((figure) => figure.followLanguage()))
    .observe(document, { attributeFilter: ['lang'], subtree: true });
}
