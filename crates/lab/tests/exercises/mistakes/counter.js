// Mistake: retries each delta until it is acknowledged. Addition is not idempotent, so a lost
// acknowledgment makes the peer count the delta twice.

let total = 0;

function deliver(peer, delta) {
  node.rpc(peer, { type: "replicate", delta }).catch(() => deliver(peer, delta));
}

node.on("add", (message) => {
  total += message.body.delta;
  for (const peer of node.peers) deliver(peer, message.body.delta);
  node.reply(message, { type: "add_ok" });
});

node.on("replicate", (message) => {
  total += message.body.delta;
  node.reply(message, { type: "replicate_ok" });
});

node.on("read", (message) => node.reply(message, { type: "read_ok", value: total }));
