// The editor's styles. The colors are the page's tokens, so they follow its light and dark themes.

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

export const theme = [
  syntaxHighlighting(HighlightStyle.define([
    { tag: tags.keyword, color: 'var(--indigo)' },
    { tag: [tags.literal, tags.null], color: 'var(--code-literal)' },
    { tag: tags.comment, color: 'var(--ink-3)' },
  ])),
  EditorView.theme({
    '&': { height: '100%', color: 'var(--ink-2)' },
    '&.cm-focused': { outline: '1px solid var(--focus)', outlineOffset: '-1px' },
    '.cm-scroller': { font: 'inherit', overflow: 'auto', scrollbarWidth: 'thin' },
    '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)' },
    '.cm-line': { padding: '0 4px 0 calc(1px + var(--indent, 0px))', textIndent: 'calc(-1 * var(--indent, 0px))' },
    '.cm-activeLine': { background: 'none' },
    '&.cm-focused .cm-activeLine:not(.cm-crash-line)': { background: 'var(--surface)' },
    '.cm-gutters': { border: '0', background: 'none', color: 'var(--ink-3)', fontSize: '11px' },
    '.cm-lineNumbers .cm-gutterElement': { minWidth: '43px', padding: '0 13px 0 4px' },
    '&.cm-focused .cm-matchingBracket': { background: 'var(--pressed)', color: 'var(--ink)' },
    '.cm-tooltip': { border: '1px solid var(--line-2)', borderRadius: '6px', background: 'var(--surface)', boxShadow: 'var(--shadow-2)' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxWidth: 'min(380px, 80vw)', fontFamily: 'inherit' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--pressed)', color: 'var(--ink)' },
    '.cm-completionDetail': { margin: '0', fontStyle: 'normal', fontSize: '11px' },
    '.cm-tooltip.cm-completionInfo': { padding: '6px 10px', font: '12px/18px var(--font-ui)' },
    '.cm-panels': { borderColor: 'var(--line)', background: 'var(--surface)', color: 'inherit', font: '16px var(--font-ui)' },
    '.cm-button, .cm-textfield': { border: '1px solid var(--line-2)', borderRadius: '4px', background: 'none', color: 'var(--ink)' },
    '.cm-crash-line': { background: 'var(--bad-wash)', color: 'var(--ink)' },
    '.cm-crash-line span': { color: 'inherit' },
    '.cm-crash-number': { background: 'var(--bad-wash)', boxShadow: 'inset 2px 0 0 var(--bad)', color: 'var(--bad)', fontWeight: '600' },
    '.cm-crash-code': { textDecoration: 'underline wavy var(--bad) 1px', textUnderlineOffset: '3px' },
    '.cm-crash': { padding: '6px 16px 8px 1px' },
    '.cm-crash > div': {
      display: 'grid', padding: '9px 12px', border: '1px solid var(--bad)', borderRadius: '8px',
      background: 'var(--bad-wash)', font: '12px/20px var(--font-ui)',
    },
    '.cm-crash strong': { color: 'var(--bad)', fontSize: '13px', fontWeight: '600' },
    '.cm-crash code': { color: 'var(--ink)', fontFamily: 'var(--font-mono)' },
  }),
];
