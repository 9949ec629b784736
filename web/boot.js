// Starts the program, or says why it did not start. `cargo xtask build` puts the version in and this file
// into dist/; Trunk brings a loader of its own.

const isOneFile = 'onefile' in document.documentElement.dataset;

// Keeps the reader's progress in an embed. If it does not load, the embed still runs, and says that it cannot save.
const progressScript = new URL('./progress-frame.js?v=__VERSION__', import.meta.url);
const importProgress = async () => (isOneFile ? undefined : import(progressScript.href).catch(() => {}));

// Snippets have `allow-same-origin`, because a frame without an origin gets no HTTP cache. `frameElement` is set only if the
// host page has the same origin, and is therefore accessible. The frame then gives up its origin before it opens any run.
if (frameElement?.sandbox?.contains('allow-same-origin')) {
  await (await importProgress())?.prepareHost(frameElement);
  frameElement.sandbox.remove('allow-same-origin');
  location.reload();
  await new Promise(() => {});
}

const hiddenStorage = globalThis.netsplitHiddenStorage;
delete globalThis.netsplitHiddenStorage;
const progressStore = parent !== window && !frameElement ? importProgress().then((progress) => progress?.openStore(hiddenStorage)) : undefined;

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

// A split build also has excerpts of those words. Each line of `index` is an excerpt's name and the ids of its scenarios,
// each of which is an excerpt too. `home` is the home page's scenario. A saved file and the offline cache have only the whole bundle.
const canCache = isSecureContext && origin !== 'null' && !isOneFile;
const excerpts = isOneFile || (canCache && navigator.serviceWorker?.controller) ? null : __EXCERPTS__;
const rows = excerpts?.index.split('\n').map((line) => line.split(' ')) ?? [];
const excerptUrl = (name) => rows.some((row) => row.includes(name)) && new URL(`words/${lang}/${name}.txt${words.search}`, words);
globalThis.netsplitExcerpts = excerpts && { index: excerpts.index, url: excerptUrl, bundle: words };

// They are read while the program is on its way.
globalThis.netsplitWordBytes = fetch(excerptUrl('main') || words).then((answer) => {
  if (!answer.ok) throw new Error(`${answer.status} for ${answer.url}`);
  return answer.arrayBuffer();
});
globalThis.netsplitWordBytes.catch(() => {});

// The parts that this address will probably need. They download beside the main module, instead of after it.
const isHome = 'first' in document.documentElement.dataset;
const scenario = isHome ? excerpts?.home : /[?#&]scenario=([\w-]+)/.exec(location.href)?.[1];
const likelyParts = ['app', scenario, rows.find((row) => row.includes(scenario, 1))?.[0].replace('_stories', ''), isHome ? 'figure' : 'viewer'].filter(Boolean);

// What only the pages of their own need: the small pictures of the gallery, and the glossary.
const cards = new URL(`./cards.${lang}.svg?v=__VERSION__`, import.meta.url);
const glossary = new URL(`./glossary.${lang}.json?v=__VERSION__`, import.meta.url);
// The manual's search index, and the course page's material by topic.
const manual = new URL('./manual-index.json?v=__VERSION__', import.meta.url);
const plan = new URL('./course-plan.json?v=__VERSION__', import.meta.url);

// The code editor and the exercises.
const editor = new URL('./code-editor.js?v=__VERSION__', import.meta.url);
const exercises = new URL('./exercises.json?v=__VERSION__', import.meta.url);

// Defines <netsplit-figure>.
const figure = new URL('./figure-app.js?v=__VERSION__', import.meta.url);
if (isHome) document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: figure.href }));

// Defines <netsplit-scorecard>. The results of the built-in scorecards have the same version.
const scorecard = new URL('./scorecard.js?v=__VERSION__', import.meta.url);

// The encoder for a story's video.
const video = new URL('./video-encoder.js?v=__VERSION__', import.meta.url);

// The page as one file, made when somebody asks for it.
const onefile = new URL('./onefile.js?v=__VERSION__', import.meta.url);
globalThis.netsplitPage = async (...contents) => (await import(onefile.href)).make(...contents);

// The dialog "Download for offline use". Browsers remember a failed import, so the next attempt needs another URL.
const offline = new URL('./offline.js?v=__VERSION__', import.meta.url);
globalThis.netsplitOffline = () => import(offline.href).then(({ openDialog }) => openDialog(), (error) => {
  offline.hash += '-';
  throw error;
});

// Workers run the same file: this says where it is, and where the other files are.
globalThis.netsplitProgram = Object.fromEntries(
  Object.entries({ script, wasm, interpreter, words, cards, glossary, manual, plan, editor, exercises, figure, scorecard, video, worker, offline }).map(([name, address]) => [name, address.href]),
);

// What is said before those words are there, by language.
const texts = __TEXTS__;
const say = (id) => texts[lang][id];

// Scripts run: what else goes wrong is said here.
document.querySelector('.boot-late')?.remove();

// The page itself says all this in English.
const waits = document.querySelector('.boot-note');
if (waits && lang !== 'en') Object.assign(waits, { lang, textContent: say('loading') });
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
  note.lang = lang;
  note.textContent = say(typeof WebAssembly === 'object' ? 'failed' : 'needs');
  // The browser's own words help a site's owner to find the cause, such as a missing file.
  const detail = Object.assign(document.createElement('small'), { className: note.className, lang: 'en', textContent: error?.message ?? error });
  const retry = Object.assign(document.createElement('button'), { className: 'btn line', textContent: say('retry') });
  retry.addEventListener('click', () => location.reload());
  (document.querySelector('.boot-stage') ?? document.getElementById('app') ?? document.body).replaceChildren(note, retry, detail);
};
globalThis.netsplitFail = fail;

try {
  const { default: start } = await import(script.href);
  for (const name of likelyParts) globalThis.netsplitParts?.load(name);
  globalThis.netsplitProgress = await progressStore;
  await Promise.all([start({ module_or_path: wasm }), globalThis.netsplitWordBytes]);
  // A page of its own caches the whole site for offline use, after the parts that the visitor may need sooner.
  if (canCache && parent === window) {
    await new Promise((done) => { addEventListener('netsplit-prefetched', done); });
    navigator.serviceWorker?.register(new URL('./sw.js', import.meta.url)).catch(() => {});
  }
  // The manual's frames report their files too.
  if (canCache) {
    navigator.serviceWorker?.ready.then((registration) => {
      const report = (list) => list.getEntries().forEach(({ name }) => registration.active?.postMessage(name));
      new PerformanceObserver(report).observe({ type: 'resource', buffered: true });
    });
  }
} catch (error) {
  fail(error);
}
