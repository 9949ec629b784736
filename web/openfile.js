// Lets the user pick or drop a scenario file, decodes it, and passes its text to the app (web/src/site/open_file).
// It accepts the same encodings as the command line: UTF-8, or UTF-16 with a byte order mark (BOM), optionally gzipped.
// Trace files in UTF-8 go to the app unread, which streams them (web/src/build/trace_import).
// A list or a table goes into the field that takes one, if the screen has such a field (web/src/learn/practice/class.rs).
// `cargo xtask build` prepends this script to boot.js, which saves a request.

/** The size of the largest valid scenario (8 MiB in UTF-8) when it is saved as UTF-16 with a BOM. */
const MAX_FILE_BYTES = 16 * 2 ** 20 + 2;
const MAX_RECORDING_BYTES = 256 * 2 ** 20;
/** The app's limit for all trace files together (`trace_import::MAX_BYTES`). */
const MAX_TRACE_BYTES = 200 * 2 ** 20;
/** How the recordings of `netsplit maelstrom test` start. */
const RECORDING_SIGNATURE = [...new TextEncoder().encode('{"netsplit_recording":')];
/** How much of a file is searched for signs of traces. */
const SNIFF_BYTES = 2 ** 16;
/** How often to offer a file to an app that is still loading. */
const RETRY_MS = 100;
/** The magic numbers of zip, bzip2, xz and zstd. */
const ARCHIVE_SIGNATURES = [[0x50, 0x4b, 3, 4], [0x42, 0x5a, 0x68], [0xfd, 0x37, 0x7a], [0x28, 0xb5, 0x2f, 0xfd]];
const GZIP_SIGNATURE = [0x1f, 0x8b];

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
 * Returns the encoding that a file's BOM names. `TextDecoder` drops a BOM, but does not choose the encoding by it.
 * @param {Uint8Array} bytes
 */
function encodingOf(bytes) {
  if (startsWith(bytes, [0xff, 0xfe])) return 'utf-16le';
  return startsWith(bytes, [0xfe, 0xff]) ? 'utf-16be' : 'utf-8';
}

/**
 * @param {Uint8Array} bytes
 * @returns {Content}
 */
function decodeText(bytes) {
  if (ARCHIVE_SIGNATURES.some((signature) => startsWith(bytes, signature))) return { error: 'file-archive' };
  if (bytes.length > MAX_FILE_BYTES && !startsWith(bytes, RECORDING_SIGNATURE)) return { error: 'file-too-large' };
  if (bytes.length > MAX_RECORDING_BYTES) return { error: 'file-recording-too-large' };
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    // UTF-16 without a BOM can be valid UTF-8, but is full of NULs.
    if (text.includes('\0')) return { error: 'file-encoding' };
    // A `//` comment must also end at a bare carriage return.
    return text.trim() ? { text: text.replace(/\r\n?/g, '\n') } : { error: 'file-empty' };
  } catch {
    return { error: 'file-encoding' };
  }
}

/**
 * Reads a scenario from another site for the app. The server may have compressed it.
 * @param {Response} response
 * @param {number} maxBytes
 */
async function netsplitReadBody({ body }, maxBytes) {
  const bytes = body ? await readLimited(body, maxBytes, maxBytes) : new Uint8Array();
  const isTooLarge = bytes.length > maxBytes;
  return { isTooLarge, text: isTooLarge ? undefined : decodeText(bytes).text };
}
Object.assign(globalThis, { netsplitReadBody });

/** @param {File} file */
const isGzipped = async (file) => startsWith(await readLimited(file.stream(), SNIFF_BYTES, 0), GZIP_SIGNATURE);

/** @param {File} file */
async function decompress(file) {
  return await isGzipped(file) ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
}

/**
 * @param {File} file
 * @returns {Promise<Content>}
 */
async function readContent(file) {
  if (/\.(xlsx?|ods|numbers)$/i.test(file.name)) return { error: 'file-workbook' };
  try {
    return decodeText(await readLimited(await decompress(file)));
  } catch {
    return { error: await isGzipped(file).catch(() => false) ? 'file-bad-gzip' : 'file-unreadable' };
  }
}

/** @param {File} file */
async function hasTraces(file) {
  const bytes = await readLimited(await decompress(file), SNIFF_BYTES, 0);
  const start = new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, SNIFF_BYTES));
  // A scenario or a recording can have a trace id in its messages.
  return /^\s*(\[|\{(?![^]*"(systems?|netsplit_recording)"\s*:))[^]*"(resourceSpans|trace_?id)"\s*:/i.test(start);
}

/**
 * Stops once the result exceeds `maxBytes`.
 * @param {File} file
 * @param {number} maxBytes
 */
async function toUtf8(file, maxBytes) {
  const encoding = encodingOf(await readLimited(await decompress(file), SNIFF_BYTES, 0));
  if (encoding === 'utf-8') return file;
  const text = (await decompress(file)).pipeThrough(new TextDecoderStream(encoding, { fatal: true }));
  return new File([await readLimited(text.pipeThrough(new TextEncoderStream()), maxBytes, maxBytes)], file.name);
}

/**
 * A file that cannot be converted or is too large is passed on, and the app says what is wrong with it.
 * @param {File[]} files
 */
async function readTraces(files) {
  const traces = [];
  let room = MAX_TRACE_BYTES;
  for (const file of files) {
    const converted = await toUtf8(file, room).catch(() => file);
    traces.push(converted);
    room -= converted.size;
  }
  return { traces };
}

/**
 * @param {File[]} files
 * @returns {Promise<Content>}
 */
async function readFiles(files) {
  for (const file of files) if (await hasTraces(file).catch(() => false)) return readTraces(files);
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
  const { text, error, traces } = await (areTraces ? readTraces(files) : readFiles(files));
  const field = document.querySelector('textarea[data-takes-table]');
  if (field && text && /\.(csv|tsv|txt)$/i.test(name)) {
    if (choice === latestChoice) Object.assign(field, { value: text }).dispatchEvent(new InputEvent('input', { bubbles: true }));
    return;
  }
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
