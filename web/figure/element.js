// `<netsplit-figure>`: one live figure. It opens when it nears the screen, and plays while it is visible.

/* global SITE */
import { EngineError } from './connection.js';
import { element } from './dom.js';
import { hostTheme, onHostThemeChange } from './host-theme.js';
import { builtInId, builtInTable, importScorecards } from './scorecards.js';
import { figureSource } from './source.js';
import { View } from './view.js';

/** @import { Engine } from './engine.js' */
/** @import { Frame, FrameRequest, Host, Input, Opened } from './protocol.d.ts' */
/** @import { Table } from '../scorecard/table.d.ts' */
/** @typedef {ReturnType<Host['connect']>} Connection */

/** A figure opens this far from the screen. */
const NEAR = '600px';
/** Below this width, a figure has the layout for phones. figure.css has the same number. */
const NARROW = 560;
/** The most time that one frame plays, so that a figure does not jump ahead after a delay (s). */
const MAX_FRAME_SECONDS = 0.1;
/** The size of a picture that is printed although the page does not display it. */
const HIDDEN_SIZE = { width: 718, height: 220 };
/** The delays after the reader's input at which a screen reader is told about its effect (ms). */
const ANNOUNCEMENT_DELAYS = [2500, 9000];

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const sheet = new CSSStyleSheet();
sheet.replaceSync(SITE.styles);

/** Every figure in the page. @type {Set<NetsplitFigure>} */
export const figures = new Set();
/** The figures that are on screen and playing. @type {Set<NetsplitFigure>} */
const playing = new Set();
let nextId = 1;
let animationFrame = 0;

function animate(/** @type {number} */ time) {
  animationFrame = playing.size > 0 ? requestAnimationFrame(animate) : 0;
  playing.forEach((figure) => figure.playUntil(time));
}

export class NetsplitFigure extends HTMLElement {
  static observedAttributes = ['source', 'src', 'story', 'theme', 'lang'];
  /** index.js or app.js sets this. @type {Host} */
  static host;

  #frame = element('figure', { part: 'frame' });
  /** @type {string | undefined} */ #ownSource;
  /** The text, or null if it is still downloading. @type {string | null} */ #loadedSource = null;
  /** @type {Promise<string> | undefined} */ #loading;
  /** The run in the engine. @type {{ id: number, connection: Connection } | undefined} */ #run;
  /** @type {View | undefined} */ #view;
  /** @type {Input[]} */ #inputs = [];
  /** @type {(() => void)[]} */ #cleanups = [];
  /** @type {ReturnType<typeof setTimeout>[]} */ #announcements = [];
  /** Stops measuring a scorecard. @type {(() => void) | undefined} */ #stopMeasuring;
  /** Changes whenever the figure closes. */
  #opening = {};
  #resizes = new ResizeObserver(() => this.#resize());
  #size = { width: 0, height: 0 };
  #isNear = false;
  #isVisible = false;
  #isPaused = reducedMotion.matches;
  /** Whether the figure shows a picture or a notice, and not only its empty frame. */
  #hasContent = false;
  /** Whether that content is worth printing: a notice, a still picture, or what the reader has chosen to see. */
  #isPrintable = false;
  #isAsking = false;
  #needsFrame = false;
  #lastTime = 0;

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(this.#frame);
    // A script may have set the property before the element was defined.
    if (Object.hasOwn(this, 'source')) {
      this.#ownSource = this.source;
      Reflect.deleteProperty(this, 'source');
    }
    // A slide show must not turn the page on a key that operates a control.
    root.addEventListener('keydown', (event) => {
      const { key, target } = /** @type {KeyboardEvent} */ (event);
      const isField = target instanceof HTMLInputElement || target instanceof HTMLSelectElement;
      if (key === ' ' || key === 'Enter' || (isField && /^(Arrow|Page|Home|End)/.test(key))) event.stopPropagation();
    });
  }

  /** The figure's text, in place of the element's content and attributes. */
  get source() { return this.#ownSource; }

  set source(text) {
    if (text === this.#ownSource) return;
    this.#ownSource = text;
    this.#reload();
  }

  /** The language of the surrounding text, if netsplit has it, and otherwise English. */
  get language() {
    /** @type {Element | undefined} */ let node = this;
    while (node && !node.closest('[lang]')) node = /** @type {ShadowRoot} */ (node.getRootNode()).host;
    const code = node?.closest('[lang]')?.getAttribute('lang')?.toLowerCase().split(/[-_]/)[0] ?? '';
    return Object.hasOwn(SITE.texts, code) ? code : 'en';
  }

  /** The URL that opens the run as the reader sees it, or an empty string before the first picture. */
  get link() { return this.#view?.link ?? ''; }

  get #texts() { return SITE.texts[this.language]; }

  connectedCallback() {
    figures.add(this);
    const observe = (/** @type {string} */ rootMargin, /** @type {(isIntersecting: boolean) => void} */ update) => {
      const observer = new IntersectionObserver((entries) => update(entries.at(-1)?.isIntersecting ?? false), { rootMargin });
      observer.observe(this);
      return () => observer.disconnect();
    };
    const followMotion = () => this.#setPaused(reducedMotion.matches);
    reducedMotion.addEventListener('change', followMotion);
    this.#cleanups = [
      observe(NEAR, (isNear) => {
        if (!isNear || this.#isNear) return;
        this.#isNear = true;
        this.#open();
      }),
      observe('0px', (isVisible) => {
        this.#isVisible = isVisible;
        this.#schedule();
      }),
      onHostThemeChange(() => this.showTheme()),
      () => reducedMotion.removeEventListener('change', followMotion),
    ];
    this.showTheme();
    this.#reload();
    this.dispatchEvent(new Event('netsplit-figure-added', { bubbles: true, composed: true }));
  }

  disconnectedCallback() {
    figures.delete(this);
    this.#cleanups.splice(0).forEach((cleanUp) => cleanUp());
    this.#isNear = this.#isVisible = false;
    this.#close();
  }

  attributeChangedCallback(/** @type {string} */ name) {
    if (!figures.has(this)) return;
    if (name === 'theme') this.showTheme();
    else this.#reload();
  }

  /** Opens the figure again if the language of the surrounding text has changed. */
  followLanguage() {
    if (this.#frame.lang !== this.language) this.#reload();
  }

  showTheme(theme = this.getAttribute('theme')) {
    this.#frame.dataset.theme = theme === 'light' || theme === 'dark' ? theme : hostTheme(this);
  }

  /** Draws the figure's still picture at once, unless the reader has used it. This blocks the page, so it is only for printing. */
  drawNow(/** @type {Engine} */ engine) {
    if (this.#isPrintable || this.#loadedSource === null) return;
    engine.openNow(this.#loadedSource, (opened, ask) => {
      const view = this.#show(opened);
      if (!view) return;
      const { clientWidth: width, clientHeight: height } = view.picture;
      const size = width > 0 ? { width, height } : HIDDEN_SIZE;
      view.show(ask({ type: 'frame', id: 0, seconds: 0, skips: true, poses: true, ...size }), { ...size, fades: false, hasInput: false });
      this.#hasContent = this.#isPrintable = true;
      // The view that a run in the worker is about to update is no longer the one in the page.
      if (this.#run) this.#open();
    });
  }

  /** Plays up to this time of the page's animation, unless the engine is still busy with the previous frame. */
  playUntil(/** @type {number} */ time) {
    // The slides of a presentation are all on screen, and all but one are transparent.
    if (this.#isAsking || this.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) === false) return;
    const seconds = Math.min((time - this.#lastTime) / 1000, MAX_FRAME_SECONDS);
    this.#lastTime = time;
    this.#requestFrame(seconds);
  }

  #reload() {
    if (!figures.has(this)) return;
    this.#close();
    this.#hasContent = this.#isPrintable = false;
    this.#frame.lang = this.language;
    this.#frame.className = '';
    this.#frame.replaceChildren(element('slot', { name: 'still' }, element('p', { class: 'loading' }, this.#texts.loading)));
    this.#loadedSource = null;
    const loading = figureSource(this);
    this.#loading = loading;
    loading.then((text) => {
      if (this.#loading !== loading) return;
      this.#loadedSource = text;
      // A built-in scorecard needs no engine, and printing could not wait for its table.
      if (this.#isNear || !builtInId(text)) return;
      this.#isNear = true;
      this.#open();
    }, () => {});
    if (this.#isNear) this.#open();
  }

  async #open() {
    this.#close();
    try {
      const opening = this.#opening;
      const source = await this.#loading ?? '';
      const prebuilt = await builtInTable(builtInId(source), this.language);
      if (this.#opening !== opening) return;
      if (prebuilt) return await this.#showScorecard(prebuilt, source);
      const run = { id: nextId++, connection: NetsplitFigure.host.connect(this.language) };
      this.#run = run;
      const opened = await this.#ask(run, { type: 'open', source });
      if (!opened) return;
      if ('table' in opened) return await this.#showScorecard(opened, source);
      this.#isPrintable = false;
      this.#view = this.#show(opened);
      if (!this.#view) return;
      this.#resizes.observe(this.#view.picture);
      this.#size = { width: this.#view.picture.clientWidth, height: this.#view.picture.clientHeight };
      this.#requestFrame(0, this.#isPaused);
      this.#schedule();
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @param {{ table: Table, builtIn?: string | null }} opened @param {string} source */
  async #showScorecard(opened, source) {
    const [opening, { language }] = [this.#opening, this];
    const [{ measure }, prebuilt] = await Promise.all([importScorecards(), builtInTable(opened.builtIn, language)]);
    if (this.#opening !== opening) return;
    const view = document.createElement('netsplit-scorecard');
    view.toggleAttribute('embedded', !NetsplitFigure.host.isApp);
    const { table } = prebuilt ?? opened;
    this.#stopMeasuring = measure(view, { table, source, language, host: NetsplitFigure.host, fail: (error) => this.#fail(error) });
    this.#hasContent = this.#isPrintable = true;
    this.#frame.className = 'table';
    this.#frame.setAttribute('aria-label', table.title);
    this.#frame.replaceChildren(view);
  }

  #close() {
    this.#opening = {};
    this.#stopMeasuring?.();
    this.#run?.connection.ask({ type: 'close', id: this.#run.id }).catch(() => {});
    this.#run = this.#view = undefined;
    this.#inputs = [];
    this.#isAsking = this.#needsFrame = false;
    this.#resizes.disconnect();
    this.#schedule();
  }

  /**
   * Returns the engine's reply, or nothing if the figure has since been closed or has failed.
   * @param {{ id: number, connection: Connection }} run
   * @param {FrameRequest | { type: 'open', source: string }} request
   */
  async #ask(run, request) {
    if (this.#run !== run) return undefined;
    try {
      const reply = await run.connection.ask({ ...request, id: run.id });
      // A figure that was closed while its parts were loading has opened since.
      if (this.#run !== run) run.connection.ask({ type: 'close', id: run.id }).catch(() => {});
      return this.#run === run ? reply : undefined;
    } catch (error) {
      if (this.#run !== run) return undefined;
      if (error instanceof EngineError && error.reason === 'restarted') this.#open();
      else this.#fail(error);
      return undefined;
    }
  }

  /** Fills the frame with the figure's view, which it returns, or else with its mistakes. */
  #show(/** @type {Opened} */ opened) {
    const texts = this.#texts;
    if ('table' in opened) return undefined;
    if ('mistakes' in opened) {
      return this.#notice(texts.mistake, opened.mistakes.map(({ line, text }) => element('p', {}, `${texts.line} ${line}: ${text}`)));
    }
    const isNarrow = this.clientWidth > 0 && this.clientWidth < NARROW;
    const view = new View(opened, { texts, isNarrow, isApp: NetsplitFigure.host.isApp, take: (input) => this.#take(input), togglePlay: () => this.#setPaused(!this.#isPaused) });
    view.showPlaying(!this.#isPaused);
    this.#frame.className = '';
    this.#frame.setAttribute('aria-label', opened.title);
    this.#frame.replaceChildren(...view.nodes);
    return view;
  }

  #fail(/** @type {unknown} */ error) {
    this.#close();
    const texts = this.#texts;
    const reason = error instanceof EngineError ? error.reason : 'unavailable';
    const retry = element('button', { type: 'button', class: 'quiet' }, texts.retry);
    retry.addEventListener('click', () => this.#reload());
    const detail = reason === 'unavailable' ? /** @type {Error} */ (error).message : texts[reason];
    this.#notice(texts[reason === 'unavailable' ? reason : 'stopped'], [element('p', {}, detail), retry]);
  }

  #notice(/** @type {string} */ heading, /** @type {Node[]} */ contents) {
    this.#hasContent = this.#isPrintable = true;
    this.#frame.className = 'notice';
    this.#frame.setAttribute('aria-label', heading);
    this.#frame.replaceChildren(element('b', {}, heading), ...contents);
    return undefined;
  }

  #take(/** @type {Input} */ input) {
    // A dragged slider reports values faster than the engine can run them.
    const last = this.#inputs.at(-1);
    if (input.type === 'choose' && last?.type === 'choose' && last.control === input.control) this.#inputs.pop();
    this.#inputs.push(input);
    this.#isPrintable = true;
    this.#view?.withdrawAnnouncement();
    if (!reducedMotion.matches) this.#setPaused(false);
    this.#announcements.forEach(clearTimeout);
    this.#announcements = ANNOUNCEMENT_DELAYS.map((delay) => setTimeout(() => this.#view?.announce(), delay));
    this.#requestFrame(0);
  }

  #setPaused(/** @type {boolean} */ isPaused) {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    this.#isPrintable ||= isPaused;
    this.#view?.showPlaying(!isPaused);
    this.#schedule();
    // This brings the link up to date.
    if (isPaused) this.#requestFrame(0);
  }

  #resize() {
    const { clientWidth: width = 0, clientHeight: height = 0 } = this.#view?.picture ?? {};
    if (width === 0 || (width === this.#size.width && height === this.#size.height)) return;
    this.#size = { width, height };
    this.#requestFrame(0);
  }

  #schedule() {
    if (this.#view && this.#isVisible && !this.#isPaused) playing.add(this);
    else playing.delete(this);
    if (playing.size > 0 && !animationFrame) animationFrame = requestAnimationFrame(animate);
  }

  async #requestFrame(/** @type {number} */ seconds, skips = false) {
    const [run, view] = [this.#run, this.#view];
    this.#needsFrame = this.#isAsking;
    if (!run || !view || this.#isAsking) return;
    const input = this.#inputs.shift();
    const size = this.#size.width > 0 ? this.#size : HIDDEN_SIZE;
    this.#isAsking = true;
    // A figure that does not move shows the effect of an input at once.
    /** @type {Frame | undefined} */
    const frame = await this.#ask(run, { ...input ?? { type: 'frame' }, ...size, seconds, skips: skips || (!!input && this.#isPaused) });
    if (!frame) return;
    this.#isAsking = false;
    view.show(frame, { ...size, fades: this.#hasContent && !reducedMotion.matches, hasInput: this.#inputs.length > 0 });
    this.#hasContent = true;
    if (this.#needsFrame || this.#inputs.length > 0) this.#requestFrame(0);
  }
}
