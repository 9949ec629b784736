// The scenario and the measurements that code-speed.mjs and code-stalls.mjs share.

import { readFileSync } from 'node:fs';

/** Forwards each new value to its neighbors, and repeats that until they acknowledge it. */
const code = `const values = new Set();
  let neighbors = [];
  const forward = (peer, value) => node.rpc(peer, { type: 'broadcast', message: value }).catch(() => forward(peer, value));
  node.on('topology', (request) => { neighbors = request.body.topology[node.id]; node.reply(request); });
  node.on('read', (request) => node.reply(request, { messages: [...values] }));
  node.on('broadcast', (request) => {
    node.reply(request);
    if (values.has(request.body.message)) return;
    values.add(request.body.message);
    for (const peer of neighbors) if (peer !== request.src) forward(peer, request.body.message);
  });`;

/** A broadcast among 25 nodes, with 100 requests a second. */
export const broadcastScenario = (topology, seconds) => ({
  version: 1,
  seed: 1,
  // The final reads come 10 s after the last request.
  duration: `${seconds + 11}s`,
  system: { pattern: 'code', algorithm: 'code_broadcast', nodes: 25, params: { topology }, code },
  network: { latency: '100ms' },
  workload: { clients: 25, rate: 100, stop: `${seconds}s` },
});

/** Returns a process's CPU time and peak resident memory, or undefined if it has ended. */
export function usage(pid) {
  try {
    const [userTicks, systemTicks] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').slice(11).map(Number);
    const [, kilobytes] = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
    return { cpuSeconds: (userTicks + systemTicks) / 100, megabytes: kilobytes * 1024 / 1e6 };
  } catch {
    return undefined;
  }
}

/** Returns the usage of the browser's busiest tab. */
export async function tabUsage(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const [tab] = processInfo.filter(({ type }) => type === 'renderer').sort((a, b) => b.cpuTime - a.cpuTime);
  return usage(tab.id);
}
