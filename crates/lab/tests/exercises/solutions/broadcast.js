// Anti-entropy: each node regularly sends all of its values to its neighbors, so the next round
// makes up for any message that is lost.

const values = new Set();
let neighbors = [];

node.on("topology", (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: "topology_ok" });
});

node.on("broadcast", (message) => {
  values.add(message.body.message);
  node.reply(message, { type: "broadcast_ok" });
});

setInterval(() => {
  for (const neighbor of neighbors) node.send(neighbor, { type: "gossip", values: [...values] });
}, 1000);

node.on("gossip", (message) => {
  for (const value of message.body.values) values.add(value);
});

node.on("read", (message) => node.reply(message, { type: "read_ok", messages: [...values] }));
