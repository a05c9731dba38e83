import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { findChromium, howToGetChromium } from '../report/browser/chromium.ts';
import { sample } from './fixture/sample.ts';
import { renderMatrixHtml } from './html.ts';

const executablePath = await findChromium();
const skip = executablePath === null && howToGetChromium;

test('the matrix page has no accessibility violations in either theme, and fits a phone screen', { skip }, async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'matrix.html');
  writeFileSync(file, renderMatrixHtml(sample()));
  // Chromium's sandbox does not work as root, and the page is trusted.
  const browser = await chromium.launch({ executablePath: executablePath!, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    for (const colorScheme of ['light', 'dark'] as const) {
      const page = await browser.newPage({ colorScheme, viewport: { width: 1280, height: 900 } });
      const complaints: string[] = [];
      page.on('console', (message) => complaints.push(message.text()));
      await page.goto(`file://${file}`);
      // The page's Content Security Policy blocks injected scripts, so axe is loaded through the DevTools protocol.
      const client = await page.context().newCDPSession(page);
      await client.send('Runtime.evaluate', { expression: axe.source });
      const expression =
        'axe.run(document).then(({ violations }) => violations.map(({ id, nodes }) => id + nodes[0].html).join())';
      const { result } = await client.send('Runtime.evaluate', { expression, awaitPromise: true });
      assert.equal(result.value, '');
      await page.setViewportSize({ width: 360, height: 800 });
      const wide = await client.send('Runtime.evaluate', {
        expression: 'document.documentElement.scrollWidth - innerWidth',
      });
      assert.equal(wide.result.value, 0);
      assert.deepEqual(complaints, []);
      await page.close();
    }
  } finally {
    await browser.close();
  }
});
