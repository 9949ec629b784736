// Optimistic concurrency control. The whole database is one value in lin-kv. A transaction runs on
// a copy, and commits with a compare-and-set, which fails if another transaction committed first.

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

async function readDatabase() {
  try {
    return (await node.rpc("lin-kv", { type: "read", key: "database" })).value;
  } catch (error) {
    if (error.code !== KEY_DOES_NOT_EXIST) throw error;
    return {};
  }
}

async function commit(from, to) {
  try {
    await node.rpc("lin-kv", { type: "cas", key: "database", from, to, create_if_not_exists: true });
    return true;
  } catch (error) {
    if (error.code !== PRECONDITION_FAILED) throw error;
    return false;
  }
}

node.on("txn", async (message) => {
  const isReadOnly = message.body.txn.every(([action]) => action === "r");
  for (;;) {
    const before = await readDatabase();
    const after = { ...before };
    const txn = message.body.txn.map(([action, key, element]) => {
      if (action === "r") return [action, key, after[key] ?? null];
      after[key] = [...(after[key] ?? []), element];
      return [action, key, element];
    });
    if (isReadOnly || (await commit(before, after))) return node.reply(message, { type: "txn_ok", txn });
    await node.sleep(Math.random() * 50);
  }
});
