// The site's progress-host.js, which the frame of a snippet runs in its host page before it gives up their common origin.

import { keepProgressFor } from './host.js';
import { FRAME_EVENT } from './protocol.js';

addEventListener(FRAME_EVENT, (event) => keepProgressFor(/** @type {CustomEvent} */ (event).detail));
