const values = new Set();
let neighbors = [];

node.on("topology", (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: "topology_ok" });
});

node.on("broadcast", (message) => {
  const value = message.body.message;
  values.add(value);
  for (const neighbor of neighbors) {
    node.send(neighbor, { type: "gossip", values: [value] });
  }
  node.reply(message, { type: "broadcast_ok" });
});

node.on("gossip", (message) => {
  // TODO: These values stop here, but every node needs them.
  for (const value of message.body.values) values.add(value);
});

node.on("read", (message) => {
  node.reply(message, { type: "read_ok", messages: [...values] });
});
