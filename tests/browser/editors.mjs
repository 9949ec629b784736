// For each kind of work: where it starts, how to leave a mark in it, and how to read that mark back.

import { linkTo } from './links.mjs';
import { QUIZ_STORY } from './quiz.mjs';
import { menuItem, runMenu } from './workbench.mjs';

export const button = (page, name) => page.getByRole('button', { name, exact: true });
export const field = (page, name) => page.getByRole('textbox', { name, exact: true });

/** Somebody else's design. */
export const SHOP = linkTo({
  version: 1,
  title: 'Shop',
  systems: [{ name: 'users', system: 'users', params: { rate: 5 }, calls: 'shop' }, { name: 'shop', system: 'service' }],
  view: { cursor: { time: '0s', events: 0 } },
});

async function inManifestSheet(page, use) {
  await button(page, 'kubectl').click();
  await menuItem(page, 'Paste YAML').click();
  const result = await use(page.locator('.manifest textarea'));
  await page.keyboard.press('Escape');
  await page.locator('.manifest').waitFor({ state: 'detached' });
  return result;
}

export const EDITORS = {
  Designs: {
    address: SHOP,
    async write(page, mark) {
      await runMenu(page, 'Rename');
      await page.locator('.menu input').fill(mark);
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { name: mark, exact: true }).waitFor();
    },
    read: (page) => page.locator('.design .run-bar h1').innerText(),
  },
  Stories: {
    address: linkTo(QUIZ_STORY),
    start: (page) => button(page, 'Edit a copy').click(),
    write: (page, mark) => field(page, 'Caption').fill(mark),
    read: (page) => field(page, 'Caption').inputValue(),
  },
  Code: {
    address: '#code',
    async write(page, mark) {
      await page.locator('.cm-content').press('ControlOrMeta+a');
      await page.keyboard.insertText(`// ${mark}`);
      await page.locator(`code-editor[data-text="// ${mark}"]`).waitFor();
    },
    read: async (page) => (await page.locator('.cm-content').innerText()).slice(3).trim(),
  },
  'SQL scripts': {
    address: linkTo({ version: 1, system: 'isolation' }),
    write: (page, mark) => field(page, 'Session A').fill(mark),
    read: (page) => field(page, 'Session A').inputValue(),
  },
  'Kubernetes manifests': {
    address: linkTo({ version: 1, system: 'kubernetes', view: { cursor: { time: '0s', events: 0 } } }),
    write: (page, mark) => inManifestSheet(page, (text) => text.fill(mark)),
    read: (page) => inManifestSheet(page, (text) => text.inputValue()),
  },
};
