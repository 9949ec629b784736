const store = new Map();

node.on("txn", (message) => {
  const txn = [];
  for (const [action, key, value] of message.body.txn) {
    if (action === "w") store.set(key, value);
    txn.push([action, key, store.get(key) ?? null]);
  }

  // TODO: Nodes can apply concurrent transactions in different orders.
  const writes = txn.filter(([action]) => action === "w");
  for (const peer of node.peers) {
    node.send(peer, { type: "replicate", writes });
  }
  node.reply(message, { type: "txn_ok", txn });
});

node.on("replicate", (message) => {
  for (const [, key, value] of message.body.writes) store.set(key, value);
});
