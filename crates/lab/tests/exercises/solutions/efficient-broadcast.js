// Each value crosses each edge of the tree once, and is sent again only if it is not acknowledged.

const TIMEOUT_MS = 500;

const values = new Set();
let neighbors = [];

function deliver(neighbor, value) {
  node
    .rpc(neighbor, { type: "broadcast", message: value }, { timeout: TIMEOUT_MS })
    .catch(() => deliver(neighbor, value));
}

node.on("topology", (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: "topology_ok" });
});

node.on("broadcast", (message) => {
  // A duplicate needs an acknowledgment too, because the first one may have been lost.
  node.reply(message, { type: "broadcast_ok" });
  const value = message.body.message;
  if (values.has(value)) return;
  values.add(value);
  for (const neighbor of neighbors) {
    if (neighbor !== message.src) deliver(neighbor, value);
  }
});

node.on("read", (message) => node.reply(message, { type: "read_ok", messages: [...values] }));
