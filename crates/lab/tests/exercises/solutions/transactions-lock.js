// Pessimistic concurrency control. A lock in lin-kv guards the database, and names the node that
// holds it, so that the node can free it after a restart.

const call = (body) => node.rpc("lin-kv", body);
const read = (key, fallback) => call({ type: "read", key }).then((reply) => reply.value, () => fallback);
const lock = () => call({ type: "cas", key: "lock", from: "", to: node.id, create_if_not_exists: true }).catch(lock);
const unlock = () => call({ type: "write", key: "lock", value: "" });

node.onInit(async () => {
  const holder = await read("lock", "");
  if (holder === node.id) await unlock();
});

node.on("txn", async (message) => {
  await lock();
  const database = await read("database", {});
  const txn = message.body.txn.map(([action, key, element]) => {
    if (action === "r") return [action, key, database[key] ?? null];
    database[key] = [...(database[key] ?? []), element];
    return [action, key, element];
  });
  await call({ type: "write", key: "database", value: database });
  await unlock();
  node.reply(message, { type: "txn_ok", txn });
});
