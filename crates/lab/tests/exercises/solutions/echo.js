node.on("echo", (message) => {
  node.reply(message, { type: "echo_ok", echo: message.body.echo });
});
