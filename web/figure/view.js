// The contents of a figure that has opened: its picture, its caption and its bar.

import { widget } from './controls.js';
import { element, setText, svgElement } from './dom.js';

/** @import { Frame, Input, Outline, Picture, State } from './protocol.d.ts' */
/** @typedef {{ texts: Record<string, string>, isNarrow: boolean, isApp: boolean, take: (input: Input) => void, togglePlay: () => void }} Context */

/** The app, which is next to this script. */
const APP_URL = new URL('./', import.meta.url).href;
const FADE_MS = 400;
const REFUSAL_MS = 5000;

export class View {
  #context;
  #outline;
  #svg = svgElement('svg');
  #shapes = svgElement('g');
  #messages = svgElement('g');
  #messagesMarkup = '';
  #servers = element('div');
  #refusal = element('p', { class: 'refusal', role: 'alert' });
  #captionText = element('span');
  #captionRule = element('span');
  #caption = element('p', { class: 'caption' }, this.#captionText, ' ', this.#captionRule);
  #fittedCaption = '';
  #play = element('button', { type: 'button', class: 'play' });
  #open = element('a', { part: 'open' });
  #announcement = element('div', { class: 'unseen', 'aria-live': 'polite' });
  #startOver;
  #buttons;
  #widgets;
  #numbers;
  /** @type {State | undefined} */ #state;
  /** The element whose size the picture has to have. */
  picture = element('div', { class: 'picture' }, this.#svg, this.#servers, this.#refusal);
  /** @type {HTMLElement[]} */ nodes;

  constructor(/** @type {Outline} */ outline, /** @type {Context} */ context) {
    const { texts, take, isNarrow } = context;
    this.#context = context;
    this.#outline = outline;
    this.#svg.setAttribute('role', 'img');
    this.#svg.append(this.#shapes, this.#messages);
    this.#play.addEventListener('click', context.togglePlay);
    this.#open.append(context.isApp ? texts.open : `${texts.open} ↗`);
    if (!context.isApp) Object.assign(this.#open, { target: '_blank', rel: 'noopener', ariaLabel: texts['open-label'] });

    this.#buttons = outline.buttons.map((label, button) => {
      const node = element('button', { type: 'button', class: 'action' }, element('span', { 'data-after': texts.after }, label), element('span', {}, texts['start-over']));
      node.addEventListener('click', ({ detail }) => {
        if (!node.classList.contains('again')) take({ type: 'press', button });
        // The second half of a double click must not undo the first.
        else if (detail < 2) take({ type: 'start-over' });
      });
      return node;
    });
    this.#startOver = element('button', { type: 'button', class: 'quiet', hidden: '' }, texts['start-over']);
    this.#startOver.addEventListener('click', () => {
      take({ type: 'start-over' });
      this.#play.focus();
    });
    this.#widgets = outline.controls.map((it, control) =>
      widget(it, { group: `control-${control}`, isNarrow, choose: (option) => take({ type: 'choose', control, option }) }));
    this.#numbers = outline.numbers.map(() => element('span', { class: 'number' }, element('span'), ' ', element('b')));

    const items = [...this.#buttons, ...this.#widgets.map(({ node }) => node)];
    const end = element('div', { class: 'end' }, ...this.#numbers, element('div', { class: 'tools' }, this.#startOver, this.#play, this.#open));
    const bar = element('div', { class: items.length + this.#numbers.length > 0 ? 'bar' : 'bar bare' }, ...items, end);
    this.nodes = [this.picture, ...(outline.hasCaption ? [this.#caption] : []), bar, this.#announcement];
    // The numbers take up room, which the first picture has to know.
    this.#showNumbers(outline.numbers.map((label) => ({ label, text: '0', isBad: false })));
  }

  /**
   * @param {Frame} frame
   * @param {{ width: number, height: number, fades: boolean, hasInput: boolean }} request `hasInput` says that the reader
   *   has done more than the frame shows
   */
  show(frame, { width, height, fades, hasInput }) {
    if (frame.hasJumped && fades) this.#fadeOut();
    if (frame.picture) this.#showPicture(frame.picture, width, height);
    if (frame.messages !== this.#messagesMarkup) this.#messages.innerHTML = this.#messagesMarkup = frame.messages;
    if (frame.link) {
      const language = this.picture.closest('[lang]')?.getAttribute('lang') ?? 'en';
      this.#open.href = (this.#context.isApp ? '' : `${APP_URL}?lang=${language}`) + frame.link;
    }
    if (frame.state) this.#showState(frame.state, hasInput);
    if (frame.refusal) {
      this.#refusal.textContent = frame.refusal;
      setTimeout(() => this.#refusal.replaceChildren(), REFUSAL_MS);
    }
  }

  get link() { return this.#open.href; }

  showPlaying(/** @type {boolean} */ isPlaying) {
    const { play, pause } = this.#context.texts;
    this.#play.classList.toggle('paused', !isPlaying);
    this.#play.setAttribute('aria-label', isPlaying ? pause : play);
    this.#play.textContent = isPlaying ? '' : play;
  }

  /** Tells a screen reader how things stand. */
  announce() {
    const numbers = this.#state?.numbers.map(({ label, text }) => `${label}: ${text}`) ?? [];
    setText(this.#announcement, [this.#state?.caption?.text ?? this.#svg.getAttribute('aria-label'), ...numbers].join(' '));
  }

  withdrawAnnouncement() { setText(this.#announcement, ''); }

  /** Leaves a copy of the picture on top, which fades. */
  #fadeOut() {
    const copy = /** @type {SVGElement} */ (this.#svg.cloneNode(true));
    copy.setAttribute('aria-hidden', 'true');
    copy.classList.add('fading');
    this.picture.querySelector('.fading')?.remove();
    this.#svg.after(copy);
    copy.animate({ opacity: [1, 0] }, FADE_MS).addEventListener('finish', () => copy.remove());
  }

  #showPicture(/** @type {Picture} */ { svg, description, servers }, /** @type {number} */ width, /** @type {number} */ height) {
    this.#svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
    this.#svg.setAttribute('aria-label', description || this.#outline.title);
    this.#shapes.innerHTML = svg;
    // The buttons are reused, so that the focus stays on one.
    while (this.#servers.children.length > servers.length) this.#servers.lastChild?.remove();
    servers.forEach(({ node, name, isUp, area }, index) => {
      const button = /** @type {HTMLElement} */ (this.#servers.children[index] ?? this.#servers.appendChild(element('button', { type: 'button', class: 'server' })));
      const [left, top, areaWidth, areaHeight] = area.map((length) => `${length}px`);
      Object.assign(button.style, { left, top, width: areaWidth, height: areaHeight });
      button.title = this.#context.texts[isUp ? 'crash' : 'restart'];
      button.setAttribute('aria-label', `${button.title}: ${name}`);
      button.onclick = () => this.#context.take({ type: 'click', node });
    });
  }

  #showState(/** @type {State} */ state, /** @type {boolean} */ hasInput) {
    this.#state = state;
    if (state.caption) this.#showCaption(state.caption);
    this.#showNumbers(state.numbers);
    if (!hasInput) this.#widgets.forEach(({ show }, control) => show(state.options[control]));
    // The first button that has been used starts over. Any other is disabled.
    const first = state.used.indexOf(true);
    this.#buttons.forEach((button, index) => {
      button.classList.toggle('again', index === first);
      button.disabled = state.used[index] && index !== first;
    });
    this.#startOver.hidden = !state.isEdited || first >= 0;
  }

  #showNumbers(/** @type {State['numbers']} */ numbers) {
    this.#numbers.forEach((node, index) => {
      const { label = '', text = '', isBad = false } = numbers[index] ?? {};
      const [name, value] = /** @type {NodeListOf<HTMLElement>} */ (node.querySelectorAll('*'));
      setText(name, label);
      setText(value, text);
      value.classList.toggle('bad', isBad);
      // A number never gives room back, so that the bar does not twitch.
      value.style.minWidth = `${Math.max(parseFloat(value.style.minWidth) || 0, text.length)}ch`;
    });
  }

  /** Shows the caption, with its rule if that fits too. */
  #showCaption(/** @type {NonNullable<State['caption']>} */ { text, rule, isNews }) {
    const key = `${this.#svg.getAttribute('viewBox')} ${text} ${rule}`;
    if (key === this.#fittedCaption) return;
    this.#fittedCaption = key;
    const overflows = () => this.#caption.scrollHeight > this.#caption.clientHeight + 2;
    this.#captionText.textContent = text;
    this.#captionText.className = isNews ? 'news' : '';
    this.#captionRule.textContent = rule;
    this.#caption.classList.remove('long');
    if (overflows()) this.#captionRule.textContent = '';
    this.#caption.classList.toggle('long', overflows());
  }
}
