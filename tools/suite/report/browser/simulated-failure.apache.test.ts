import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../../base/command.fixture.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { findChromium, howToGetChromium } from './chromium.ts';
import { launchBrowser, openReport, shownRows } from './page.fixture.ts';

const executablePath = await findChromium();
const skip = (executablePath === null && howToGetChromium) || (await skipWithoutSimulator());

test('the story, the lanes and the log of a simulated loss show the same truncation at the same time', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const scenario = ['disconnected-master-acknowledges-nothing', '--simulated', '--target', '5.5.1'];
  await startCommand(['tools/cli/switchlab.ts', 'conformance', ...scenario, '--output', folder.path, '--name', 'loss']);
  await using browser = await launchBrowser(executablePath!);
  await using opened = await openReport(browser, path.join(folder.path, 'loss'));
  const { page, complaints } = opened;
  assert.match(
    await page.locator('.story .summary').innerText(),
    /^broker-a-0 acknowledged .* broker-a-0 then truncated it\.$/,
  );
  assert.equal(await page.locator('.story .cause a').innerText(), 'lone-master-acknowledges');
  const [row] = await shownRows(page, '.truncation');
  assert.match(row!.text, /Removes [\d,]+ bytes.*truncateOffset is/);
  const told = await page.locator('.story li', { hasText: 'broker-a-0 removes it' }).locator('time').innerText();
  const drawn = await page.locator('.log-end[data-server=broker-a-0] em').getAttribute('title');
  for (const text of [told, drawn!]) assert.ok(Math.abs(Number.parseFloat(text) - row!.second) < 0.01, text);
  // The poll that first saw the broker in its new epoch is on the lab's clock.
  const polled = await page.locator('.log-end[data-server=broker-a-0] b[title*="in epoch 2"]').getAttribute('title');
  assert.ok(Math.abs(Number.parseFloat(polled!) - row!.second) < 3, polled!);
  assert.deepEqual(complaints, []);
});
