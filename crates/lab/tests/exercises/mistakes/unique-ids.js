// Mistake: never syncs the counter, so it survives a killed process but not a power failure.

node.on("generate", (message) => {
  const counter = (node.disk.get("counter") ?? 0) + 1;
  node.disk.set("counter", counter);
  node.reply(message, { type: "generate_ok", id: `${node.id}-${counter}` });
});
