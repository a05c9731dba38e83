import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { writeFileSync } from 'node:fs';
import { commandsAmong, runbookFor } from '../../testing/cases.fixture.ts';
import { findChromium, howToGetChromium } from '../../../../suite/report/browser/chromium.ts';
import { renderRunbookHtml } from './runbook-html.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';

const executablePath = await findChromium();
const skip = executablePath === null && howToGetChromium;

test('the HTML runbook copies commands, persists its checkboxes, and includes the rollback when printed', {
  skip,
}, async (t) => {
  await using folder = await temporaryFolder();
  const { runbook } = await runbookFor({
    paths: ['start-scripts', 'new-controllers'],
    plan: 'master-slave-beside-old-nameservers',
  });
  const file = path.join(folder.path, 'runbook.html');
  writeFileSync(file, renderRunbookHtml(runbook));
  // Chromium's sandbox does not work as root, and the page is trusted.
  const browser = await chromium.launch({ executablePath: executablePath!, args: ['--no-sandbox', '--disable-gpu'] });
  t.after(() => browser.close());
  const page = await browser.newPage({
    permissions: ['clipboard-read', 'clipboard-write'],
    viewport: { width: 1000, height: 1500 },
  });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto(pathToFileURL(file).href);

  await page.locator('#step-3 .task button').first().click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.deepEqual(
    (await page.evaluate<string>('navigator.clipboard.readText()')).split(' &&\n').slice(0, 3),
    commandsAmong(runbook.steps[2]!.hand[0]!.parts),
  );
  await page.evaluate(axe.source);
  assert.deepEqual(
    await page.evaluate(
      "axe.run({ runOnly: ['wcag2a', 'wcag2aa'] }).then(({ violations }) => violations.map(({ id }) => id))",
    ),
    [],
  );
  assert.equal(await page.evaluate('document.documentElement.scrollWidth > innerWidth'), false);
  if (process.env.SWITCHLAB_SCREENSHOT !== undefined) await page.screenshot({ path: process.env.SWITCHLAB_SCREENSHOT });

  await page.check('#step-2-1');
  await page.reload();
  assert.deepEqual([await page.isChecked('#step-2-1'), await page.isChecked('#step-3-1')], [true, false]);
  writeFileSync(file, renderRunbookHtml({ ...runbook, steps: runbook.steps.slice(0, 5) }));
  await page.reload();
  assert.equal(await page.isChecked('#step-2-1'), false, 'another runbook at the same path has its own ticks');

  assert.equal(await page.isVisible('#undo-3'), false);
  await page.evaluate(
    "addEventListener('beforeprint', () => (window.printed = document.getElementById('undo-3').checkVisibility()))",
  );
  await page.pdf();
  assert.deepEqual([await page.evaluate('window.printed'), await page.isVisible('#undo-3')], [true, false]);
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('button:visible').count(), 0);
  assert.deepEqual(errors, []);
});

test("two tabs of one runbook keep and show each other's ticks", { skip }, async (t) => {
  await using folder = await temporaryFolder();
  const { runbook } = await runbookFor({
    paths: ['start-scripts', 'new-controllers'],
    plan: 'master-slave-beside-old-nameservers',
  });
  const file = path.join(folder.path, 'window.html');
  writeFileSync(file, renderRunbookHtml(runbook));
  const browser = await chromium.launch({ executablePath: executablePath!, args: ['--no-sandbox', '--disable-gpu'] });
  t.after(() => browser.close());
  const context = await browser.newContext();
  const first = await context.newPage();
  const second = await context.newPage();
  for (const tab of [first, second]) await tab.goto(pathToFileURL(file).href);

  await first.check('#step-2-1');
  await second.check('#step-3-1');
  await first.reload();
  assert.deepEqual([await first.isChecked('#step-2-1'), await first.isChecked('#step-3-1')], [true, true]);

  await second.locator('#step-2-1:checked').waitFor();
  await second.uncheck('#step-2-1');
  await first.locator('#step-2-1:not(:checked)').waitFor();
  assert.equal(await first.isChecked('#step-3-1'), true);

  first.on('dialog', (dialog) => void dialog.accept());
  await first.click('#clear');
  await second.locator('#step-3-1:not(:checked)').waitFor();
});
