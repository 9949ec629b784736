// Fills a scorecard's cells in another page. The app has its own workers for that.

/** @import { Host } from '../figure/protocol.d.ts' */
/** @import { Table } from './table.d.ts' */

/** The most workers that one scorecard starts. */
const MAX_LANES = 4;
let nextLane = 1;

/**
 * Shows a table in a `<netsplit-scorecard>`, and measures its empty cells. Returns a function that stops the measuring.
 * @param {HTMLElement} view
 * @param {{ table: Table, source: string, host: Host, language: string, fail: (error: unknown) => void }} job
 */
export function measure(view, { table, source, host, language, fail }) {
  /** @type {ReturnType<Host['connect']>[]} */
  let workers = [];
  const show = () => {
    view.setAttribute('table', JSON.stringify(table));
    view.setAttribute('measuring', String(workers.length > 0));
  };
  const stop = () => {
    workers.forEach((worker) => worker.close?.());
    workers = [];
  };
  const start = async () => {
    const waiting = [...table.cells.keys()].filter((cell) => !table.cells[cell]);
    const length = Math.min(navigator.hardwareConcurrency, MAX_LANES, waiting.length);
    const own = Array.from({ length }, () => host.connect(language, nextLane++));
    workers = own;
    show();
    try {
      await Promise.all(own.map(async (worker) => {
        for (let cell = waiting.shift(); cell !== undefined && workers === own; cell = waiting.shift()) {
          table.cells[cell] = await worker.ask({ type: 'measure', id: 0, source, cell });
          show();
        }
      }));
    } catch (error) {
      if (workers === own) fail(error);
    }
    if (workers === own) stop();
    show();
  };
  view.addEventListener('change', () => (workers.length > 0 ? stop() : start()));
  start();
  return stop;
}
