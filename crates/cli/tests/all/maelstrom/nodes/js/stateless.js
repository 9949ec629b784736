// The echo and unique-ids workloads.
const peer = require('./lib/peer');

let count = 0;
peer.on('echo', ({ echo }) => ({ echo }));
// A restart resets the counter, so this node fails under the crash nemesis.
peer.on('generate', () => ({ id: `${peer.id}-${count++}` }));
