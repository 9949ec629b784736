// The engine stops with an error: the page says so.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { suite } from './support.mjs';

const site = suite({}, { traps: true });

test('a stop of the engine is shown with the link that reproduces it', async () => {
  const { page } = await site.open();
  await page.waitForFunction(() => Number(document.querySelector('[aria-label="Timeline"]')?.getAttribute('aria-valuenow')) >= 2.05);
  await page.evaluate(async () => {
    const program = await import(globalThis.netsplitProgram.script);
    const exports = await program.default();
    // Everything the engine keeps becomes nonsense: it must stop, and say so.
    setTimeout(() => {
      const trap = Object.entries(exports).find(([name, item]) => name.includes('realloc') && typeof item === 'function');
      for (let at = 0; at < 50; at += 1) trap[1](0x7fffffff, 1, 2 ** 31 - 8, 1);
    });
  });
  const alert = page.getByRole('alertdialog');
  await alert.waitFor();
  assert.match(await alert.getByRole('textbox').inputValue(), /#s=1\./);
  assert.match(await alert.innerText(), /netsplit crashed at 2/);
});
