import path from 'node:path';
import { chromium } from 'playwright-core';
import { findChromium, howToGetChromium } from './chromium.ts';

/**
 * Takes the screenshots for the manual:
 * `node tools/suite/report/browser/picture.ts <page.html> <file.png> [last] [first]`. The picture spans from the
 * element `first` (default: the top of the page) to the element `last`, both given as CSS selectors.
 */
const [page = '', file = '', last = 'main table', first] = process.argv.slice(2);
const widthPx = 900;
/** This scale keeps pictures sharp on high-DPI screens, and small enough for a README. */
const deviceScaleFactor = 1.5;
const marginPx = 8;

const executablePath = await findChromium();
if (!page.endsWith('.html') || !file.endsWith('.png') || executablePath === null) {
  console.error(executablePath === null ? howToGetChromium : 'Specify an HTML page and the .png file to write.');
  process.exit(3);
}
// Disable Chromium's sandbox, which is unavailable to root. The page is trusted.
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
const view = await browser.newPage({ viewport: { width: widthPx, height: 1200 }, deviceScaleFactor });
await view.goto(`file://${path.resolve(page)}`);
if (first !== undefined)
  for (const folded of await view.locator(`details:has(${first})`).all())
    await folded.evaluate((element) => element.setAttribute('open', ''));
const boxOf = async (selector: string) => (await view.locator(selector).first().boundingBox())!;
const y = first === undefined ? 0 : (await boxOf(first)).y - marginPx;
const end = await boxOf(last);
const clip = { x: 0, y, width: widthPx, height: Math.ceil(end.y + end.height + marginPx - y) };
await view.screenshot({ path: file, fullPage: true, clip });
await browser.close();
