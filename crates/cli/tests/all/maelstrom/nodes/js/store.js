// The lin-kv, kafka and transaction workloads, on top of the lin-kv service.
const peer = require('./lib/peer');

/** Atomically applies `change` to the object that is stored under `key`, and returns its result. */
async function update(key, change) {
  for (;;) {
    const { value: from = '{}' } = await peer.call('lin-kv', { type: 'read', key });
    const state = JSON.parse(from);
    const result = change(state);
    const reply = await peer.call('lin-kv', { type: 'cas', key, from, to: JSON.stringify(state), create_if_not_exists: true });
    if (reply.type === 'cas_ok') return result;
  }
}

for (const type of ['read', 'write', 'cas']) peer.on(type, (body) => peer.call('lin-kv', body));

peer.on('txn', ({ txn }) => update('data', (data) => ({
  txn: txn.map(([action, key, value]) => {
    if (action === 'r') return [action, key, data[key] ?? null];
    data[key] = action === 'w' ? value : [...data[key] ?? [], value];
    return [action, key, value];
  }),
})));

peer.on('send', ({ key, msg }) => update('logs', (logs) => {
  const log = logs[key] ??= [];
  return { offset: log.push([log.length, msg]) - 1 };
}));
peer.on('poll', ({ offsets }) => update('logs', (logs) => ({
  msgs: Object.fromEntries(Object.entries(offsets).map(([key, offset]) => [key, (logs[key] ?? []).slice(offset)])),
})));
peer.on('commit_offsets', ({ offsets }) => update('commits', (commits) => {
  for (const [key, offset] of Object.entries(offsets)) commits[key] = Math.max(offset, commits[key] ?? 0);
}));
peer.on('list_committed_offsets', ({ keys }) => update('commits', (commits) => ({
  offsets: Object.fromEntries(Object.entries(commits).filter(([key]) => keys.includes(key))),
})));
