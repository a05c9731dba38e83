import axe from 'axe-core';
import { type Browser, chromium, type Page } from 'playwright-core';

export interface OpenedPage extends AsyncDisposable {
  readonly page: Page;
  /** Console messages, page errors and network requests. The tests expect none. */
  readonly complaints: readonly string[];
}

export interface Look {
  readonly colorScheme?: 'light' | 'dark';
  readonly width?: number;
  readonly javaScriptEnabled?: boolean;
}

export function launchBrowser(executablePath: string): Promise<Browser> {
  // Chromium's sandbox does not work as root, and the page is trusted.
  return chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
}

export async function openReport(browser: Browser, runFolder: string, look: Look = {}): Promise<OpenedPage> {
  const { colorScheme = 'light', width = 1280, javaScriptEnabled = true } = look;
  const options = { colorScheme, viewport: { width, height: 900 }, javaScriptEnabled, bypassCSP: false };
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => complaints.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('request', (request) => {
    if (!request.url().startsWith('file:')) complaints.push(request.url());
  });
  await page.goto(`file://${runFolder}/report.html`);
  return { page, complaints, [Symbol.asyncDispose]: () => context.close() };
}

/** The first example of each rule of axe that the page violates. */
export async function accessibilityViolations(page: Page): Promise<string[]> {
  // The page's Content Security Policy blocks injected scripts, so axe is loaded through the DevTools protocol.
  const client = await page.context().newCDPSession(page);
  await client.send('Runtime.evaluate', { expression: axe.source });
  const scan =
    'axe.run(document, { resultTypes: ["violations"] }).then(({ violations }) => JSON.stringify(violations))';
  const { result } = await client.send('Runtime.evaluate', { expression: scan, awaitPromise: true });
  const violations = JSON.parse(String(result.value)) as {
    id: string;
    nodes: { html: string; failureSummary: string }[];
  }[];
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0]!.html} ${nodes[0]!.failureSummary}`);
}

export interface ShownRow {
  readonly second: number;
  readonly source: string;
  readonly text: string;
}

/** The rows that the merged log shows, once it is unpacked. */
export async function shownRows(page: Page, selector = '.row'): Promise<ShownRow[]> {
  await page.locator('.pane:visible').waitFor();
  const texts = await page.locator(`.pane:visible ${selector}`).allInnerTexts();
  return texts.map((row) => {
    const [second = '', source = '', ...rest] = row.split('\n');
    return { second: Number(second), source, text: rest.join(' ') };
  });
}
