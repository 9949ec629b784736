// Each node has its own counter, and a restart resets it.
let counter = 0;

node.on("generate", (message) => {
  counter += 1;
  node.show({ counter });

  // TODO: Return an ID that no node has returned before.
  node.reply(message, { type: "generate_ok", id: counter });
});
