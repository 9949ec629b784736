// Mistake: failover without a majority. The first node that seems to be alive is the leader, so a
// partition produces a leader on each side.

const store = new Map();
const lastHeartbeat = {};

function apply({ type, key, value, from, to }) {
  if (type === "write") {
    store.set(key, value);
    return { type: "write_ok" };
  }
  if (!store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, to);
  return { type: "cas_ok" };
}

node.onInit(() => {
  for (const peer of node.peers) {
    lastHeartbeat[peer] = Date.now();
    setInterval(() => node.send(peer, { type: "heartbeat" }), 200);
  }
});

node.on("heartbeat", ({ src }) => {
  lastHeartbeat[src] = Date.now();
});

node.on("replicate", ({ body }) => {
  apply(body.request);
});

for (const type of ["read", "write", "cas"]) {
  node.on(type, (message) => {
    const leader = node.ids.find((id) => id === node.id || Date.now() - lastHeartbeat[id] < 500);
    if (leader === node.id) {
      for (const peer of node.peers) node.send(peer, { type: "replicate", request: message.body });
      node.reply(message, apply(message.body));
    } else {
      node.rpc(leader, message.body).then(
        (reply) => node.reply(message, reply),
        ({ code }) => node.reply(message, { type: "error", code }),
      );
    }
  });
}
