// The input elements of a figure's controls.

import { element, setText } from './dom.js';

/** @import { Control } from './protocol.d.ts' */
/** @typedef {{ node: HTMLElement, show: (option: number) => void }} Widget */

/** A choice with more options than this, or more characters in them, is a drop-down list. */
const MAX_SEGMENTS = 4;
const MAX_SEGMENT_CHARS = { wide: 40, narrow: 26 };

/**
 * @param {Control} control
 * @param {{ group: string, isNarrow: boolean, choose: (option: number) => void }} context
 * @returns {Widget}
 */
export function widget(control, { group, isNarrow, choose }) {
  if (control.kind === 'slider') return slider(control, choose);
  if (control.kind === 'switch') return toggle(control, choose);
  const fits = control.options.length <= MAX_SEGMENTS && control.options.join('').length <= MAX_SEGMENT_CHARS[isNarrow ? 'narrow' : 'wide'];
  return fits ? segments(control, group, choose) : list(control, choose);
}

const name = (/** @type {Control} */ control) => element('span', { class: control.showsLabel ? 'name' : 'unseen' }, control.label);

/** @returns {Widget} */
function segments(/** @type {Control} */ control, /** @type {string} */ group, /** @type {(option: number) => void} */ choose) {
  const inputs = control.options.map((_, option) => {
    const input = element('input', { type: 'radio', name: group });
    input.addEventListener('change', () => choose(option));
    return input;
  });
  const labels = inputs.map((input, option) => element('label', {}, input, element('span', {}, control.options[option])));
  const node = element('div', { class: 'control', role: 'radiogroup', 'aria-label': control.label }, name(control), element('div', { class: 'segments' }, ...labels));
  return { node, show: (option) => { inputs[option].checked = true; } };
}

/** @returns {Widget} */
function list(/** @type {Control} */ control, /** @type {(option: number) => void} */ choose) {
  const select = element('select', {}, ...control.options.map((text) => element('option', {}, text)));
  select.addEventListener('change', () => choose(select.selectedIndex));
  return { node: element('label', { class: 'control' }, name(control), select), show: (option) => { select.selectedIndex = option; } };
}

/** @returns {Widget} */
function toggle(/** @type {Control} */ control, /** @type {(option: number) => void} */ choose) {
  const input = element('input', { type: 'checkbox', role: 'switch' });
  input.addEventListener('change', () => choose(Number(input.checked)));
  return { node: element('label', { class: 'control' }, input, name(control)), show: (option) => { input.checked = option > 0; } };
}

/** @returns {Widget} */
function slider(/** @type {Control} */ control, /** @type {(option: number) => void} */ choose) {
  const input = element('input', { type: 'range', min: '0', max: String(control.options.length - 1) });
  const value = element('b', { 'aria-hidden': 'true' });
  // The longest value sets the width, so that the slider does not move under the pointer.
  value.style.minWidth = `${Math.max(...control.options.map((text) => text.length))}ch`;
  const show = (/** @type {number} */ option) => {
    input.valueAsNumber = option;
    input.setAttribute('aria-valuetext', control.options[option]);
    setText(value, control.options[option]);
  };
  input.addEventListener('input', () => {
    show(input.valueAsNumber);
    choose(input.valueAsNumber);
  });
  return { node: element('label', { class: 'control' }, name(control), input, value), show };
}
