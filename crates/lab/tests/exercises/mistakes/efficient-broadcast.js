// Mistake: also sends each value back to the neighbor that it came from, which doubles the traffic.

const values = new Set();
let neighbors = [];

function deliver(neighbor, value) {
  node.rpc(neighbor, { type: "broadcast", message: value }).catch(() => deliver(neighbor, value));
}

node.on("topology", (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: "topology_ok" });
});

node.on("broadcast", (message) => {
  node.reply(message, { type: "broadcast_ok" });
  const value = message.body.message;
  if (values.has(value)) return;
  values.add(value);
  for (const neighbor of neighbors) deliver(neighbor, value);
});

node.on("read", (message) => node.reply(message, { type: "read_ok", messages: [...values] }));
