// Wraps long lines with a hanging indent, so that the code's structure stays visible in a narrow editor.

import { Decoration, EditorView, MatchDecorator, ViewPlugin } from '@codemirror/view';

/** The extra indent of a continuation, in characters. */
const HANGING_INDENT = 2;

const indents = new MatchDecorator({
  // Lines with tabs are left alone, because padding would move their tab stops.
  regexp: /^( {0,16})[^\t]+$/g,
  decorate(add, from, _to, [, spaces]) {
    add(from, from, Decoration.line({ attributes: { style: `--indent: ${spaces.length + HANGING_INDENT}ch` } }));
  },
});

export const wrapping = [
  EditorView.lineWrapping,
  ViewPlugin.define((view) => ({
    decorations: indents.createDeco(view),
    /** @param {import('@codemirror/view').ViewUpdate} update */
    update({ docChanged, viewportChanged }) {
      if (docChanged || viewportChanged) this.decorations = indents.createDeco(view);
    },
  }), { decorations: (plugin) => plugin.decorations }),
];
