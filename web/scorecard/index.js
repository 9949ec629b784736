// The site's scorecard.js. The app loads it for its own page, and `<netsplit-figure>` when its text is a scorecard.

import { NetsplitScorecard } from './element.js';

export { measure } from './measure.js';

if (!customElements.get('netsplit-scorecard')) customElements.define('netsplit-scorecard', NetsplitScorecard);
