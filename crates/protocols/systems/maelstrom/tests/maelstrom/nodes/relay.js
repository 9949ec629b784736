// Broadcast: the node that receives a value sends it to every peer, and retries until the peer acknowledges it.
const ATTEMPTS = Infinity;
const values = new Set();

async function relay(peer, value) {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    try {
      return await node.rpc(peer, { type: 'relay', value }, { timeout: 500 + Math.random() * 500 });
    } catch {
      console.log('no answer from', peer);
    }
  }
}

node.on('topology', (message) => node.reply(message));
node.on('read', (message) => node.reply(message, { messages: [...values] }));
node.on('broadcast', (message) => {
  console.log('new value', message.body.message);
  values.add(message.body.message);
  node.peers.forEach((peer) => relay(peer, message.body.message));
  node.reply(message);
});
node.on('relay', (message) => {
  values.add(message.body.value);
  node.reply(message);
});
