// Loads CommonJS files and ES modules, which src/module.rs has wrapped in functions.
'use strict';

/**
 * @typedef {object} Module
 * @property {any} exports The namespace, if it is an ES module.
 * @property {string} filename
 * @property {Module} [parent]
 * @property {'linking' | 'linked'} [esState] Set for an ES module. All of its exports are known once it is linked.
 * @property {Promise<void>} [pending] Set while a top-level `await` in the module or a dependency has not finished.
 */
/**
 * An `import` or `export` declaration that names another module.
 * @typedef {object} Request
 * @property {string} specifier
 * @property {boolean} isExport
 * @property {[string | null, string | null][]} names Each name and its alias. `*` is null, and may have no alias.
 * @property {(action: () => void) => void} atLine Calls `action` from the declaration's line.
 */
/** @typedef {{ exports: [string, () => unknown][], requests: Request[] }} Declarations */
/** @typedef {{ instantiate(handle: object): () => Promise<void> }} EsModuleFile */
/** @typedef {{ namespace: any, module?: Module }} Imported */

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

/** @param {string} name */
const isPath = (name) => name[0] === '.' || name[0] === '/';

/** @type {(object: object, name: string, get: () => unknown) => void} */
const defineGetter = (object, name, get) => void Object.defineProperty(object, name, { get, enumerable: true });

/**
 * Presents the exports of a CommonJS file or a built-in module as an ES module's.
 * @param {any} exported
 */
const toNamespace = (exported) => ({ __proto__: Object(exported), ...exported, default: exported });

/**
 * Binds a module's imports and exports, and runs its dependencies. Returns the promises of those that are pending.
 * @param {Declarations} declarations
 * @param {object} namespace Gets the exports.
 * @param {object} scope Gets the imports.
 * @param {(specifier: string) => Imported} importNow
 */
function link({ exports: ownExports, requests }, namespace, scope, importNow) {
  for (const [name, get] of ownExports) defineGetter(namespace, name, get);
  // All names are bound before any dependency runs, because one in a cycle may already call this module's functions.
  const loaders = requests.map(({ specifier, isExport, names }) => {
    /** @type {Imported | undefined} */
    let imported;
    const load = () => (imported ??= importNow(specifier));
    for (const [name, alias] of names) {
      const get = name === null ? () => load().namespace : () => load().namespace[name];
      if (alias !== null) defineGetter(isExport ? namespace : scope, alias, get);
    }
    return load;
  });
  /** @type {Promise<void>[]} */
  const pending = [];
  requests.forEach(({ specifier, names, atLine }, index) => atLine(() => {
    const { namespace: theirs, module } = loaders[index]();
    if (module?.pending) pending.push(module.pending);
    for (const [name, alias] of names) {
      if (alias === null) {
        const isNew = (/** @type {string} */ key) => key !== 'default' && !(key in namespace);
        for (const key of Reflect.ownKeys(theirs).map(String).filter(isNew)) defineGetter(namespace, key, () => theirs[key]);
      } else if (name !== null && module && module.esState !== 'linking' && !(name in theirs)) {
        throw new SyntaxError(`The module '${specifier}' has no export named '${name}'`);
      }
    }
  }));
  return pending;
}

/**
 * Runs the main file and returns its exports.
 * @param {Record<string, Function | EsModuleFile>} files
 * @param {string} mainPath
 * @param {(name: string) => any} requireExternal Loads a module whose name is not a path.
 * @param {(pending: Promise<void>) => void} [onPending] Called if the top level goes on after an `await`.
 */
exports.runMain = (files, mainPath, requireExternal, onPending) => {
  /** @type {Map<string, Module>} */
  const modules = new Map();

  /**
   * Programs compare the main file's URL with `process.argv[1]` to find out whether they were imported.
   * @param {string} path
   */
  const urlOf = (path) => `file://${path === mainPath ? process.argv[1] : `/${path}`}`;

  /** @param {unknown} url */
  const createRequire = (url) => requireIn(Object.keys(files).find((path) => urlOf(path) === String(url)) ?? mainPath);

  /** @param {string} name */
  const loadExternal = (name) =>
    name === 'module' || name === 'node:module' ? { __proto__: requireExternal(name), createRequire } : requireExternal(name);

  /** @type {(name: string, importer: string) => Module} */
  const loadRelative = (name, importer) => {
    const base = normalize(name[0] === '/' ? name : `${importer}/../${name}`);
    const suffixes = [...(/(^|\/)\.{0,2}$/.test(name) ? [] : ['', '.js', '.json']), '/index.js', '/index.json'];
    const found = suffixes.map((suffix) => normalize(base + suffix)).find((file) => Object.hasOwn(files, file));
    if (found !== undefined) return load(found, modules.get(importer));
    const message = `Cannot find module '${name}'. The program's files are: ${Object.keys(files).join(', ')}`;
    throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
  };

  /** @param {string} path */
  const requireIn = (path) => {
    /** @param {string} name */
    const require = (name) => {
      if (!isPath(name)) return loadExternal(name);
      const module = loadRelative(name, path);
      if (module.pending) throw new Error(`'${name}' uses top-level await, so it needs import instead of require`);
      return module.exports;
    };
    require.main = modules.get(mainPath);
    return require;
  };

  /** @type {(name: string, importer: string) => Imported} */
  const importNow = (name, importer) => {
    if (!isPath(name)) return { namespace: toNamespace(loadExternal(name)) };
    const module = loadRelative(name, importer);
    return { module, namespace: module.esState ? module.exports : toNamespace(module.exports) };
  };

  /** @type {(path: string) => (name: unknown) => Promise<unknown>} */
  const importIn = (path) => async (name) => {
    const { module, namespace } = importNow(String(await name), path);
    await module?.pending;
    return namespace;
  };

  /** @type {(file: EsModuleFile, path: string, module: Module) => void} */
  const runEsModule = (file, path, module) => {
    Object.assign(module, { exports: Object.create(null), esState: 'linking' });
    const scope = Object.create(null);
    // An async function turns an error into a rejection, but the importer needs one from before any `await` at once.
    /** @type {unknown[]} */
    const errors = [];
    let [isFinished, hasAwaited] = [false, false];
    const handle = importIn(path);
    Object.assign(handle, {
      scope,
      meta: { url: urlOf(path), filename: module.filename, dirname: `/${normalize(`${path}/..`)}`, main: path === mainPath },
      /** @param {Declarations} declarations */
      link(declarations) {
        const pending = link(declarations, module.exports, scope, (name) => importNow(name, path));
        module.esState = 'linked';
        return pending.length > 0 && Object.assign(handle, { dependencies: Promise.all(pending) });
      },
      finish: () => (isFinished = true),
      /** @param {unknown} error */
      fail(error) {
        if (hasAwaited) throw error;
        errors.push(error);
      },
    });
    const promise = file.instantiate(handle)();
    if (errors.length > 0) throw errors[0];
    hasAwaited = true;
    if (!isFinished) module.pending = promise.then(() => void delete module.pending);
  };

  /** @type {(path: string, parent?: Module) => Module} */
  const load = (path, parent) => {
    const cached = modules.get(path);
    if (cached) return cached;
    const module = { exports: {}, filename: `/${path}`, parent };
    // Cache the module first, so that a cycle sees its unfinished exports.
    modules.set(path, module);
    const [file, folder] = [files[path], `/${normalize(`${path}/..`)}`];
    try {
      if (typeof file !== 'function') runEsModule(file, path, module);
      else file.call(module.exports, module.exports, requireIn(path), module, module.filename, folder, importIn(path));
    } catch (error) {
      modules.delete(path);
      throw error;
    }
    return module;
  };

  const main = load(mainPath);
  if (main.pending) onPending?.(main.pending);
  return main.exports;
};
