// Starts the program, or says why it did not start. `cargo xtask build` puts the version in and this file
// into dist/; Trunk brings a loader of its own.
const script = new URL('./netsplit-web.js?v=__VERSION__', import.meta.url);
const wasm = new URL('./netsplit-web_bg.wasm?v=__VERSION__', import.meta.url);

// The JavaScript interpreter for user-written nodes.
const interpreter = new URL('./interpreter.wasm?v=__VERSION__', import.meta.url);

// The workers of sweeps and searches.
const worker = new URL('./worker.js?v=__VERSION__', import.meta.url);

// What it says, and the gallery's scenarios, in the language that first.js has chosen. Who looks for the page's files
// (files.js) puts that in place of `${lang}`.
const { lang } = document.documentElement;
const words = new URL(`./words-${lang}.txt?v=__VERSION__`, import.meta.url);

// They are read while the program is on its way.
const none = () => new ArrayBuffer(0);
globalThis.netsplitWordBytes = fetch(words).then((answer) => (answer.ok ? answer.arrayBuffer() : none())).catch(none);

// What only the pages of their own need: the small pictures of the gallery, and the glossary.
const cards = new URL('./cards.svg?v=__VERSION__', import.meta.url);
const glossary = new URL(`./glossary.${lang}.json?v=__VERSION__`, import.meta.url);
// The text of "About this model".
const fidelity = new URL('./fidelity.json?v=__VERSION__', import.meta.url);

// The code editor and the exercises.
const editor = new URL('./code-editor.js?v=__VERSION__', import.meta.url);
const exercises = new URL('./exercises.json?v=__VERSION__', import.meta.url);

// The page as one file, made when somebody asks for it.
const onefile = new URL('./onefile.js?v=__VERSION__', import.meta.url);
globalThis.netsplitPage = async (...contents) => (await import(onefile.href)).make(...contents);

// Workers run the same file: this says where it is, and where the other files are.
globalThis.netsplitProgram = Object.fromEntries(
  Object.entries({ script, wasm, interpreter, words, cards, glossary, fidelity, editor, exercises, worker }).map(([name, address]) => [name, address.href]),
);

// What is said before those words are there, by language.
const texts = __TEXTS__;
const say = (id, args = {}) => texts[lang][id].replace(/{ \$(\w+) }/g, (_, name) => args[name]);

// Scripts run: what else goes wrong is said here.
document.querySelector('.boot-late')?.remove();

// The page itself says all this in English.
const waits = document.querySelector('.boot-note');
if (waits && lang !== 'en') {
  const size = (__SIZE__).toLocaleString(lang, { minimumFractionDigits: 1 });
  Object.assign(waits, { lang, textContent: say('loading', { size }) });
}
const picture = document.querySelector('.boot.first');
if (picture && lang !== 'en') {
  const walk = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT, ({ data }) => (data.trim() ? 1 : 2));
  for (const text of texts[lang].picture) {
    if (walk.nextNode() && text !== 0) walk.currentNode.data = text;
  }
  picture.lang = lang;
}

const fail = (error) => {
  console.error(error);
  delete document.documentElement.dataset.first;
  const note = document.createElement('p');
  note.className = 'boot-note boot-failed';
  note.setAttribute('role', 'alert');
  const reason = error instanceof Error ? error.message : String(error);
  note.lang = lang;
  note.textContent = typeof WebAssembly === 'object' ? say('failed', { reason }) : say('needs');
  (document.querySelector('.boot-stage') ?? document.getElementById('app') ?? document.body).replaceChildren(note);
};

try {
  const { default: start } = await import(script.href);
  await start({ module_or_path: wasm });
  // From now on it works without a network, where it is a page of its own.
  if (isSecureContext && origin !== 'null' && parent === window && !('onefile' in document.documentElement.dataset)) {
    navigator.serviceWorker?.register(new URL('./sw.js', import.meta.url)).catch(() => {});
    navigator.serviceWorker?.ready.then((registration) => {
      const report = (list) => list.getEntries().forEach(({ name }) => registration.active?.postMessage(name));
      new PerformanceObserver(report).observe({ type: 'resource', buffered: true });
    });
  }
} catch (error) {
  fail(error);
}
