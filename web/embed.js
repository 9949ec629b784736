// netsplit in other people's pages:
//
//   <script type="module" src="https://…/embed.js"></script>
//   <netsplit-lab scenario="minority-leader">Two leaders, one log</netsplit-lab>
//
// A poster stands there until it is clicked; nothing else is loaded before. embed.d.ts says what the element can do.
// @ts-check

import { hostTheme, onHostThemeChange } from './figure/host-theme.js';
import { keepProgressFor } from './progress/host.js';
import { STORAGE_PARAMETER } from './progress/protocol.js';

const NAMESPACE = 'netsplit/1';
/** What the page understands as parameters: attributes of the same names. */
const WISHES = ['controls', 'panels', 'editable', 'settings', 'speed', 'lang', 'predict'];

// Without a maximum width, the aspect ratio would turn the minimum height into a minimum width. 2px is the border.
const STYLE = `
:host{display:block;position:relative;aspect-ratio:8/5;max-width:calc(100% - 2px);min-height:334px;max-height:654px;border:1px solid #8886;border-radius:8px;overflow:hidden;contain:content}
:host([hidden]){display:none}
iframe{display:block;width:100%;height:100%;border:0}
button{all:unset;box-sizing:border-box;display:grid;place-content:center;justify-items:center;gap:12px;width:100%;min-height:inherit;height:100%;
padding:16px;font:600 15px/1.4 system-ui,sans-serif;text-align:center;cursor:pointer;color:var(--ink);background:var(--ground)}
button:focus-visible{outline:3px solid #459ddb;outline-offset:-3px}
img{position:absolute;inset:0;width:100%;height:100%;object-fit:contain;background:inherit}
svg{width:56px}span{position:relative;padding:2px 8px;border-radius:6px;background:var(--ground)}
i{position:relative;display:grid;place-content:center;width:56px;height:56px;border-radius:50%;background:var(--ink);color:var(--ground)}
.light,.auto{--ink:#16191d;--ground:#fff}.dark{--ink:#eceef1;--ground:#15181c}
@media (prefers-color-scheme:dark){.auto{--ink:#eceef1;--ground:#15181c}}`;

const PLAY = '<svg viewBox="0 0 24 24" aria-hidden="true"><path fill="currentColor" d="M9 6.5v11l9-5.5z"/></svg>';

export class NetsplitLab extends HTMLElement {
  static observedAttributes = ['theme'];

  /** @type {HTMLIFrameElement | undefined} */ #frame;
  /** @type {MessagePort | undefined} */ #port;
  /** @type {Map<number, [(value: any) => void, (error: Error) => void]>} */ #open = new Map();
  /** @type {(() => void)[]} */ #waiting = [];
  /** @type {IntersectionObserver | undefined} */ #eye;
  /** @type {(() => void) | undefined} */ #stopFollowingTheme;
  #asked = 0;

  constructor() {
    super();
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    this.attachShadow({ mode: 'open' }).adoptedStyleSheets = [sheet];
  }

  connectedCallback() {
    addEventListener('message', this.#hear);
    this.#stopFollowingTheme = onHostThemeChange(() => this.#applyTheme());
    const start = this.getAttribute('start') ?? 'click';
    if (this.hasAttribute('height')) this.#size(0);
    if (start === 'now') this.load(false);
    else this.#poster();
    if (start === 'visible') {
      this.#eye = new IntersectionObserver((seen) => {
        if (seen.some((entry) => entry.isIntersecting)) this.load(false);
      }, { rootMargin: '200px' });
      this.#eye.observe(this);
    }
  }

  disconnectedCallback() {
    removeEventListener('message', this.#hear);
    this.#stopFollowingTheme?.();
    this.#eye?.disconnect();
    this.#port?.close();
    this.#port = this.#frame = undefined;
    this.#open.forEach(([, refuse]) => refuse(new Error('the element was removed from the page')));
    this.#open.clear();
    this.shadowRoot?.replaceChildren();
  }

  attributeChangedCallback() {
    this.#applyTheme();
  }

  get #theme() {
    return this.getAttribute('theme') ?? hostTheme(this);
  }

  /** Gives the poster or the frame the current theme. first.js receives the message. */
  #applyTheme() {
    const poster = this.shadowRoot?.querySelector('button');
    if (poster) poster.className = ['dark', 'auto'].includes(this.#theme) ? this.#theme : 'light';
    this.#frame?.contentWindow?.postMessage({ ns: NAMESPACE, type: 'theme', theme: this.#theme }, '*');
  }

  /** The address that the frame opens. */
  get address() {
    const address = new URL(this.getAttribute('page') ?? new URL('./', import.meta.url), document.baseURI);
    const ask = address.searchParams;
    ask.set('embed', '1');
    ask.set('theme', this.#theme);
    if (address.origin === origin) ask.set(STORAGE_PARAMETER, 'host');
    for (const name of WISHES) {
      const value = this.getAttribute(name);
      if (value !== null) ask.set(name, value);
    }
    const [scenario, src, link] = ['scenario', 'src', 'link'].map((name) => this.getAttribute(name));
    if (scenario) ask.set('scenario', scenario);
    if (src) ask.set('src', new URL(src, document.baseURI).href);
    // A link is an address of its own: what opens the run stands behind its hash.
    if (link) address.hash = link.slice(link.indexOf('#') + 1);
    return address.href;
  }

  /** Puts the page in the poster's place. It plays at once where `plays` says so. */
  load(plays = true) {
    if (this.#frame || !this.shadowRoot) return;
    this.#eye?.disconnect();
    const frame = document.createElement('iframe');
    frame.title = this.textContent?.trim() || 'netsplit: an interactive simulation of a distributed system';
    frame.src = this.address;
    // "Open in netsplit" needs the popups.
    frame.setAttribute('sandbox', 'allow-scripts allow-popups allow-popups-to-escape-sandbox');
    // A frame needs its origin to use the HTTP cache. If that were this page's origin, it could access this page.
    if (new URL(frame.src).origin !== origin) frame.sandbox.add('allow-same-origin');
    else keepProgressFor(frame);
    frame.allow = 'fullscreen; clipboard-write';
    this.#frame = frame;
    this.shadowRoot.replaceChildren(frame);
    if (plays) this.play().catch(() => {});
  }

  #poster() {
    const button = document.createElement('button');
    const words = this.textContent?.trim() || 'Distributed system simulation';
    button.setAttribute('aria-label', `Play: ${words}`);
    const [ring, title] = [document.createElement('i'), document.createElement('span')];
    ring.innerHTML = PLAY;
    title.textContent = words;
    const poster = this.getAttribute('poster');
    if (poster) {
      const picture = document.createElement('img');
      picture.alt = '';
      picture.loading = 'lazy';
      picture.src = new URL(poster, document.baseURI).href;
      button.append(picture);
    }
    button.append(ring, title);
    button.addEventListener('click', () => {
      this.load();
      this.#frame?.focus();
    });
    this.shadowRoot?.replaceChildren(button);
    this.#applyTheme();
  }

  /** As high as this, unless the attribute says how high. */
  #size(/** @type {number} */ height) {
    this.style.cssText += `;aspect-ratio:auto;min-height:0;max-height:none;height:${parseFloat(this.getAttribute('height') ?? '') || height}px`;
  }

  #hear = (/** @type {MessageEvent} */ event) => {
    const { data, source, ports } = event;
    if (!this.#frame || source !== this.#frame.contentWindow || data?.ns !== NAMESPACE || data.type !== 'ready') return;
    // A frame that has reloaded will never answer the commands that went to its old port.
    if (this.#port) {
      this.#open.forEach(([, refuse]) => refuse(new Error('netsplit reloaded before it could reply. Repeat the command')));
      this.#open.clear();
    }
    this.#port = ports[0];
    this.#port.onmessage = ({ data }) => this.#told(data);
    // The theme may have changed since the frame's address was built.
    this.#applyTheme();
    this.#waiting.splice(0).forEach((send) => send());
    this.#tell('ready', data);
  };

  #told(/** @type {any} */ data) {
    if (data?.ns !== NAMESPACE || typeof data.type !== 'string') return;
    if (data.type === 'reply') {
      const [keep, refuse] = this.#open.get(data.id) ?? [];
      this.#open.delete(data.id);
      if (data.ok) keep?.(data.value);
      else refuse?.(new Error(String(data.error)));
      return;
    }
    if (data.type === 'size' && data.height > 0) this.#size(Math.min(data.height, 2000));
    this.#tell(data.type, data);
  }

  #tell(/** @type {string} */ type, /** @type {any} */ { ns, type: _, ...detail }) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }

  /** Asks the page something; it is loaded for that where it was not yet. */
  #ask(/** @type {string} */ type, fields = {}) {
    this.load(false);
    return new Promise((keep, refuse) => {
      const id = ++this.#asked;
      this.#open.set(id, [keep, refuse]);
      const send = () => this.#port?.postMessage({ ns: NAMESPACE, type, id, ...fields });
      if (this.#port) send();
      else this.#waiting.push(send);
    });
  }

  // The `id` of a message is that of its answer.
  open(/** @type {{ id?: string }} */ { id, ...what }) { return this.#ask('open', id ? { scenario: id } : what); }
  play() { return this.#ask('play'); }
  pause() { return this.#ask('pause'); }
  seek(/** @type {number} */ at) { return this.#ask('seek', { at }); }
  speed(/** @type {number | 'auto'} */ factor) { return this.#ask('speed', { factor }); }
  inject(/** @type {object} */ fault) { return this.#ask('inject', { fault }); }
  act(/** @type {object} */ action) { return this.#ask('act', { action }); }
  scenario() { return this.#ask('get', { what: 'scenario' }); }
  link() { return this.#ask('get', { what: 'link' }); }
  report() { return this.#ask('get', { what: 'report' }); }
}

if (!customElements.get('netsplit-lab')) customElements.define('netsplit-lab', NetsplitLab);
