// The kubectl menu, the console and the sheet for pasting YAML.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inflateRawSync } from 'node:zlib';
import { axe } from './axe.mjs';
import { documentOf, linkTo } from './links.mjs';
import { slowTest } from './slow.mjs';
import { ready, skip, suite } from './support.mjs';
import { menuItem, openSettings } from './workbench.mjs';

const site = suite();

test('a pasted manifest starts a cluster, which a form scales and the console lists', async () => {
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'kubernetes' })}`);
  /** @param {string} name */
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  /** @param {string} name */
  const kubectl = async (name) => {
    await page.locator('.kubectl-open').click();
    await menuItem(page, name).click();
  };
  const editor = page.getByLabel('YAML manifest');
  const command = page.getByLabel('kubectl command');

  await kubectl('Paste YAML');
  await click('Insert an example');
  await page.getByText('Deployment web', { exact: true }).waitFor();
  const manifest = (await editor.inputValue()).replaceAll('web', 'shop');
  const invalid = manifest.replace('replicas: 4', 'replicas: <b>four</b>');
  await editor.fill(invalid);
  await page.getByText('The manifest has an error').waitFor();
  assert.match(await page.locator('.manifest-report').innerText(), /Line 6\s+spec.replicas .*<b>four<\/b>/);
  await page.keyboard.press('Escape');
  await kubectl('Paste YAML');
  assert.equal(await editor.inputValue(), invalid);
  await editor.fill(manifest);
  await page.getByText('Deployment shop', { exact: true }).waitFor();
  assert.deepEqual(await axe(page), []);
  await click('Start a new cluster');

  await openSettings(page);
  await page.getByText('Your manifest sets the replicas').waitFor();
  assert.equal(await page.locator('.drawer').getByText('Workload kind').count(), 0);

  await kubectl('Scale');
  await page.locator('.kubectl').getByLabel('Replicas').fill('2');
  await page.waitForFunction(() => document.querySelector('#kubectl-line').value === 'kubectl scale deployment/shop --replicas=2');
  await page.keyboard.press('Enter');
  await page.getByText('Command sent.').first().waitFor();

  await page.reload();
  await ready(page);
  await kubectl('Console');
  await command.and(page.locator(':focus')).fill('kubectl get deploy -w');
  await command.press('Enter');
  await command.blur();
  await skip(page, 30);
  await page.getByRole('log', { name: 'Console' }).getByText(/shop\s+2\/2/).waitFor();
  const [stage, panel] = await Promise.all(['.stage', '.kubectl-panel'].map((selector) => page.locator(selector).boundingBox()));
  assert.ok(stage.y + stage.height <= panel.y + 1, 'the console does not cover the stage');
  assert.deepEqual(await axe(page), []);
  await page.locator('.kubectl-panel').getByRole('button', { name: 'Close' }).click();
  await page.locator('.kubectl-open:focus').waitFor();
  errors.none();
});

slowTest('a link and a download leave out the secrets that saved work keeps', async () => {
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: 'kubernetes' })}`);
  const manifest = readFileSync(new URL('../../crates/protocols/systems/kubernetes/tests/kubernetes/secrets.yaml', import.meta.url), 'utf8');
  const editor = page.getByLabel('YAML manifest');
  const openSheet = async () => {
    await page.locator('.kubectl-open').click();
    await menuItem(page, 'Paste YAML').click();
  };
  const documentIn = (link) => inflateRawSync(Buffer.from(/#s=1\.([\w-]+)/.exec(link)[1], 'base64url')).toString();
  await openSheet();
  await editor.fill(manifest);
  await page.getByText('Deployment shop', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Start a new cluster', exact: true }).click();
  await page.locator('.manifest-notice').waitFor();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog');
  const link = await dialog.getByRole('textbox').first().inputValue();
  await dialog.getByRole('tab', { name: 'File' }).click();
  const row = dialog.getByRole('listitem').filter({ hasText: 'Scenario (JSON)' });
  const [download] = await Promise.all([page.waitForEvent('download'), row.getByRole('button').click()]);
  for (const text of [documentIn(link), readFileSync(await download.path(), 'utf8')]) {
    assert.match(text, /hidden-1/);
    assert.doesNotMatch(text, /hunter2/);
  }
  if (page.url().includes('#s=')) assert.doesNotMatch(documentIn(page.url()), /hunter2/);

  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await ready(page);
  await openSheet();
  assert.equal(await editor.inputValue(), manifest);
  errors.none();
});

slowTest('the address of a link with secrets is redacted, and the saved run is named after its manifest', async () => {
  const manifest = readFileSync(new URL('../../crates/protocols/systems/kubernetes/tests/kubernetes/secrets.yaml', import.meta.url), 'utf8');
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: { algorithm: 'kubernetes', manifest } })}`);
  await page.waitForURL((url) => !JSON.stringify(documentOf(url.href)).includes('hunter2'));
  await page.reload();
  await page.locator('.kubectl-open').click();
  await menuItem(page, 'Paste YAML').click();
  assert.equal(await page.getByLabel('YAML manifest').inputValue(), manifest);
  await page.getByRole('button', { name: 'Apply to this cluster' }).click();
  await page.getByRole('link', { name: 'Saved' }).click();
  await page.locator('.work-link b').getByText('web', { exact: true }).waitFor();
  await page.locator('.work-link').getByText('Service web, Service store, Deployment shop').waitFor();
  errors.none();
});

slowTest('an embed has the menu among its fault tools', async () => {
  const { page, errors } = await site.open(`?embed=1${linkTo({ version: 1, system: 'kubernetes' })}`, { viewport: { width: 720, height: 480 } });
  await page.getByRole('button', { name: 'Faults', exact: true }).click();
  await page.locator('.kubectl-open').click();
  await menuItem(page, 'Drain').click();
  await page.locator('.kubectl').getByRole('button', { name: 'Run' }).click();
  await page.getByText('Command sent.').first().waitFor();
  errors.none();
});

slowTest('a link with a manifest shows its most important warning, and leads to the others', async () => {
  const container = '{name: shop, image: "shop:v1", readynessProbe: {tcpSocket: {port: 80}}, resources: {requests: {cpu: 64}}}';
  const template = `{metadata: {labels: {app: shop}}, spec: {containers: [${container}]}}`;
  const manifest = `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec:\n  selector: {matchLabels: {app: shop}}\n  template: ${template}\n`;
  const { page, errors } = await site.open(`?autoplay=0${linkTo({ version: 1, system: { algorithm: 'kubernetes', manifest } })}`);
  const notice = page.locator('.manifest-notice');
  await notice.getByText('The pods of shop stay Pending').waitFor();
  assert.match(await notice.getByRole('status').innerText(), /\(and 1 more\)$/, 'the misspelled field counts once');
  await notice.getByRole('button', { name: 'Review the manifest' }).click();
  await page.getByRole('dialog', { name: 'Kubernetes manifest' }).waitFor();
  assert.match(await page.locator('.manifest-report').innerText(), /stay Pending[^]*Did you mean “readinessProbe”/);

  // A long text is checked after a pause in typing.
  await page.getByLabel('YAML manifest').fill(`${manifest}  replicas: many\n#${'x'.repeat(60_000)}`);
  await page.getByText('The manifest has an error').waitFor();
  await page.keyboard.press('Escape');
  await notice.getByRole('button', { name: 'Close' }).click();
  await notice.waitFor({ state: 'detached' });
  errors.none();
});
