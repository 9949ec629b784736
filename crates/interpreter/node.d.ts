// The API of a node written for netsplit. docs/node-api.md explains it.

/** The contents of a message. Every field must be a JSON value. */
interface MessageBody {
  type: string;
  /** Identifies a request among those of its sender. */
  msg_id?: number;
  /** The `msg_id` of the request that this message answers. */
  in_reply_to?: number;
  [field: string]: any;
}

/** A message in Maelstrom's format. */
interface Message {
  src: string;
  dest: string;
  body: MessageBody;
}

/** An error reply or a timeout. If a request's handler throws one, the sender gets an error reply. */
declare class RpcError extends Error {
  constructor(code: number, text?: string);
  /** One of Maelstrom's error codes, such as 0 (timeout), 20 (key does not exist) or 22 (precondition failed). */
  code: number;
  text: string;
  /** The body of the error reply, if there was one. */
  body?: MessageBody;
}

/** A key-value store that survives crashes. */
interface NodeDisk {
  /** Returns a copy of the key's value, or `undefined`. */
  get(key: string | number): any;
  /** Stores a copy of a JSON value. A power failure can lose it until `sync` completes. */
  set(key: string | number, value: unknown): void;
  /** Removes a key. */
  delete(key: string | number): void;
  /** Returns all keys, sorted as strings. */
  keys(): string[];
  /** Resolves when all writes so far are durable. */
  sync(): Promise<void>;
}

interface NodeApi {
  /** This node's name, such as "n0". */
  readonly id: string;
  /** The names of all nodes, including this one. */
  readonly ids: string[];
  /** The names of all other nodes. */
  readonly peers: string[];
  /** A key-value store that survives crashes. */
  readonly disk: NodeDisk;
  /** Calls the handler when the node starts, and after each restart. */
  onInit(handler: (message: Message) => unknown): void;
  /** Handles messages of one type. */
  on(type: string, handler: (message: Message) => unknown): void;
  /** Handles the messages that no other handler takes. */
  onMessage(handler: (message: Message) => unknown): void;
  /** Sends a message, which the network may lose. */
  send(dest: string, body: MessageBody): void;
  /** Answers a request. The type defaults to the request's type plus "_ok". */
  reply(request: Message, body?: Partial<MessageBody>): void;
  /** Sends a request and resolves with the reply's body. Rejects with an RpcError on an error reply or a timeout (default 1000 ms). */
  rpc(dest: string, body: MessageBody, options?: { timeout?: number }): Promise<MessageBody>;
  /** Resolves after this many milliseconds of simulated time. */
  sleep(milliseconds: number): Promise<void>;
  /** Shows values on this node in the picture. Other names keep their values, and `undefined` removes one. */
  show(values: Record<string, unknown>): void;
}

declare const node: NodeApi;
