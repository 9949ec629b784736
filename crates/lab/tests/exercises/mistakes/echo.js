// Mistake: returns the whole body instead of its `echo` field.

node.on("echo", (message) => {
  node.reply(message, { type: "echo_ok", echo: message.body });
});
