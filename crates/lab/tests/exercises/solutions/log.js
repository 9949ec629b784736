// The nodes keep no state. Each log is one list in lin-kv, and a message's offset is its index.

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

async function read(key, fallback) {
  try {
    return (await node.rpc("lin-kv", { type: "read", key })).value;
  } catch (error) {
    if (error.code !== KEY_DOES_NOT_EXIST) throw error;
    return fallback;
  }
}

/** Replaces a key's value with `change(value)`, and returns the old value. */
async function update(key, fallback, change) {
  for (;;) {
    const from = await read(key, fallback);
    try {
      await node.rpc("lin-kv", { type: "cas", key, from, to: change(from), create_if_not_exists: true });
      return from;
    } catch (error) {
      if (error.code !== PRECONDITION_FAILED) throw error;
    }
  }
}

node.on("send", async (message) => {
  const { key, msg } = message.body;
  const before = await update(`log/${key}`, [], (log) => [...log, msg]);
  node.reply(message, { type: "send_ok", offset: before.length });
});

node.on("poll", async (message) => {
  const msgs = {};
  for (const [key, offset] of Object.entries(message.body.offsets)) {
    const log = await read(`log/${key}`, []);
    msgs[key] = [...log.entries()].slice(offset);
  }
  node.reply(message, { type: "poll_ok", msgs });
});

node.on("commit_offsets", async (message) => {
  await update("committed", {}, (committed) => {
    const merged = { ...committed };
    for (const [key, offset] of Object.entries(message.body.offsets)) {
      merged[key] = Math.max(merged[key] ?? 0, offset);
    }
    return merged;
  });
  node.reply(message, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", async (message) => {
  const committed = Object.entries(await read("committed", {}));
  const offsets = Object.fromEntries(committed.filter(([key]) => message.body.keys.includes(key)));
  node.reply(message, { type: "list_committed_offsets_ok", offsets });
});
