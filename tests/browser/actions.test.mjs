// A system's own actions, and the parts of the page that change for a system without clients.

import assert from 'node:assert/strict';
import { slowTest } from './slow.mjs';
import { suite } from './support.mjs';
import { choose, inspect, openDetails } from './workbench.mjs';

const site = suite();
const SPARK = '?scenario=spark-four-hosts&story=0&autoplay=0';

slowTest('an executor can be killed from its host\'s menu and from the inspector', async () => {
  const { page, errors } = await site.open(SPARK);
  const inspector = page.locator('.ins');
  await inspect(page, 'driver1');
  assert.ok(await inspector.getByRole('button', { name: 'Submit the job again' }).isDisabled());
  assert.equal(await inspector.getByRole('button', { name: 'Kill the executor' }).count(), 0);
  await inspect(page, 'host1');
  await inspector.getByRole('button', { name: 'Kill the executor' }).click();
  await inspector.getByText('0 tasks').first().waitFor();
  await inspect(page, 'host2');
  await inspector.getByText('1 task', { exact: true }).first().waitFor();
  await choose(page, 'host2', 'Kill the executor');
  await inspector.getByText('0 tasks').first().waitFor();
  errors.none();
});

slowTest('the dashboard of a system without clients does not query requests', async () => {
  const { page, errors } = await site.open(SPARK);
  await openDetails(page, 'Dashboard');
  await page.locator('.dashboard-add').click();
  assert.equal(await page.locator('.dashboard textarea').first().inputValue(), 'sum(up)');
  assert.equal(await page.locator('.query-examples select > option[value*=http_request]').count(), 0);
  errors.none();
});
