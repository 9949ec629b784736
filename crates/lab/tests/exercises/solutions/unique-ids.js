// An ID consists of the node's name, the number of times that it has started, and a counter.
// This takes one disk sync per start, instead of one per ID.

const incarnation = (node.disk.get("incarnation") ?? 0) + 1;
node.disk.set("incarnation", incarnation);
const saved = node.disk.sync();
let counter = 0;

node.on("generate", async (message) => {
  await saved;
  counter += 1;
  node.show({ incarnation, counter });
  node.reply(message, { type: "generate_ok", id: `${node.id}-${incarnation}-${counter}` });
});
