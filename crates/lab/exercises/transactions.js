const KEY_DOES_NOT_EXIST = 20;

function read(key) {
  return node.rpc("lin-kv", { type: "read", key }).then(
    (reply) => reply.value,
    (error) => {
      if (error.code !== KEY_DOES_NOT_EXIST) throw error;
      return null;
    },
  );
}

node.on("txn", async (message) => {
  const txn = [];
  // TODO: Other transactions can run during each await.
  for (const [action, key, element] of message.body.txn) {
    const list = await read(key);
    if (action === "append") {
      const value = [...(list ?? []), element];
      await node.rpc("lin-kv", { type: "write", key, value });
    }
    txn.push([action, key, action === "r" ? list : element]);
  }
  node.reply(message, { type: "txn_ok", txn });
});
