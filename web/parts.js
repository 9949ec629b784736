// Loads the parts of the program and their texts, in the page or in a worker (see crates/xtask/src/split/mod.rs).
// `cargo xtask build` appends this to the page's bindings, and fills in the placeholders.
const pieces = (() => {
  const files = __PARTS__;
  const bases = __BASES__;
  const version = '__VERSION__';
  // The text of this part is the whole language bundle, which replaces all excerpts.
  const library = 'library';
  const loaded = new Set();
  const coming = new Map();
  const exports = {};
  let begin;
  let isOutdated = false;
  const first = new Promise((done) => { begin = done; });

  const withBases = (name) => [...(bases[name] ?? []).flatMap(withBases), name];
  const codeUrl = (name) => name in files && new URL(files[name], import.meta.url);
  // boot.js sets `netsplitExcerpts`, unless the program starts with all the text that it needs.
  const textUrl = (name, excerpts = globalThis.netsplitExcerpts) => !loaded.has(library) && (name === library ? excerpts?.bundle : excerpts?.url(name));
  const ready = (name) => loaded.has(name) || !(name in bases || textUrl(name));
  const put = (name, module, text) => {
    if (loaded.has(name)) return;
    if (module) {
      // A static host ignores the version in a URL, so it sends the newest deployment's part.
      if (WebAssembly.Module.imports(module)[0].module !== version) {
        isOutdated = true;
        throw new Error(`part ${name} belongs to another version`);
      }
      Object.assign(exports, new WebAssembly.Instance(module, { [version]: exports }).exports);
    }
    if (text) add_words(text, name === library);
    loaded.add(name);
  };

  const get = async (url, priority) => {
    const response = await fetch(url, { priority });
    if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
    return response;
  };
  const compile = async (response) => (response.headers.get('Content-Type') === 'application/wasm'
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer()));
  const read = async (response) => new Uint8Array(await response.arrayBuffer());
  const loadStyles = () => new Promise((done, fail) => {
    const initial = globalThis.document?.querySelector('link[data-later]');
    if (!initial) return done();
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: new URL(initial.dataset.later, initial.href) });
    link.onload = () => { delete initial.dataset.later; done(); };
    link.onerror = () => { link.remove(); fail(new Error(`could not load ${link.href}`)); };
    initial.after(link);
  });
  const load = (name, priority) => {
    if (ready(name)) return Promise.resolve(true);
    if (!coming.has(name)) {
      const [code, text] = [codeUrl(name), textUrl(name)];
      const part = Promise.all([
        code && get(code, priority).then(compile),
        text && get(text, priority).then(read),
        name === 'styles' && loadStyles(),
        first,
        ...(bases[name] ?? []).map((base) => load(base, priority)),
      ]).then(([module, bytes]) => { put(name, module, bytes); return true; });
      part.catch(() => coming.delete(name));
      coming.set(name, part);
    }
    return coming.get(name);
  };

  const getNow = (url) => {
    const request = new XMLHttpRequest();
    request.open('GET', url, false);
    request.overrideMimeType('text/plain; charset=x-user-defined');
    request.send();
    if (request.status !== 200) throw new Error(`${request.status} for ${url}`);
    return Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 0xff);
  };
  const loadNow = (part) => {
    for (const name of withBases(part)) {
      const [code, text] = [codeUrl(name), textUrl(name)];
      if (name === 'styles') load(name);
      else if (!ready(name)) put(name, code && new WebAssembly.Module(getNow(code)), text && getNow(text));
    }
  };
  // The last resort, for a call into a part that has not loaded.
  const need = (at) => {
    const part = Object.keys(files)[at];
    console.warn(`netsplit: part ${part} was not preloaded, so it is being fetched synchronously`);
    loadNow(part);
  };

  return {
    parts: { ready, load, loadNow, withBases, isOutdated: () => isOutdated },
    imports: (known) => ({ ...known, netsplit: { need } }),
    begin: (instance) => { Object.assign(exports, instance.exports); begin(); },
  };
})();
export const { parts } = pieces;
// A figure's engine may run in somebody else's page, and sets the variable itself (see web/figure/engine.js).
if (!import.meta.url.endsWith('-figures')) globalThis.netsplitParts = parts;
