// Marks the line on which a node crashed, and shows the error below it. The marks move with later edits.

import { RangeSet, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, WidgetType, gutterLineClass } from '@codemirror/view';

/** @typedef {{ line: number, text: string }} SourceLine A line of the running code, which may have been edited since. */
/** @typedef {{ at: SourceLine, title: string, context: string, cause: string | null }} Crash */
/** @typedef {import('@codemirror/state').Text} Text */

/** @type {import('@codemirror/state').StateEffectType<Crash | null>} */
export const setCrash = StateEffect.define();

/**
 * Finds the nearest line that still has the same text, or else the line with the same number.
 * @param {Text} doc
 * @param {SourceLine} source
 */
export function findLine(doc, { line, text }) {
  const start = Math.min(Math.max(line, 1), doc.lines);
  for (let distance = 0; distance < doc.lines; distance += 1) {
    const match = [start + distance, start - distance]
      .find((number) => number >= 1 && number <= doc.lines && doc.line(number).text === text);
    if (match) return doc.line(match);
  }
  return doc.line(start);
}

class CrashCard extends WidgetType {
  /** @param {Crash} crash */
  constructor(crash) {
    super();
    this.crash = crash;
  }

  toDOM() {
    const { title, context, cause } = this.crash;
    const card = document.createElement('div');
    for (const [tag, textContent] of Object.entries({ strong: title, span: context, code: cause })) {
      if (textContent) card.append(Object.assign(document.createElement(tag), { textContent }));
    }
    // CodeMirror does not measure margins, so a wrapper provides the spacing.
    const wrapper = Object.assign(document.createElement('div'), { className: 'cm-crash' });
    wrapper.append(card);
    return wrapper;
  }
}

const gutterMark = new (class extends GutterMarker {
  elementClass = 'cm-crash-number';
})();

/** @type {StateField<{ card: CrashCard, position: number } | null>} */
const crashField = StateField.define({
  create: () => /** @type {{ card: CrashCard, position: number } | null} */ (null),
  update(current, { effects, changes, newDoc, docChanged }) {
    const crash = effects.find((effect) => effect.is(setCrash))?.value;
    if (crash !== undefined) return crash && { card: new CrashCard(crash), position: findLine(newDoc, crash.at).from };
    return current && docChanged ? { ...current, position: changes.mapPos(current.position, 1) } : current;
  },
});

export const crashMarks = [
  crashField,
  EditorView.decorations.compute([crashField], (state) => {
    const crash = state.field(crashField);
    if (!crash) return Decoration.none;
    const { from, to, text } = state.doc.lineAt(crash.position);
    const codeStart = to - text.trimStart().length;
    return Decoration.set([
      Decoration.line({ class: 'cm-crash-line' }).range(from),
      ...(codeStart < to ? [Decoration.mark({ class: 'cm-crash-code' }).range(codeStart, to)] : []),
      Decoration.widget({ widget: crash.card, block: true, side: 1 }).range(to),
    ], true);
  }),
  gutterLineClass.compute([crashField], (state) => {
    const crash = state.field(crashField);
    return crash ? RangeSet.of(gutterMark.range(state.doc.lineAt(crash.position).from)) : RangeSet.empty;
  }),
];
