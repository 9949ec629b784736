// "Show why" in the page, and the pictures that stop on their evidence.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { axe } from './axe.mjs';
import { linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { linkToGallery, shot, suite } from './support.mjs';
import { choose, openDetails } from './workbench.mjs';

const site = suite();

const runAt = (time, algorithm, faults) => linkTo({ version: 1, duration: '20s', system: { algorithm }, faults, view: { cursor: { time } } });
const reaches = (page, seconds) => page.locator(`[data-time="${seconds * 1e9}"]`).waitFor({ state: 'attached' });

test('"Show why" goes from the fault to the harm, and replays the run with the fix', async () => {
  const partition = { at: '3s', for: '6s', kind: 'partition', groups: [['n1', 'c1']] };
  const { page, errors } = await site.open(runAt('16s', 'single_leader', [partition]));
  await reaches(page, 16);
  await page.getByText(/acknowledged writes were lost/i).first().waitFor();
  const worker = page.waitForEvent('worker');
  await page.getByRole('button', { name: 'Show why' }).click();
  await worker;
  const replay = page.getByRole('button', { name: 'Replay with “Replication” set to “Synchronous”' });
  await replay.waitFor();
  await page.getByText('The cause is the fault “Partition” at 3.000 s.').waitFor();
  assert.deepEqual((await axe(page)).map((found) => found.id), []);
  await page.getByRole('button', { name: /n1 \(the leader\) and c1 are cut off/ }).click();
  await reaches(page, 3);
  await replay.click();
  await page.locator('.explanation').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: /^Replication.*Synchronous/ }).waitFor();
  await page.locator('[data-playing=true]').waitFor({ state: 'attached' });
  errors.none();
});

slowTest("a replay's title names a setting only while the run has it", async () => {
  const partition = { at: '2s', for: '6s', kind: 'partition', groups: [['n1', 'c1']] };
  const { page, errors } = await site.open(`${linkToGallery('one-primary', [partition], '12s')}&story=0`);
  const title = 'Replay with “Replication” set to “Synchronous”';
  const chooseReplication = async (name) => {
    await page.locator('[data-setting=replication]').click();
    await page.getByRole('menuitemradio', { name: new RegExp(`^${name}`) }).click();
    await page.locator('[data-setting=replication]', { hasText: name }).waitFor();
  };
  await reaches(page, 12);
  await page.getByRole('button', { name: 'Show why' }).click();
  await page.getByRole('button', { name: title }).click({ timeout: 120_000 });
  await page.getByRole('heading', { name: title }).waitFor();
  await chooseReplication('Asynchronous');
  await shot(page, 'replay-title');
  assert.equal(await page.locator('.run-bar h1').innerText(), 'Replication');
  await chooseReplication('Synchronous');
  await page.getByRole('heading', { name: title }).waitFor();
  errors.none();
});

slowTest("a client's failure is explained from its menu, and the diagram opens on one exchange", async () => {
  const { page, errors } = await site.open(runAt('5s', 'consistent_hashing', [{ at: '1s', kind: 'crash', node: 'n2' }]));
  await reaches(page, 5);
  await choose(page, 'c2', 'Why did its request fail');
  await page.locator('.explanation').getByText(/sends the request to n2, which has crashed/).waitFor();
  await openDetails(page, 'Diagram');
  await page.locator('.spacetime[data-event]').waitFor();
  await page.getByText(/^Selected event: c2 /).waitFor();
  await page.getByRole('button', { name: 'Show all events', pressed: false }).click();
  await page.getByText(/causal past includes/).waitFor();
  await page.getByRole('button', { name: 'Back to the explanation' }).click();
  await page.locator('.explanation').waitFor();
  errors.none();
});

slowTest('a lesson announces a new run, says what an attempt missed, and ends on the open breaker', async () => {
  const document = JSON.parse(readFileSync(new URL('../../crates/lab/lessons/lesson-cascading-failures.json', import.meta.url), 'utf8'));
  const step = document.lesson.steps[6];
  const { page, errors } = await site.open(`?speed=100${linkTo({ ...document, view: { step: 7 } })}`);
  await page.locator('#app').getByText(/^New run/).waitFor();
  await page.getByRole('radio', { name: step.question.answers.find((answer) => answer.right).text, exact: true }).check();
  await page.getByRole('button', { name: 'Submit' }).click();
  await page.locator('.rail').getByRole('button', { name: 'Play', exact: true }).click();
  await page.getByText(/Still missing: “80% of requests answered within 500 ms \(this run: /).waitFor();
  for (const index of step.hints.keys()) await page.getByRole('button', { name: `Hint ${index + 1}` }).click();
  await page.getByRole('button', { name: 'Show solution' }).click();
  await page.locator('#app').getByText(/^Rewound to/).waitFor();
  await page.getByText(/^Breaker to Payments: open/).waitFor();
  errors.none();
});
