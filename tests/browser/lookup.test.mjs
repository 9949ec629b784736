// The lookup (Ctrl+K), and the part that holds it and the pages. Its ranking is tested in web/src/site/pages/lookup/tests.rs.

import assert from 'node:assert/strict';
import test from 'node:test';
import { axe } from './axe.mjs';
import { slowTest } from './slow.mjs';
import { ready, suite } from './support.mjs';

const site = suite();
const PART = /netsplit-web_pages\.wasm/;

const field = (page) => page.getByRole('combobox', { name: /^(Search|Suchen|Buscar)$/ });
const option = (page, name) => page.locator('.lookup').getByRole('option', { name }).first();
const closed = (page) => page.locator('.lookup').waitFor({ state: 'detached' });

async function lookUp(page, query, expected) {
  await page.keyboard.press('Control+k');
  await field(page).fill(query);
  await option(page, expected).waitFor();
}

test('letters typed during the download are kept, and Enter opens the story of a system', async () => {
  const { page, errors } = await site.open('?scenario=lesson-cap');
  let onTyped;
  const isTyped = new Promise((resolve) => { onTyped = resolve; });
  await page.route(PART, (route) => isTyped.then(() => route.continue()));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kaf');
  onTyped();
  await option(page, /^Apache Kafka/).waitFor();
  await page.keyboard.type('ka');
  assert.equal(await field(page).inputValue(), 'kafka');
  await page.keyboard.press('Enter');
  await page.locator('.app.story').waitFor();
  assert.match(page.url(), /scenario=kafka-failover/);
  await page.goBack();
  await page.locator('.app.taught').waitFor();
  errors.none();
});

slowTest('the home page leads to a workbench, and from there to an exercise and the glossary', async () => {
  const { page, errors } = await site.open('', { first: true });
  await lookUp(page, 'etcd', 'Open etcd in the workbench');
  await page.keyboard.press('ArrowDown');
  assert.match(await page.locator('.lookup [aria-selected=true]').textContent(), /workbench/);
  await page.keyboard.press('Enter');
  await closed(page);
  await page.locator('.app:not(.first,.story)').waitFor();
  await page.locator('.app').getByText('etcd').first().waitFor({ state: 'attached' });
  await lookUp(page, 'unique ids', /Unique IDs/);
  await option(page, /Unique IDs/).click();
  await page.locator('code-editor .cm-content').click();
  await lookUp(page, 'write skew', /^Write skew/);
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => document.activeElement.tagName === 'CODE-EDITOR');
  await lookUp(page, 'write skew', /^Write skew/);
  await page.locator('.lookup').getByRole('option', { name: /^Write skew(?! leaves)/ }).first().click();
  await page.waitForFunction(() => document.activeElement.id === 'glossary/write-skew');
  errors.none();
});

slowTest('above the gallery it is accessible, names what is not covered, and returns the focus', async () => {
  const { page, errors } = await site.open('#gallery');
  await page.locator('.pagefind').focus();
  await lookUp(page, 'replica', /^Replica/);
  assert.deepEqual(await axe(page, { within: ['.lookup'] }), []);
  await field(page).fill('Tendermint');
  await page.getByText('netsplit does not cover “Tendermint”.').waitFor();
  await page.keyboard.press('Escape');
  await closed(page);
  await page.waitForFunction(() => document.activeElement.matches('.pagefind'));
  await lookUp(page, 'k8s', /^Kubernetes/);
  await option(page, 'Show all matching stories').click();
  await page.locator('[data-scenario=kubernetes-budget]').waitFor();
  assert.equal(await page.locator('.pagefind').inputValue(), 'k8s');
  errors.none();
});

slowTest('it understands German and Spanish, and English terms in both', async () => {
  for (const [lang, queries] of [
    ['de', [['Netzwerkpartitionen', /^Netzwerkpartition/], ['clock skew', /Uhr/], ['Kafka verliert Nachrichten', /acks=all/]]],
    ['es', [['particiones de red', /^Partición de red/], ['load balancer', /[Bb]alanceador/], ['elección de líder', /Raft/]]],
  ]) {
    const { page, errors } = await site.open(`?lang=${lang}#course`);
    await page.keyboard.press('/');
    for (const [query, expected] of queries) {
      await field(page).fill(query);
      await option(page, expected).waitFor();
    }
    errors.none();
  }
});

slowTest('a failed download is reported, and the next try works', async () => {
  const { page } = await site.page();
  // One route lasts for the whole test, so that no download overlaps with turning interception on or off.
  let isBlocked = true;
  await page.route(PART, (route) => (isBlocked ? route.abort() : route.continue()));
  await page.goto(`${site.server.url}?scenario=lesson-cap`);
  await ready(page);
  await page.keyboard.press('Control+k');
  await page.getByText('Part of netsplit failed to load.').first().waitFor();
  isBlocked = false;
  await lookUp(page, 'raft', /^Raft/);
});
