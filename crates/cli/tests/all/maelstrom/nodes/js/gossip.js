// The broadcast and g-set workloads. Nodes periodically exchange all updates that they know.
const peer = require('./lib/peer.js');

const updates = {};
let count = 0;
let isBroadcast = false;

function store({ message, element, delta }) {
  updates[`${peer.id}-${count++}`] = message ?? element ?? delta;
}

peer.on('topology', () => { isBroadcast = true; });
peer.on('broadcast', store);
peer.on('add', store);
peer.on('gossip', (body) => { Object.assign(updates, body.updates); });
peer.on('read', () => ({ [isBroadcast ? 'messages' : 'value']: exports.summarize(Object.values(updates)) }));
setInterval(() => peer.others.forEach((id) => peer.send(id, { type: 'gossip', updates })), 100);

exports.summarize = (values) => values;
