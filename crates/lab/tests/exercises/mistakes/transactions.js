// Mistake: makes each append atomic, but not the transaction. No append is lost, but other
// transactions see half-finished work.

function read(key) {
  return node.rpc("lin-kv", { type: "read", key }).then((reply) => reply.value, () => null);
}

async function append(key, element) {
  const from = (await read(key)) ?? [];
  await node
    .rpc("lin-kv", { type: "cas", key, from, to: [...from, element], create_if_not_exists: true })
    .catch(() => append(key, element));
}

node.on("txn", async (message) => {
  const txn = [];
  for (const [action, key, element] of message.body.txn) {
    if (action === "append") await append(key, element);
    txn.push([action, key, action === "r" ? await read(key) : element]);
  }
  node.reply(message, { type: "txn_ok", txn });
});
