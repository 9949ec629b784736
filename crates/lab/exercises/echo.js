// Every node runs its own copy of this program.

node.on("echo", (message) => {
  console.log(message.src, "sent", message.body);

  // TODO: Send back the text that the client sent.
  node.reply(message, { type: "echo_ok", echo: "Hello!" });
});
