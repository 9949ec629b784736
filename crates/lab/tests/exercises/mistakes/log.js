// Mistake: reads a log and writes it back. Two concurrent sends get the same offset, and one of
// them overwrites the other.

function read(key, fallback) {
  return node.rpc("lin-kv", { type: "read", key }).then((reply) => reply.value, () => fallback);
}

node.on("send", async (message) => {
  const key = `log/${message.body.key}`;
  const log = await read(key, []);
  await node.rpc("lin-kv", { type: "write", key, value: [...log, message.body.msg] });
  node.reply(message, { type: "send_ok", offset: log.length });
});

node.on("poll", async (message) => {
  const msgs = {};
  for (const [key, offset] of Object.entries(message.body.offsets)) {
    msgs[key] = [...(await read(`log/${key}`, [])).entries()].slice(offset);
  }
  node.reply(message, { type: "poll_ok", msgs });
});

node.on("commit_offsets", async (message) => {
  const value = { ...(await read("committed", {})), ...message.body.offsets };
  await node.rpc("lin-kv", { type: "write", key: "committed", value });
  node.reply(message, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", async (message) => {
  const committed = Object.entries(await read("committed", {}));
  const offsets = Object.fromEntries(committed.filter(([key]) => message.body.keys.includes(key)));
  node.reply(message, { type: "list_committed_offsets_ok", offsets });
});
