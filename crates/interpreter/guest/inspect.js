// Formats values in the style of Node.js, but on one line and without escaping strings.
'use strict';

const DEFAULT_DEPTH = 2;
const MAX_ITEMS = 100;
const { getPrototypeOf, keys, prototype: objectPrototype } = Object;

/**
 * @param {any} value
 * @param {number} depth How many more levels of objects to expand.
 * @param {object[]} ancestors
 * @returns {string}
 */
function describe(value, depth, ancestors) {
  const type = typeof value;
  if (type !== 'object' || value === null) {
    if (type === 'string') return `'${value}'`;
    if (type === 'function') return value.name ? `[Function: ${value.name}]` : '[Function (anonymous)]';
    return type === 'bigint' ? `${value}n` : String(value);
  }
  if (ancestors.includes(value)) return '[Circular]';
  if (depth < 0) return `[${value.constructor?.name ?? 'Object'}]`;
  ancestors.push(value);
  const isPlain = getPrototypeOf(value) === objectPrototype;
  const text = (isPlain ? describeFields : describeInstance)(value, depth - 1, ancestors);
  ancestors.pop();
  return text;
}

/**
 * Many programs log every message, so this avoids iterators, and calls for strings and numbers.
 * @type {typeof describe}
 */
const describeFields = (object, depth, ancestors) => {
  const fields = keys(object);
  const count = fields.length;
  for (let index = 0; index < count && index < MAX_ITEMS; index++) {
    const name = fields[index];
    const value = object[name];
    const type = typeof value;
    fields[index] =
      type === 'string' ? `${name}: '${value}'` : `${name}: ${type === 'number' ? value : describe(value, depth, ancestors)}`;
  }
  return enclose('{', fields, count, '}');
};

/** @type {typeof describe} */
const describeInstance = (value, depth, ancestors) => {
  /** @param {unknown} item */
  const describeItem = (item) => (typeof item === 'number' ? item : describe(item, depth, ancestors));
  if (Array.isArray(value)) return enclose('[', value.slice(0, MAX_ITEMS).map(describeItem), value.length, ']');
  const name = value.constructor?.name ?? '[Object: null prototype]';
  const isMap = value instanceof Map;
  if (isMap || value instanceof Set) {
    const items = [];
    for (const item of value) {
      if (items.length === MAX_ITEMS) break;
      items.push(isMap ? item.map(describeItem).join(' => ') : describeItem(item));
    }
    return enclose(`${name}(${value.size}) {`, items, value.size, '}');
  }
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  if (value instanceof RegExp) return String(value);
  if (value instanceof Error) {
    const frames = String(value.stack).split('\n');
    return [value, ...frames.filter((frame) => frame && !/netsplit:|\(native\)/.test(frame))].join('\n');
  }
  return `${name} ${describeFields(value, depth, ancestors)}`;
};

/** @type {(open: string, items: unknown[], count: number, close: string) => string} */
const enclose = (open, items, count, close) => {
  if (count > MAX_ITEMS) items.splice(MAX_ITEMS, count, `... ${count - MAX_ITEMS} more items`);
  return count === 0 ? open + close : `${open} ${items.join(', ')} ${close}`;
};

/** @type {(value: unknown, options?: { depth?: number | null }) => string} */
const inspect = (value, options) =>
  describe(value, options?.depth === null ? Infinity : (options?.depth ?? DEFAULT_DEPTH), []);
exports.inspect = inspect;

/** @type {Record<string, (value: any) => unknown>} */
const PLACEHOLDERS = {
  '%s': (value) => (Array.isArray(value) || value?.toString === objectPrototype.toString ? inspect(value) : value),
  '%d': Number,
  '%i': parseInt,
  '%f': parseFloat,
  '%j': JSON.stringify,
  '%o': inspect,
  '%O': inspect,
  '%c': () => '',
};

/**
 * Formats the arguments of `console.log`.
 * @param {unknown[]} values
 */
exports.format = (values) => {
  const count = values.length;
  if (count === 0) return '';
  const first = values[0];
  let text = typeof first === 'string' ? first : inspect(first);
  let next = 1;
  if (count > 1 && text === first && text.includes('%')) {
    text = text.replace(/%[sdifjoOc%]/g, (placeholder) => {
      if (placeholder === '%%') return '%';
      return next < count ? String(PLACEHOLDERS[placeholder](values[next++])) : placeholder;
    });
  }
  while (next < count) {
    const value = values[next++];
    text = `${text} ${typeof value === 'string' ? value : describe(value, DEFAULT_DEPTH, [])}`;
  }
  return text;
};
