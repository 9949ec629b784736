// A minimal Maelstrom client library for Node.js.
const readline = require('readline');

const handlers = {};
const pendingCalls = new Map();
let lastMsgId = 0;

const peer = {
  id: '',
  others: [],
  /** Registers a handler. If the request has a `msg_id`, the handler's result becomes the reply. */
  on(type, handler) {
    handlers[type] = handler;
  },
  send(dest, body) {
    console.log(JSON.stringify({ src: peer.id, dest, body }));
  },
  /** Resolves with the reply's body, even if that is an error. */
  call(dest, body) {
    peer.send(dest, { ...body, msg_id: ++lastMsgId });
    return new Promise((resolve) => { pendingCalls.set(lastMsgId, resolve); });
  },
};

peer.on('init', (body) => {
  peer.id = body.node_id;
  peer.others = body.node_ids.filter((id) => id !== peer.id);
  console.error(`${peer.id} is ready`);
});

readline.createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, body } = JSON.parse(line);
  if ('in_reply_to' in body) {
    pendingCalls.get(body.in_reply_to)?.(body);
    pendingCalls.delete(body.in_reply_to);
    return;
  }
  const fields = await handlers[body.type](body);
  if ('msg_id' in body) peer.send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
});

module.exports = peer;
