// <code-editor>: CodeMirror as a form field, with a `value` and `input` events. web/src/build/code/editor.rs renders it.
// It has a shadow root, because there CodeMirror uses constructed style sheets, which the content security policy allows.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { searchKeymap } from '@codemirror/search';
import { EditorState, Transaction } from '@codemirror/state';
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { apiCompletions } from './completion.js';
import { crashMarks, findLine, setCrash } from './crash.js';
import { theme } from './theme.js';
import { wrapping } from './wrapping.js';

/** The completions for the `node` API. @type {import('@codemirror/state').Extension} */
let completions = [];

const KEYS = [
  ...closeBracketsKeymap,
  // The page handles Ctrl+Enter, which runs the code.
  ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
  ...historyKeymap,
  // The browser's own search cannot find lines that are scrolled out of view, because they are not in the DOM.
  ...searchKeymap,
  { key: 'Tab', run: acceptCompletion },
  // After Escape, CodeMirror lets Tab move the focus.
  indentWithTab,
];

/** Replaces the selection with typed text. Chrome would do that with an inline style, which the policy reports as an error. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    const { state } = view;
    const { from, to, empty } = state.selection.main;
    if (inputType !== 'insertText' || !data || empty || state.readOnly) return false;
    const insert = () => state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
    return true;
  },
});

/**
 * The attributes:
 * - `data-file` identifies the document. Each one has its own undo history.
 * - `data-text` is read only when the file or `data-revision` changes, because it can lag behind the typing.
 * - `data-crash` is a `Crash` to show, and `data-reveal` is a `SourceLine` to move the cursor to, both as JSON.
 * - `data-label` and `data-help` are for screen readers, and `readonly` prevents edits.
 * - `data-phrases` translates CodeMirror's own labels, as a JSON object.
 */
class CodeEditor extends HTMLElement {
  static observedAttributes = ['data-file', 'data-revision', 'data-crash', 'data-reveal'];

  #view;
  /** The states of the documents that are not on screen. @type {Map<string | undefined, EditorState>} */
  #hiddenFiles = new Map();
  /** The attributes that the editor already reflects. @type {Record<string, string | undefined>} */
  #applied = {};

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    // Native input events can arrive before CodeMirror has read the change.
    root.addEventListener('input', (event) => event.stopPropagation());
    this.#view = new EditorView({ root, parent: root });
  }

  get value() {
    return this.#view.state.doc.toString();
  }

  focus() {
    this.#view.focus();
  }

  attributeChangedCallback() {
    // Wait until the render has set all attributes.
    queueMicrotask(() => this.#applyAttributes());
  }

  disconnectedCallback() {
    // An element that is only being moved is connected again by then.
    queueMicrotask(() => this.isConnected || this.#view.destroy());
  }

  #applyAttributes() {
    const view = this.#view;
    const before = this.#applied;
    const { file, revision, text = '', crash, reveal } = this.dataset;
    this.#applied = { file, revision, crash, reveal };
    if (file !== before.file) {
      this.#hiddenFiles.set(before.file, view.state);
      view.setState(this.#hiddenFiles.get(file) ?? this.#createState(text));
      view.dispatch({ scrollIntoView: true });
    }
    const isReplaced = file !== before.file || revision !== before.revision;
    if (isReplaced && text !== this.value) {
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert: text },
        annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
      });
    }
    if (isReplaced || crash !== before.crash) {
      const details = crash ? JSON.parse(crash) : null;
      view.dispatch({ effects: setCrash.of(details) });
      // Other nodes often crash on the same line, while the user is already working elsewhere.
      const isNewLine = details && (isReplaced || details.at.line !== JSON.parse(before.crash ?? '{}').at?.line);
      if (isNewLine) this.#scrollTo(findLine(view.state.doc, details.at).from);
    }
    if (reveal && reveal !== before.reveal) {
      const { to } = findLine(view.state.doc, JSON.parse(reveal));
      view.dispatch({ selection: { anchor: to } });
      this.#scrollTo(to);
      view.focus();
    }
  }

  /** @param {number} position */
  #scrollTo(position) {
    this.#view.dispatch({ effects: EditorView.scrollIntoView(position, { y: 'center' }) });
  }

  /** @param {string} doc */
  #createState(doc) {
    const { label = '', help = '', phrases = '{}' } = this.dataset;
    const reportEdits = EditorView.updateListener.of(({ transactions }) => {
      const isEdit = transactions.some((change) => change.docChanged && !change.annotation(Transaction.remote));
      if (isEdit) this.dispatchEvent(new InputEvent('input', { bubbles: true }));
    });
    const extensions = [
      lineNumbers(), highlightActiveLine(), highlightSpecialChars(), wrapping, theme, crashMarks,
      javascript(), indentOnInput(), bracketMatching(), closeBrackets(), autocompletion({ icons: false }), completions,
      history(), keymap.of(KEYS), typeOverSelection, reportEdits,
      EditorState.readOnly.of(this.hasAttribute('readonly')),
      EditorState.phrases.of(JSON.parse(phrases)),
      EditorView.contentAttributes.of({ 'aria-label': label, 'aria-description': help, tabindex: '0' }),
    ];
    return EditorState.create({ doc, extensions });
  }
}

/** @param {string} declarations the text of node.d.ts */
export function defineEditor(declarations) {
  completions = javascriptLanguage.data.of({ autocomplete: apiCompletions(declarations) });
  if (!customElements.get('code-editor')) customElements.define('code-editor', CodeEditor);
}
