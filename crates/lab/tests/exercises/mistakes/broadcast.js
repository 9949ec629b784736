// Mistake: forwards each value only once, so nothing makes up for a lost message.

const values = new Set();
let neighbors = [];

function spread(value) {
  if (values.has(value)) return;
  values.add(value);
  for (const neighbor of neighbors) node.send(neighbor, { type: "gossip", value });
}

node.on("topology", (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: "topology_ok" });
});

node.on("broadcast", (message) => {
  spread(message.body.message);
  node.reply(message, { type: "broadcast_ok" });
});

node.on("gossip", (message) => spread(message.body.value));

node.on("read", (message) => node.reply(message, { type: "read_ok", messages: [...values] }));
