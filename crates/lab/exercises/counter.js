let total = 0;

node.on("add", (message) => {
  const { delta } = message.body;
  total += delta;
  node.show({ total });

  // TODO: This works only if each message arrives exactly once.
  for (const peer of node.peers) {
    node.send(peer, { type: "replicate", delta });
  }
  node.reply(message, { type: "add_ok" });
});

node.on("replicate", (message) => {
  total += message.body.delta;
  node.show({ total });
});

node.on("read", (message) => {
  node.reply(message, { type: "read_ok", value: total });
});
