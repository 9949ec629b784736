// Completes the members of `node` and `node.disk`. The names, signatures and descriptions come from node.d.ts.

import { completionPath } from '@codemirror/lang-javascript';

/** @typedef {import('@codemirror/autocomplete').Completion} Completion */

/** Matches an interface member: its doc comment, its name, and the rest of its signature. */
const MEMBER = /\/\*\*([^]*?)\*\/\s*(?:readonly )?(\w+)(.*);/g;

/**
 * @param {string} declarations
 * @param {string} name the name of an interface
 * @returns {Completion[]}
 */
function members(declarations, name) {
  const body = declarations.split(`interface ${name} {`)[1].split('\n}')[0];
  return [...body.matchAll(MEMBER)]
    .map(([, comment, label, detail]) => ({ label, detail, info: comment.replace(/\n\s*\*|`/g, '').trim() }));
}

/**
 * @param {string} declarations the text of node.d.ts
 * @returns {import('@codemirror/autocomplete').CompletionSource}
 */
export function apiCompletions(declarations) {
  const globals = [...declarations.matchAll(/^declare \w+ (\w+)/gm)].map(([, label]) => ({ label }));
  const byPath = new Map([
    ['', globals],
    ['node', members(declarations, 'NodeApi')],
    ['node.disk', members(declarations, 'NodeDisk')],
  ]);
  return (context) => {
    const typed = completionPath(context);
    const options = typed && byPath.get(typed.path.join('.'));
    return options ? { from: context.pos - typed.name.length, options, validFor: /^\w*$/ } : null;
  };
}
