// The design that the hints describe: the node's name, and a counter that is synced before each reply.

let counter = node.disk.get("counter") ?? 0;

node.on("generate", async (message) => {
  counter += 1;
  const id = `${node.id}-${counter}`;
  node.disk.set("counter", counter);
  await node.disk.sync();
  node.reply(message, { type: "generate_ok", id });
});
