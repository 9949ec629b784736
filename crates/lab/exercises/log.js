// TODO: Other nodes can't see this map, and a crash erases it.
const store = new Map();

node.on("send", async (message) => {
  const { key, msg } = message.body;
  const log = store.get(`log/${key}`) ?? [];
  store.set(`log/${key}`, [...log, msg]);
  node.reply(message, { type: "send_ok", offset: log.length });
});

node.on("poll", async (message) => {
  const msgs = {};
  for (const [key, offset] of Object.entries(message.body.offsets)) {
    const log = store.get(`log/${key}`) ?? [];
    msgs[key] = [...log.entries()].slice(offset);
  }
  node.reply(message, { type: "poll_ok", msgs });
});

node.on("commit_offsets", async (message) => {
  for (const [key, offset] of Object.entries(message.body.offsets)) {
    const previous = store.get(`committed/${key}`) ?? 0;
    store.set(`committed/${key}`, Math.max(previous, offset));
  }
  node.reply(message, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", async (message) => {
  const offsets = {};
  for (const key of message.body.keys) {
    const offset = store.get(`committed/${key}`);
    if (offset !== undefined) offsets[key] = offset;
  }
  node.reply(message, { type: "list_committed_offsets_ok", offsets });
});
