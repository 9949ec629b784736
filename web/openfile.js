// Lets the user pick or drop a scenario file, decodes it, and passes its text to the app (web/src/site/open_file).
// It accepts the same encodings as the command line: UTF-8 or UTF-16, with or without a BOM, optionally gzipped.
// Trace files go to the app unread, which streams them (web/src/build/trace_import).
// `cargo xtask build` prepends this script to boot.js, which saves a request.

/** The size of the largest valid scenario (8 MiB in UTF-8) when it is saved as UTF-16 with a BOM. */
const MAX_FILE_BYTES = 16 * 2 ** 20 + 2;
const MAX_RECORDING_BYTES = 256 * 2 ** 20;
/** How the recordings of `netsplit maelstrom test` start. */
const RECORDING_SIGNATURE = [...new TextEncoder().encode('{"netsplit_recording":')];
/** How much of a file is searched for signs of traces. */
const SNIFF_BYTES = 2 ** 16;
/** How often to offer a file to an app that is still loading. */
const RETRY_MS = 100;
/** The magic numbers of zip, bzip2, xz and zstd. */
const ARCHIVE_SIGNATURES = [[0x50, 0x4b, 3, 4], [0x42, 0x5a, 0x68], [0xfd, 0x37, 0x7a], [0x28, 0xb5, 0x2f, 0xfd]];
const GZIP_SIGNATURE = [0x1f, 0x8b];
const UTF32_BOMS = [[0xff, 0xfe, 0, 0], [0, 0, 0xfe, 0xff]];

/** @typedef {{ text?: string, error?: string, traces?: File[] }} Content `error` is the id of a message in files.ftl. */

/**
 * @param {Uint8Array} bytes
 * @param {number[]} prefix
 */
const startsWith = (bytes, prefix) => prefix.every((byte, index) => bytes[index] === byte);

/**
 * Reads a stream until it ends or exceeds the size limit, so that a huge file cannot exhaust the memory.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 */
async function readLimited(stream, maxBytes = MAX_FILE_BYTES, maxRecordingBytes = MAX_RECORDING_BYTES) {
  const reader = stream.getReader();
  const chunks = [];
  for (let size = 0, limit = maxBytes; size <= limit;) {
    const { done, value } = await reader.read();
    if (done) break;
    if (size === 0 && startsWith(value, RECORDING_SIGNATURE)) limit = maxRecordingBytes;
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/**
 * Recognizes UTF-16 by its BOM, or by the zero bytes of the ASCII characters that a scenario starts with.
 * @param {Uint8Array} bytes
 */
function detectEncoding(bytes) {
  const [first, second, third, fourth] = bytes;
  if (startsWith(bytes, [0xff, 0xfe]) || (first && second === 0 && third && fourth === 0)) return 'utf-16le';
  if (startsWith(bytes, [0xfe, 0xff]) || (first === 0 && second && third === 0 && fourth)) return 'utf-16be';
  return 'utf-8';
}

/**
 * @param {Uint8Array} bytes
 * @returns {Content}
 */
function decodeText(bytes) {
  if (startsWith(bytes, RECORDING_SIGNATURE)) {
    return bytes.length > MAX_RECORDING_BYTES ? { error: 'file-recording-too-large' } : { text: new TextDecoder().decode(bytes) };
  }
  if (ARCHIVE_SIGNATURES.some((signature) => startsWith(bytes, signature))) return { error: 'file-archive' };
  if (UTF32_BOMS.some((bom) => startsWith(bytes, bom))) return { error: 'file-encoding' };
  const encoding = detectEncoding(bytes);
  if (new TextDecoder(encoding).decode(bytes).includes('\0')) return { error: 'file-binary' };
  if (bytes.length > MAX_FILE_BYTES) return { error: 'file-too-large' };
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // A `//` comment must also end at a bare carriage return.
    return text.trim() ? { text: text.replace(/\r\n?/g, '\n') } : { error: 'file-empty' };
  } catch {
    return { error: 'file-encoding' };
  }
}

/**
 * @param {File} file
 * @returns {Promise<Content>}
 */
async function readContent(file) {
  const bytes = await readLimited(file.stream()).catch(() => undefined);
  if (!bytes) return { error: 'file-unreadable' };
  if (!startsWith(bytes, GZIP_SIGNATURE)) return decodeText(bytes);
  const decompressed = readLimited(file.stream().pipeThrough(new DecompressionStream('gzip')));
  return decompressed.then(decodeText, () => ({ error: 'file-bad-gzip' }));
}

/** @param {File} file */
async function hasTraces(file) {
  let bytes = await readLimited(file.stream(), SNIFF_BYTES, 0);
  if (startsWith(bytes, GZIP_SIGNATURE)) bytes = await readLimited(file.stream().pipeThrough(new DecompressionStream('gzip')), SNIFF_BYTES, 0);
  const start = new TextDecoder(detectEncoding(bytes)).decode(bytes.subarray(0, SNIFF_BYTES));
  // A scenario or a recording can have a trace id in its messages.
  return /^\s*(\[|\{(?![^]*"(systems?|netsplit_recording)"\s*:))[^]*"(resourceSpans|trace_?id)"\s*:/i.test(start);
}

/**
 * @param {File[]} files
 * @returns {Promise<Content>}
 */
async function readFiles(files) {
  for (const file of files) if (await hasTraces(file).catch(() => false)) return { traces: files };
  return files.length > 1 ? { error: 'file-several' } : readContent(files[0]);
}

/** Counts the user's choices, so that a slow read cannot replace a file that was chosen later. */
let latestChoice = 0;

/** @param {File[]} files */
async function openFiles(files, areTraces = false) {
  if (files.length === 0) return;
  const choice = ++latestChoice;
  const name = files.slice(0, 3).map((file) => file.name).join(', ') + (files.length > 3 ? ', …' : '');
  /** @type {Content} */
  const { text, error, traces } = areTraces ? { traces: files } : await readFiles(files);
  const deliver = () => {
    const event = new CustomEvent('netsplit-file', { detail: [name, text, error, traces], cancelable: true });
    // The app cancels the event to acknowledge it.
    if (choice === latestChoice && dispatchEvent(event)) setTimeout(deliver, RETRY_MS);
  };
  deliver();
}

/** Returns whether the app is an embed, which only shows the run that its host page chose. */
const isEmbed = () => document.querySelector('.app.embed') !== null;

function showPicker(forTraces = false) {
  document.getElementById('file-picker')?.remove();
  // There is no `accept` filter, because phones would disable files with extensions that they do not know.
  const input = Object.assign(document.createElement('input'), { id: 'file-picker', type: 'file', hidden: true, multiple: forTraces });
  input.addEventListener('change', () => openFiles([...input.files ?? []], forTraces));
  // Safari only reports the choice if the input is in the document.
  document.body.append(input);
  input.click();
}

/** @param {boolean} visible */
const showDropHint = (visible) => document.documentElement.toggleAttribute('data-dragging-file', visible);

addEventListener('click', ({ target }) => {
  const button = target instanceof Element && target.closest('[data-open-file]');
  if (button) showPicker(button.getAttribute('data-open-file') === 'traces');
});

addEventListener('keydown', (event) => {
  const isShortcut = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === 'o';
  if (!isShortcut || isEmbed()) return;
  event.preventDefault();
  showPicker();
});

for (const type of /** @type {const} */ (['dragenter', 'dragover', 'drop'])) {
  addEventListener(type, (event) => {
    const transfer = event.dataTransfer;
    if (!transfer?.types.includes('Files')) return;
    // The browser's default action would navigate to the file.
    event.preventDefault();
    transfer.dropEffect = isEmbed() ? 'none' : 'copy';
    if (isEmbed()) return;
    showDropHint(type !== 'drop');
    if (type === 'drop') openFiles([...transfer.files]);
  });
}

addEventListener('dragleave', ({ relatedTarget }) => {
  if (!relatedTarget) showDropHint(false);
});
// A canceled drag does not always fire `dragleave`. Pointer events only resume once it is over.
addEventListener('pointermove', () => showDropHint(false));
