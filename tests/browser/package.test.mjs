// The package as somebody gets it: packed, installed into an empty folder, imported, compiled.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { slowTest } from './slow.mjs';
import { CLI, DIST } from './support.mjs';

let folder;
const run = (program, args) => execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

before(() => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-package-'));
  const archive = run('npm', ['pack', join(DIST, 'api'), '--silent']).trim();
  writeFileSync(join(folder, 'package.json'), '{"type":"module","private":true}');
  run('npm', ['install', `./${archive}`, '--offline', '--no-audit', '--no-fund', '--silent']);
});
after(() => rmSync(folder, { recursive: true, force: true }));

test('Node.js imports it and runs what the command line runs', () => {
  writeFileSync(join(folder, 'run.js'), `import { Lab, gallery } from 'netsplit';
    const lab = Lab.fromGallery('minority-leader');
    lab.seek(lab.duration);
    console.log(lab.traceHash, gallery().length > 50);`);
  const [hash, all] = run(process.execPath, ['run.js']).trim().split(' ');
  const right = JSON.parse(run(CLI, ['run', 'gallery:minority-leader', '--json'])).trace_hash;
  assert.equal(hash, right);
  assert.equal(all, 'true');
});

/** Raft loses acknowledged writes if most of its disks are lost, so a search for that succeeds within a few runs. */
const RAFT = { duration: '2s', system: { algorithm: 'raft', nodes: 3 }, workload: { clients: 1 } };
const LOSE_DISKS = { promise: 'durable', faults: ['disk_lost'], runs: 40 };

/** Calls `action(netsplit, ...args)` in a process that imports the installed package, and returns its result. */
function withPackage(action, ...args) {
  writeFileSync(join(folder, 'call.js'), `import * as netsplit from 'netsplit';
    console.log(JSON.stringify((${action})(netsplit, ...${JSON.stringify(args)})));`);
  return JSON.parse(run(process.execPath, ['call.js']));
}

/** The JSON that the command prints, whatever its exit code. */
function commandResult(command, scenario, options) {
  const args = [command, '-', '--json', ...options.split(' ')];
  const { stdout, stderr } = spawnSync(CLI, args, { input: JSON.stringify(scenario), encoding: 'utf8' });
  assert.ok(stdout, stderr);
  return JSON.parse(stdout);
}

slowTest('find and shrink return the same results as the command', () => {
  const find = (options) => withPackage((netsplit, ...args) => netsplit.find(...args), RAFT, options);
  const hit = find(LOSE_DISKS);
  assert.equal(hit.found, true);
  assert.deepEqual(hit, commandResult('find', RAFT, '--promise durable --faults disk_lost --runs 40'));

  const miss = find({ seeds: { from: 5, to: 50 }, runs: 2, from: '1s' });
  assert.deepEqual([miss.found, miss.runs], [false, 2]);
  assert.deepEqual(miss, commandResult('find', RAFT, '--seeds 5..50 --runs 2 --from 1s'));

  const failing = { ...RAFT, faults: [{ at: '1200ms', kind: 'disk_lost', nodes: ['n1', 'n2', 'n3'] }] };
  const shrunk = withPackage((netsplit, scenario) => netsplit.shrink(scenario, { promise: 'durable' }), failing);
  assert.deepEqual(shrunk, commandResult('shrink', failing, '--promise durable'));
  const explained = withPackage((netsplit, scenario) => netsplit.explain(scenario, { promise: 'durable' }), failing);
  assert.deepEqual(explained, commandResult('explain', failing, '--promise durable'));
});

slowTest('a search in slices reports its progress, and has a result at any time', () => {
  const { progress, early, last, whole } = withPackage(({ Search, find }, scenario, options) => {
    const search = new Search(scenario, options);
    const slices = [search.advance(1)];
    const afterOneRun = search.result();
    while (!slices.at(-1).done) slices.push(search.advance(3));
    return { progress: slices, early: afterOneRun, last: search.result(), whole: find(scenario, options) };
  }, RAFT, LOSE_DISKS);
  assert.deepEqual(progress[0], { done: false, found: false, runs: 1, max_runs: 40, shrink_runs: 0 });
  assert.deepEqual([early.found, early.runs], [false, 1]);
  assert.ok(progress.some(({ found, done }) => found && !done));
  assert.deepEqual(progress.at(-1), { done: true, found: true, runs: last.runs, max_runs: 40, shrink_runs: last.shrink_runs });
  assert.deepEqual(last, whole);
});

slowTest('guarantees lists what a search can attack', () => {
  const durable = withPackage((netsplit, scenario) => netsplit.guarantees(scenario), RAFT).find(({ id }) => id === 'durable');
  assert.equal(durable.promised, true);
  assert.ok(durable.faults.includes('crash') && !durable.faults.includes('disk_lost'));
});

slowTest('bad options throw an Error that names the cause', () => {
  const cases = [
    ['find', 'durable', /must be an object/],
    ['find', { run: 5 }, /unknown option "run"/],
    ['find', { promise: 'durabel' }, /no guarantee or invariant "durabel"/],
    ['find', { faults: 'crash' }, /^faults: expected an array/],
    ['find', { faults: ['meteor'] }, /"meteor" is not a kind of fault/],
    ['find', { runs: 0 }, /^runs: /],
    ['find', { runs: 1.5 }, /^runs: /],
    ['find', { seeds: { from: 5, to: 5 } }, /^seeds: /],
    ['find', { from: 3e9 }, /^from: the run ends at 2s/],
    ['shrink', { runs: 5 }, /unknown option "runs"/],
    ['shrink', {}, /nothing to shrink/],
  ];
  const messages = withPackage((netsplit, scenario, calls) => calls.map(([name, options]) => {
    try {
      netsplit[name](scenario, options);
      return 'no error';
    } catch (error) {
      return error instanceof Error ? error.message : 'not an Error';
    }
  }), RAFT, cases);
  cases.forEach(([, , cause], index) => assert.match(messages[index], cause));
});

slowTest('its declarations pass the strict type checker, without a browser\'s types and with them', () => {
  const tsc = join(createRequire(import.meta.url).resolve('typescript/package.json'), '../bin/tsc');
  writeFileSync(join(folder, 'lab.ts'), `import { Lab, find, shrink, type Scenario } from 'netsplit';
    const scenario: Scenario = { version: 1, system: { pattern: 'leader_election', algorithm: 'raft' } };
    const lab = new Lab(scenario);
    const at: number = lab.now;
    lab.inject({ kind: 'crash', node: 'n1' });
    const result = find(scenario, { promise: 'durable', seeds: { from: 0, to: 10 } });
    export const headline: string = result.found ? shrink(result.scenario).headline : 'nothing found';
    export const ok: number = lab.report().metrics.operations.ok + at;`);
  writeFileSync(join(folder, 'page.ts'), `import 'netsplit/embed';
    const lab = document.querySelector('netsplit-lab')!;
    await lab.seek(2);
    export const address: string = await lab.link();`);
  const strict = ['--strict', '--noEmit', '--module', 'nodenext', '--target', 'es2022'];
  for (const [file, lib] of [['lab.ts', 'es2022'], ['page.ts', 'es2022,dom']]) {
    try {
      run(process.execPath, [tsc, ...strict, '--lib', lib, file]);
    } catch (error) {
      assert.fail(`${file}: ${error.stdout}`);
    }
  }
});
