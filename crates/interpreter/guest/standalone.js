// Connects the `node` API to standard input and output, for a program that was exported for Maelstrom.
'use strict';

const { installApi } = require('./api.js');

/**
 * `runProgram` is called when `init` arrives, so that `node.id` is known from the first line.
 * @param {(onPending: (pending: Promise<void>) => void) => void} runProgram
 */
exports.serve = (runProgram) => {
  // Standard output is reserved for messages.
  globalThis.console = new console.Console(process.stderr);
  /** @type {((line: string) => void) | undefined} */
  let receive;

  /** @param {string} line */
  const handleLine = (line) => {
    if (!receive) {
      const { body } = JSON.parse(line);
      // A faster node's message can overtake this node's init.
      if (body.type !== 'init') return void setTimeout(handleLine, 10, line);
      const api = installApi({
        id: body.node_id,
        ids: body.node_ids,
        send: (message) => process.stdout.write(`${message}\n`),
        startTimer: setTimeout,
        cancelTimer: clearTimeout,
        // Maelstrom never restarts a node and has no picture, so the disk stays in memory and nothing is shown.
        incarnation: 0,
        disk: [],
        write() {},
        async sync() {},
        show() {},
      });
      receive = api.receive;
      runProgram(api.awaitHandlers);
    }
    receive(line);
  };

  require('readline')
    .createInterface({ input: process.stdin })
    // As in netsplit, promise callbacks run between any two messages.
    .on('line', (line) => setImmediate(handleLine, line))
    .on('close', () => setImmediate(() => process.stdout.write('', () => process.exit())));
};
