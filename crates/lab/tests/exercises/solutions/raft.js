// Raft (Ongaro and Ousterhout, 2014), without snapshots or membership changes.
// Reads go through the log too, so a deposed leader cannot return a stale value.

const HEARTBEAT_MS = 150;
const ELECTION_TIMEOUT_MS = 400;
const TEMPORARILY_UNAVAILABLE = 11;

// Persistent state. Entry 0 is a placeholder, so that every real entry has a predecessor.

let term = node.disk.get("term") ?? 0;
let votedFor = node.disk.get("votedFor") ?? null;
const log = [{ term: 0 }];
while (node.disk.get(`log/${log.length}`)) log.push(node.disk.get(`log/${log.length}`));

const lastIndex = () => log.length - 1;

function saveVote(newTerm, candidate) {
  term = newTerm;
  votedFor = candidate;
  node.disk.set("term", term);
  node.disk.set("votedFor", votedFor);
}

function append(entry) {
  node.disk.set(`log/${log.length}`, entry);
  log.push(entry);
}

function truncate(length) {
  while (log.length > length) {
    node.disk.delete(`log/${lastIndex()}`);
    log.pop();
  }
}

// Volatile state

let role = "follower";
let leader = null;
let commitIndex = 0;
let electionTimer;
const votes = new Set();
const nextIndex = {};
const matchIndex = {};
/** The requests that this leader has yet to answer, by log index. */
const waiting = new Map();

const isMajority = (count) => count > node.ids.length / 2;

function become(newRole, newLeader) {
  role = newRole;
  leader = newLeader;
  waiting.clear();
  node.show({ role, term });
}

/** Sends a message once the state that it reports is on disk. */
function send(dest, body) {
  const stamped = { ...body, term };
  node.disk.sync().then(() => node.send(dest, stamped));
}

/** Handles a message of the current term. A newer term makes this node a follower first. */
function onRaftMessage(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      saveVote(body.term, null);
      become("follower", null);
    }
    if (body.term === term) handler(src, body);
    else send(src, { type: "newer_term" });
  });
}

onRaftMessage("newer_term", () => {});

// Leader election

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(startElection, ELECTION_TIMEOUT_MS * (1 + Math.random()));
}

function startElection() {
  resetElectionTimer();
  if (role === "leader") return;
  saveVote(term + 1, node.id);
  become("candidate", null);
  votes.clear();
  for (const peer of node.peers) {
    send(peer, { type: "request_vote", lastIndex: lastIndex(), lastTerm: log.at(-1).term });
  }
  countVote(node.id);
}

onRaftMessage("request_vote", (candidate, body) => {
  const lastTerm = log.at(-1).term;
  const isUpToDate = body.lastTerm > lastTerm || (body.lastTerm === lastTerm && body.lastIndex >= lastIndex());
  if (!isUpToDate || (votedFor !== null && votedFor !== candidate)) return;
  saveVote(term, candidate);
  resetElectionTimer();
  send(candidate, { type: "vote" });
});

function countVote(voter) {
  if (role !== "candidate" || !isMajority(votes.add(voter).size)) return;
  become("leader", node.id);
  for (const id of node.ids) {
    nextIndex[id] = log.length;
    matchIndex[id] = 0;
  }
  node.peers.forEach(replicate);
}

onRaftMessage("vote", countVote);

// Log replication

function replicate(peer) {
  const prevIndex = nextIndex[peer] - 1;
  const entries = log.slice(prevIndex + 1);
  send(peer, { type: "append_entries", prevIndex, prevTerm: log[prevIndex].term, entries, commitIndex });
  // If these entries are lost, the follower rejects the next message, and they are sent again.
  nextIndex[peer] = log.length;
}

onRaftMessage("append_entries", (src, body) => {
  if (leader !== src) become("follower", src);
  resetElectionTimer();
  if (log[body.prevIndex]?.term !== body.prevTerm) return send(src, { type: "append_rejected", commitIndex });
  let index = body.prevIndex;
  for (const entry of body.entries) {
    index += 1;
    if (log[index]?.term === entry.term) continue;
    truncate(index);
    append(entry);
  }
  commitUpTo(Math.min(body.commitIndex, index));
  send(src, { type: "append_ok", index });
});

onRaftMessage("append_rejected", (follower, body) => {
  if (role !== "leader") return;
  // The follower's committed entries are certain to match the leader's.
  nextIndex[follower] = body.commitIndex + 1;
  replicate(follower);
});

function countReplica(replica, { index }) {
  if (role !== "leader") return;
  matchIndex[replica] = Math.max(matchIndex[replica], index);
  const copies = node.ids.filter((id) => matchIndex[id] >= index).length;
  // An entry of an earlier term can still be overwritten, even if a majority has it.
  if (isMajority(copies) && log[index].term === term) commitUpTo(index);
}

onRaftMessage("append_ok", countReplica);

function commitUpTo(index) {
  while (commitIndex < index) {
    commitIndex += 1;
    const reply = apply(log[commitIndex].request);
    if (waiting.has(commitIndex)) node.reply(waiting.get(commitIndex), reply);
    waiting.delete(commitIndex);
  }
}

// The key-value store

const store = new Map();

function apply({ type, key, value, from, to }) {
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

async function propose(message) {
  const entry = { term, request: message.body };
  append(entry);
  const index = lastIndex();
  waiting.set(index, message);
  node.peers.forEach(replicate);
  await node.disk.sync();
  if (term === entry.term) countReplica(node.id, { index });
}

for (const type of ["read", "write", "cas"]) {
  node.on(type, (message) => {
    if (role === "leader") return propose(message);
    if (leader === null) return node.reply(message, { type: "error", code: TEMPORARILY_UNAVAILABLE });
    node.rpc(leader, message.body).then(
      (reply) => node.reply(message, reply),
      ({ code }) => node.reply(message, { type: "error", code }),
    );
  });
}

node.onInit(() => {
  become("follower", null);
  resetElectionTimer();
  setInterval(() => {
    if (role === "leader") node.peers.forEach(replicate);
  }, HEARTBEAT_MS);
});
