// Starts a worker for a sweep or a search. It runs the same program as the page. The first message has the script's URL, the
// compiled WebAssembly, the translations and the runner's setup. The program handles all later messages.
addEventListener('message', async ({ data }) => {
  try {
    Object.assign(globalThis, {
      netsplitWords: data.words,
      netsplitRunner: data.runner,
      netsplitInterpreter: data.interpreter,
      netsplitWorkerCount: data.workerCount,
    });
    const { default: start } = await import(data.script);
    await start({ module_or_path: data.module });
  } catch (error) {
    postMessage(`trouble ${error}`);
  }
}, { once: true });
