const store = new Map();

// The state machine: applies a request and returns the reply.
function apply(request) {
  const { type, key, value, from, to } = request;
  if (type === "write") {
    store.set(key, value);
    return { type: "write_ok" };
  }
  if (!store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, to);
  return { type: "cas_ok" };
}

// TODO: Elect a leader, and a new one when it fails.
let leader = "n0";

node.onInit(() => {
  node.show({ role: node.id === leader ? "leader" : "follower" });
});

for (const type of ["read", "write", "cas"]) {
  node.on(type, (message) => {
    if (node.id === leader) {
      // TODO: Replicate the request to a majority before applying it.
      node.reply(message, apply(message.body));
    } else {
      node.rpc(leader, message.body).then(
        (reply) => node.reply(message, reply),
        ({ code }) => node.reply(message, { type: "error", code }),
      );
    }
  });
}
