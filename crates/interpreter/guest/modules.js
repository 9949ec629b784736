// A CommonJS loader for files that are already wrapped in functions.
'use strict';

/** @typedef {{ exports: any, filename: string, parent?: Module }} Module */

/**
 * Removes `.`, `..` and empty segments from a path.
 * @param {string} path
 */
function normalize(path) {
  const segments = [];
  for (const segment of path.split('/')) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop();
    else if (segment !== '' && segment !== '.') segments.push(segment);
  }
  return segments.join('/');
}

/**
 * Runs the main file and returns its exports.
 * @param {Record<string, Function>} files
 * @param {string} mainPath
 * @param {(name: string) => unknown} requireExternal Loads a module whose name is not a path.
 */
exports.runMain = (files, mainPath, requireExternal) => {
  /** @type {Map<string, Module>} */
  const modules = new Map();

  /** @type {(path: string, parent?: Module) => unknown} */
  const load = (path, parent) => {
    const cached = modules.get(path);
    if (cached) return cached.exports;
    const module = { exports: {}, filename: `/${path}`, parent };
    // Cache the module first, so that a cycle sees its unfinished exports.
    modules.set(path, module);
    const folder = normalize(`${path}/..`);

    /** @param {string} name */
    const require = (name) => {
      if (name[0] !== '.' && name[0] !== '/') return requireExternal(name);
      const base = normalize(name[0] === '/' ? name : `${folder}/${name}`);
      const suffixes = [...(/(^|\/)\.{0,2}$/.test(name) ? [] : ['', '.js', '.json']), '/index.js', '/index.json'];
      const found = suffixes.map((suffix) => normalize(base + suffix)).find((file) => Object.hasOwn(files, file));
      if (found !== undefined) return load(found, module);
      const message = `Cannot find module '${name}'. The program's files are: ${Object.keys(files).join(', ')}`;
      throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
    };
    require.main = modules.get(mainPath);

    try {
      files[path].call(module.exports, module.exports, require, module, module.filename, `/${folder}`);
    } catch (error) {
      modules.delete(path);
      throw error;
    }
    return module.exports;
  };
  return load(mainPath);
};
