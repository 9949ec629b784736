// The `node` API, which node.d.ts declares. It runs in the sandbox, and under Node.js in an exported program.
'use strict';

/**
 * What the API needs from its environment.
 * @typedef {object} Platform
 * @property {string} id
 * @property {string[]} ids
 * @property {number} incarnation How many times the node has started before.
 * @property {[string, string][]} disk Keys, and their values as JSON.
 * @property {(line: string) => void} send
 * @property {(callback: () => void, milliseconds: number) => any} startTimer
 * @property {(timer: any) => void} cancelTimer
 * @property {(key: string, json?: string) => void} write
 * @property {() => Promise<void>} sync
 * @property {(name: string, value: unknown) => void} show
 */
/** @typedef {(message: Message) => unknown} Handler */

const TIMEOUT = 0;
const NOT_SUPPORTED = 10;
const DEFAULT_TIMEOUT_MS = 1000;
// Each incarnation numbers its RPCs from the next multiple of this. A reply to an earlier incarnation, or to a
// message that the program numbered itself, then matches no RPC.
const RPC_ID_BLOCK = 1_000_000;
const MAX_EARLY_MESSAGES = 1000;
const SERVICE_OR_CLIENT = /^(c\d+|(lin|seq|lww)-kv|lin-tso)$/;

const { parse, stringify } = JSON;

class RpcError extends Error {
  /**
   * @param {number} code
   * @param {string} [text]
   */
  constructor(code, text = '') {
    if (!Number.isInteger(code)) throw misuse('new RpcError(code, text)', 'code must be an integer', code);
    super(`${text} (error ${code})`.trimStart());
    this.code = code;
    this.text = String(text);
    /** @type {MessageBody | undefined} */
    this.body = undefined;
  }
}
RpcError.prototype.name = 'RpcError';

/** @type {(call: string, rule: string, value: unknown) => TypeError} */
const misuse = (call, rule, value) => {
  const isJson = typeof value === 'object' || typeof value === 'string';
  const actual = value instanceof Promise ? 'a promise' : isJson ? stringify(value) : String(value);
  return new TypeError(`${call}: ${rule}, but it is ${actual.slice(0, 80)}`);
};

/** @type {(call: string, handler: Handler) => Handler} */
const checkHandler = (call, handler) => {
  if (typeof handler !== 'function') throw misuse(call, 'handler must be a function', handler);
  return handler;
};

/**
 * Rejects the values that JSON would silently turn into `{}`.
 * @type {(call: string, name: string, value: unknown) => void}
 */
const checkSerializable = (call, name, value) => {
  if (value instanceof Promise) throw new TypeError(`${call}: ${name} is a promise. Is an await missing?`);
  if ((value instanceof Set || value instanceof Map) && !('toJSON' in value)) {
    const kind = value.constructor.name;
    throw new TypeError(`${call}: ${name} is a ${kind}, which JSON cannot represent. Convert it with Array.from().`);
  }
};

/** @type {(platform: Platform) => NodeDisk} */
const createDisk = (platform) => {
  const contents = new Map(platform.disk);
  /** @param {unknown} key */
  const toKey = (key) => {
    if (typeof key === 'string' || typeof key === 'number') return String(key);
    throw misuse('node.disk', 'key must be a string or a number', key);
  };
  return {
    get(key) {
      const json = contents.get(toKey(key));
      return json === undefined ? undefined : parse(json);
    },
    set(key, value) {
      const call = 'node.disk.set(key, value)';
      checkSerializable(call, 'value', value);
      const json = stringify(value);
      if (json === undefined) throw misuse(call, 'value must be a JSON value', value);
      platform.write(toKey(key), json);
      contents.set(toKey(key), json);
    },
    delete(key) {
      platform.write(toKey(key));
      contents.delete(toKey(key));
    },
    keys: () => [...contents.keys()].sort(),
    sync: platform.sync,
  };
};

/**
 * Defines the globals `node` and `RpcError`. Returns the functions through which the program gets its messages.
 * @param {Platform} platform
 */
exports.installApi = (platform) => {
  const { id, ids } = platform;
  /** @type {Map<string, Handler>} */
  const handlers = new Map();
  /** @type {Handler[]} */
  const initHandlers = [];
  /** @type {Handler | undefined} */
  let defaultHandler;
  /** @type {Message | undefined} */
  let initMessage;
  /**
   * While a top-level `await` is pending, the messages that wait for the program to add their handlers.
   * @type {Message[] | undefined}
   */
  let earlyMessages;
  const unhandledTypes = new Set();
  /** @type {Map<number, (reply: MessageBody) => void>} */
  const pendingRpcs = new Map();
  let nextRpcId = (platform.incarnation + 1) * RPC_ID_BLOCK;
  /**
   * The start of a message to each destination. Serializing is the main cost of a message.
   * @type {Map<string, string>}
   */
  const envelopes = new Map();

  /** @type {(call: string, dest: string, body: MessageBody) => void} */
  const send = (call, dest, body) => {
    let envelope = envelopes.get(dest);
    if (envelope === undefined) {
      if (typeof dest !== 'string' || !(ids.includes(dest) || SERVICE_OR_CLIENT.test(dest))) {
        throw misuse(call, `dest must name a node (such as "${ids[0]}"), a client or a service`, dest);
      }
      envelope = `{"src":${stringify(id)},"dest":${stringify(dest)},"body":`;
      envelopes.set(dest, envelope);
    }
    if (typeof body?.type !== 'string') throw misuse(call, 'body must be an object with a string "type"', body);
    for (const field in body) {
      if (typeof body[field] === 'object') checkSerializable(call, `body.${field}`, body[field]);
    }
    platform.send(envelope + stringify(body) + '}');
  };

  /** @type {NodeApi['reply']} */
  const reply = (request, body) => {
    const call = 'node.reply(request, body)';
    if (!request?.body) throw misuse(call, 'request must be the whole message, with src and body', request);
    if (body !== undefined && (typeof body !== 'object' || body instanceof Promise)) {
      throw misuse(call, 'body must be an object', body);
    }
    const { type, msg_id } = request.body;
    // `receive` answers init.
    if (type !== 'init') send(call, request.src, { type: type + '_ok', ...body, in_reply_to: msg_id });
  };

  /** @type {NodeApi['rpc']} */
  const rpc = (dest, body, options) => {
    const call = 'node.rpc(dest, body, options)';
    const timeout = options?.timeout ?? DEFAULT_TIMEOUT_MS;
    if (!(timeout > 0) || (options !== undefined && typeof options !== 'object')) {
      throw misuse(call, 'options must look like { timeout: 500 }', options);
    }
    const rpcId = nextRpcId++;
    send(call, dest, typeof body === 'object' ? { ...body, msg_id: rpcId } : body);
    // A failure should point at this call, which is off the stack by then.
    const callSite = new Error();
    return new Promise((resolve, reject) => {
      /** @param {MessageBody} [response] Missing after a timeout. */
      const settle = (response) => {
        pendingRpcs.delete(rpcId);
        platform.cancelTimer(timer);
        if (response && response.type !== 'error') return resolve(response);
        const error = new RpcError(TIMEOUT, `${dest} did not answer "${body.type}" within ${timeout} ms`);
        if (response) {
          const { code, text = '' } = response;
          const message = `${dest} answered "${body.type}" with error ${code}${text && `: ${text}`}`;
          Object.assign(error, { code, text, message, body: response });
        }
        error.stack = callSite.stack;
        reject(error);
      };
      const timer = timeout === Infinity ? undefined : platform.startTimer(settle, timeout);
      pendingRpcs.set(rpcId, settle);
    });
  };

  /** @param {MessageBody} body */
  const isRequest = (body) => body.msg_id !== undefined && body.in_reply_to === undefined;

  /** @type {(message: Message, error: unknown) => void} */
  const replyOrRethrow = (message, error) => {
    if (!(error instanceof RpcError && isRequest(message.body))) throw error;
    reply(message, { type: 'error', code: error.code, text: error.text });
  };

  /** @param {Message} message */
  const reportUnhandled = ({ src, body }) => {
    if (!unhandledTypes.has(body.type)) {
      unhandledTypes.add(body.type);
      console.warn(`No handler for "${body.type}" from ${src}. Add one with node.on("${body.type}", ...).`);
    }
    if (isRequest(body)) throw new RpcError(NOT_SUPPORTED, `${id} has no handler for "${body.type}"`);
  };

  const runInitHandlers = () => {
    if (initMessage) for (const handler of initHandlers.splice(0)) handler(initMessage);
  };

  /** @param {Message} message */
  const dispatch = (message) => {
    const handler = handlers.get(message.body.type) ?? defaultHandler;
    if (!handler && earlyMessages && earlyMessages.length < MAX_EARLY_MESSAGES) return void earlyMessages.push(message);
    try {
      const result = (handler ?? reportUnhandled)(message);
      if (result !== undefined && result instanceof Promise) result.catch((error) => replyOrRethrow(message, error));
    } catch (error) {
      replyOrRethrow(message, error);
    }
  };

  const dispatchEarlyMessages = () => {
    runInitHandlers();
    earlyMessages?.splice(0).forEach(dispatch);
  };

  /** @type {NodeApi} */
  const node = {
    id,
    ids: [...ids],
    peers: ids.filter((other) => other !== id),
    disk: createDisk(platform),
    onInit(handler) {
      initHandlers.push(checkHandler('node.onInit(handler)', handler));
      if (earlyMessages) queueMicrotask(runInitHandlers);
    },
    on(type, handler) {
      const call = 'node.on(type, handler)';
      if (typeof type !== 'string') throw misuse(call, 'type must be a string', type);
      if (handlers.has(type)) throw new Error(`${call}: "${type}" already has a handler`);
      if (type === 'init') node.onInit(handler);
      else handlers.set(type, checkHandler(call, handler));
      if (earlyMessages) queueMicrotask(dispatchEarlyMessages);
    },
    onMessage(handler) {
      if (defaultHandler) throw new Error('node.onMessage(handler) can be called only once');
      defaultHandler = checkHandler('node.onMessage(handler)', handler);
      if (earlyMessages) queueMicrotask(dispatchEarlyMessages);
    },
    send: (dest, body) => send('node.send(dest, body)', dest, body),
    reply,
    rpc,
    sleep(milliseconds) {
      if (!Number.isFinite(milliseconds)) throw misuse('node.sleep(ms)', 'ms must be a number', milliseconds);
      return new Promise((resolve) => platform.startTimer(resolve, milliseconds));
    },
    show(values) {
      if (typeof values !== 'object') throw misuse('node.show(values)', 'values must look like { term: 3 }', values);
      for (const name in values) platform.show(name, values[name]);
    },
  };
  Object.assign(globalThis, { node, RpcError });

  /** @param {string} line */
  const receive = (line) => {
    const message = parse(line);
    const { type, in_reply_to } = message.body;
    if (in_reply_to !== undefined && in_reply_to >= RPC_ID_BLOCK && in_reply_to < nextRpcId) {
      pendingRpcs.get(in_reply_to)?.(message.body);
    } else if (type === 'init') {
      send('init', message.src, { type: 'init_ok', in_reply_to: message.body.msg_id });
      initMessage = message;
      runInitHandlers();
    } else {
      dispatch(message);
    }
  };

  /** @param {Promise<void>} topLevel Settles when the program has run its last line. */
  const awaitHandlers = async (topLevel) => {
    const messages = (earlyMessages = /** @type {Message[]} */ ([]));
    await topLevel;
    earlyMessages = undefined;
    messages.forEach(dispatch);
  };
  return { receive, awaitHandlers };
};
