const elements = new Set();

node.on("add", (message) => {
  const { element } = message.body;
  elements.add(element);

  // TODO: A peer that misses this message never gets the element.
  for (const peer of node.peers) {
    node.send(peer, { type: "replicate", element });
  }
  node.reply(message, { type: "add_ok" });
});

node.on("replicate", (message) => {
  elements.add(message.body.element);
});

node.on("read", (message) => {
  node.reply(message, { type: "read_ok", value: [...elements] });
});
