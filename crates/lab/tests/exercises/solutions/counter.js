// A PN-counter. Each node has two sums that only grow: its increments and its decrements.
// Merging takes the maximum of each sum, so the order and the number of merges do not matter.

const sums = node.disk.get("sums") ?? {};

function sumsOf(id) {
  return (sums[id] ??= { up: 0, down: 0 });
}

function total() {
  return Object.values(sums).reduce((sum, { up, down }) => sum + up - down, 0);
}

node.on("add", async (message) => {
  const { delta } = message.body;
  sumsOf(node.id)[delta >= 0 ? "up" : "down"] += Math.abs(delta);
  node.disk.set("sums", sums);
  await node.disk.sync();
  node.reply(message, { type: "add_ok" });
});

setInterval(async () => {
  // Send only what is on disk. Otherwise, after a power failure, a peer could hold a higher sum
  // for this node than the node itself, which would hide its next additions.
  const snapshot = JSON.parse(JSON.stringify(sums));
  await node.disk.sync();
  for (const peer of node.peers) node.send(peer, { type: "merge", sums: snapshot });
}, 1000);

node.on("merge", (message) => {
  for (const [id, theirs] of Object.entries(message.body.sums)) {
    const ours = sumsOf(id);
    ours.up = Math.max(ours.up, theirs.up);
    ours.down = Math.max(ours.down, theirs.down);
  }
  node.show({ total: total() });
});

node.on("read", (message) => node.reply(message, { type: "read_ok", value: total() }));
