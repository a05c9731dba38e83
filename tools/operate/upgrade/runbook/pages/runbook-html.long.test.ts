import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { writeFileSync } from 'node:fs';
import { commandsAmong, runbookFor } from '../../testing/cases.fixture.ts';
import { dryRun } from '../../testing/dry-run.fixture.ts';
import { embeddedControllers, presentCluster } from '../../testing/windows.fixture.ts';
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
  const copied = await page.evaluate<string>('navigator.clipboard.readText()');
  const definition = await page.locator('#shell-functions pre').textContent();
  const [, name, launcher] = /^(\w+)\(\) \{ (.*) "\$@"; \}$/m.exec(definition!)!;
  assert.deepEqual(
    copied.replace(name!, launcher!).split(' &&\n').slice(0, 3),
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

test('each step links to its undo, and a reload keeps the place in the open rollback', { skip }, async (t) => {
  await using folder = await temporaryFolder();
  const { written } = await dryRun([presentCluster], { from: '4.9.7', to: '5.5.1', add: [embeddedControllers] });
  for (const name of ['runbook.html', 'window.html']) writeFileSync(path.join(folder.path, name), written.get(name)!);
  const browser = await chromium.launch({ executablePath: executablePath!, args: ['--no-sandbox', '--disable-gpu'] });
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1000, height: 1100 } });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const isOnScreen = (id: string) =>
    page.waitForFunction(`(({ top, height }) => height > 0 && top > -5 && top < innerHeight)(
      document.getElementById('${id}').getBoundingClientRect())`);

  await page.goto(pathToFileURL(path.join(folder.path, 'runbook.html')).href);
  await page.getByRole('link', { name: 'The steps of the rollback' }).click();
  await page.locator('#undo-1').waitFor();
  await isOnScreen('rollback-appendix');

  await page.goto(pathToFileURL(path.join(folder.path, 'window.html')).href);
  assert.equal(await page.isVisible('#undo-1'), false);
  const targets = await page.evaluate<(string | undefined)[]>(`[...document.querySelectorAll('[id^=step-].step')]
    .map((step) => document.querySelector(step.querySelector('.jump a').hash)?.id)`);
  assert.ok(targets.length > 20 && targets.every((id) => id?.startsWith('undo-')), targets.join());
  // After the last start, the earlier master must be elected before any broker stops.
  assert.match(targets.at(-1)!, /-task-1$/);
  await page.locator('#step-14 .jump a').click();
  await isOnScreen('undo-14');

  await page.evaluate("document.getElementById('undo-4').scrollIntoView()");
  const place = await page.evaluate<number>('scrollY');
  await page.reload();
  await page.waitForFunction(`Math.abs(scrollY - ${place}) < 2`);
  assert.equal(await page.isVisible('#undo-4'), true);
  assert.deepEqual(errors, []);
});
