import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import axe from 'axe-core';
import { type Browser, chromium, type Page } from 'playwright-core';
import { type Folder, temporaryFolder } from '../../../lab/machine/folders.ts';
import { fixtureReport, runFixture, withFixtureEvidence } from '../fixture/run.ts';
import type { ScenarioResult } from '../types.ts';
import { writeReports } from '../outputs/write.ts';
import { findChromium, howToGetChromium } from './chromium.ts';

const executablePath = await findChromium();
const skip = executablePath === null && howToGetChromium;

let folder: Folder;
let browser: Browser;
let results: ScenarioResult[];

before(async () => {
  if (executablePath === null) return;
  folder = await temporaryFolder();
  const ran = await runFixture(folder.path);
  const known = { verdict: 'deviates' as const, deviation: 'known since 5.1 <b> (issue 7)' };
  const deviating = ran.map((one, i) => (i === 3 ? Object.assign({}, one, known) : one));
  results = await withFixtureEvidence(deviating, folder.path);
  writeReports(fixtureReport(results), [{ ...fixtureReport(results), target: 'apache:5.3.3' }], folder.path);
  // Chromium's sandbox does not work as root, and the page is trusted.
  browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
});
after(async () => {
  await browser?.close();
  await folder?.[Symbol.asyncDispose]();
});

interface Opened extends AsyncDisposable {
  readonly page: Page;
  /** Console messages, page errors and network requests. The tests expect none. */
  readonly complaints: readonly string[];
}

interface Look {
  readonly colorScheme?: 'light' | 'dark';
  readonly width?: number;
  readonly javaScriptEnabled?: boolean;
}

async function open({ colorScheme = 'light', width = 1280, javaScriptEnabled = true }: Look = {}): Promise<Opened> {
  const options = { colorScheme, viewport: { width, height: 900 }, javaScriptEnabled, bypassCSP: false };
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => complaints.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('request', (request) => {
    if (!request.url().startsWith('file:')) complaints.push(request.url());
  });
  await page.goto(`file://${folder.path}/report.html`);
  return { page, complaints, [Symbol.asyncDispose]: () => context.close() };
}

const ofVerdict = (verdict: string) => results.find((one) => one.verdict === verdict)!;

test("the report's header shows the result, the target and the command for a rerun", { skip }, async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  assert.match(await page.title(), /^2 of 5 scenarios failed/);
  await page.locator('header.top .about summary').click();
  const top = await page.locator('header.top').innerText();
  for (const text of ['2 of 5', 'reference', 'compressed', '7', 'v24', 'npm run conformance -- --target reference'])
    assert.ok(top.includes(text), `${text} in ${top}`);
  const failed = await page.locator('section[aria-labelledby=failed]').innerText();
  assert.match(failed, /Expected that no acknowledged message is lost\.[^]*Run it again: npm run conformance/);
  await page.locator('.fold summary', { hasText: '1 known issue' }).click();
  assert.match(await page.locator('.fold[open]').innerText(), /known since 5\.1 <b> \(issue 7\)/);
  assert.deepEqual(complaints, []);
});

test('the compatibility table shows documented and observed behaviour for each target', { skip }, async () => {
  await using opened = await open();
  const [passed, failed] = await opened.page.locator('.mx td[data-h]').allInnerTexts();
  assert.match(passed!, /^works, no failover ✓ passed\s+Apache RocketMQ 5\.3\.3\s+works, no failover$/);
  assert.match(failed!, /^no result ✕ failed\s+documented\s+works, no failover\s+Apache/);
});

test('a failure shows the violated invariant, ledger rows, settings and logs, and links to its evidence', {
  skip,
}, async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.locator('section[aria-labelledby=failed] a', { hasText: ofVerdict('fail').name }).click();
  const scenario = page.locator('details[data-v=fail][open]');
  const text = await scenario.innerText();
  assert.match(text, /2 acknowledged <messages> are lost.* Expected that no acknowledged message is lost/);
  assert.match(text, /allAckInSyncStateSet\s+true\s+false/);
  assert.equal(await scenario.locator('tr.hit').count(), 2);
  assert.equal(await scenario.locator('.logs figure').count(), 3);
  assert.ok((await scenario.locator('.logs').innerText()).includes('WARN BrokerController <line> 20'));
  const links = await scenario
    .locator('a')
    .evaluateAll((all) => all.map((one) => (one as unknown as { href: string }).href));
  for (const link of links) assert.ok(statSync(new URL(link)), link);
  assert.deepEqual(complaints, []);
});

test('the timeline shows roles, epochs, SyncStateSets, link faults, processes and sends on one axis, and as text', {
  skip,
}, async () => {
  await using opened = await open();
  const { page } = opened;
  const scenario = page.locator('details[data-v=pass]').first();
  await scenario.locator('summary').first().click();
  const labels = await scenario.locator('.tl .ln > span').allInnerTexts();
  for (const label of [
    'steps',
    'master, epoch',
    'SyncStateSet',
    'route, namesrv-0',
    'broker-a-0',
    'links',
    '27 refused',
  ])
    assert.ok(labels.includes(label), `${label} in ${labels.join(', ')}`);
  const left = async (title: string) => {
    const style = await scenario.locator(`.tl [title*="${title}"]`).first().getAttribute('style');
    return Number(/left:([\d.]+)%/.exec(style!)![1]);
  };
  assert.equal(await left('broker-a-0: SIGKILL'), 45);
  assert.equal(await left('epoch 2'), 52.5);
  assert.equal(await left('stalled: broker-a-1 to namesrv-0'), 25);
  await scenario.locator('.ev summary').click();
  assert.match(await scenario.locator('.ev').innerText(), /9\.00 s broker-a-0: SIGKILL/);
});

test('each statement shows its verdict and links to its scenarios', { skip }, async () => {
  await using opened = await open();
  const family = opened.page.locator('details.fam', { hasText: /^Compatibility/ });
  await family.locator('summary').click();
  const row = family.locator('tr', { hasText: 'CTL-CMP-02' });
  // Its scenario failed in an action, which is no check of the statement.
  assert.match(await row.innerText(), /– not tested/);
  await row.locator('a').click();
  assert.equal(await opened.page.locator('details[data-v=fail][open]').count(), 1);
});

test("collapsed sections are rendered in idle time, so that the browser's search finds their text", {
  skip,
}, async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.locator('noscript').first().waitFor({ state: 'detached' });
  assert.equal(await page.locator('details.sc:not([open]) ol').count(), 2 * results.length, 'steps and timelines');
  assert.deepEqual(complaints, []);
});

test('the skip link, search, filters, sections and theme switch all work by keyboard', { skip }, async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  const focused = () => page.evaluate(() => (globalThis as never as Dom).document.activeElement.textContent);
  await page.keyboard.press('Tab');
  assert.equal(await focused(), 'Skip to the scenarios');
  for (const stop of ['Result', 'Compatibility', 'Recovery', 'Statements', 'Scenarios', 'Dark theme']) {
    await page.keyboard.press('Tab');
    assert.equal(await focused(), stop);
  }
  await page.keyboard.press('Enter');
  assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
  await page.keyboard.press('/');
  await page.keyboard.type('ctl-cmp-02');
  assert.equal(await page.locator('details.sc:not([hidden])').count(), 1);
  assert.match(await page.locator('#shown').innerText(), /^1 of \d shown$/);
  const topOf = async (selector: string) => (await page.locator(selector).boundingBox())!.y;
  assert.ok((await topOf('#find')) < 120 && (await topOf('details.sc:not([hidden])')) < 400);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  for (let i = 0; i < 20 && !(await focused())?.includes('a step that'); i++) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  assert.equal(await page.locator('details.sc[open]').count(), 1);
  await page.reload();
  assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
  assert.deepEqual(complaints, []);
});

test('the report shows every scenario with JavaScript disabled', { skip }, async () => {
  await using opened = await open({ javaScriptEnabled: false });
  const scenarios = opened.page.locator('details.sc');
  assert.equal(await scenarios.count(), results.length);
  await scenarios.first().locator('summary').click();
  assert.ok(await scenarios.first().locator('.tl').isVisible());
  assert.equal(await opened.page.locator('#theme:visible, .find:visible').count(), 0);
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`${colorScheme} theme: the fully expanded report has no accessibility violations, and fits a phone screen`, {
    skip,
  }, async () => {
    await using opened = await open({ colorScheme });
    const { page } = opened;
    await page.locator('#open').click();
    await page.locator('details.fam > summary', { hasText: /^Compatibility/ }).click();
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
    const first = violations.map(({ id, nodes }) => `${id}: ${nodes[0]!.html} ${nodes[0]!.failureSummary}`);
    assert.deepEqual(first, []);
    await page.setViewportSize({ width: 360, height: 800 });
    const wide = await page.evaluate(() => {
      const { document, innerWidth } = globalThis as never as Dom;
      return document.documentElement.scrollWidth - innerWidth;
    });
    assert.equal(wide, 0);
    await shoot(page, colorScheme);
  });
}

interface Dom {
  readonly innerWidth: number;
  readonly document: {
    readonly activeElement: { readonly textContent: string };
    readonly documentElement: { readonly scrollWidth: number };
  };
}

/** Asserts that a screenshot of the page is not blank. Saves screenshots if `SWITCHLAB_SCREENSHOTS` names a folder. */
async function shoot(page: Page, name: string): Promise<void> {
  const shots = process.env.SWITCHLAB_SCREENSHOTS;
  const file = shots === undefined ? undefined : path.join(shots, `${name}-phone.png`);
  await page.screenshot({ path: file, fullPage: true });
  await page.setViewportSize({ width: 1280, height: 900 });
  const wide = shots === undefined ? undefined : path.join(shots, `${name}-wide.png`);
  const picture = await page.screenshot({ path: wide, fullPage: true });
  assert.ok(picture.length > 50_000, `a page with all its parts, not ${picture.length} bytes of one colour`);
}

test('the light and dark themes have different backgrounds', { skip }, async () => {
  const background = async (colorScheme: 'light' | 'dark') => {
    await using opened = await open({ colorScheme });
    return await opened.page.evaluate(() => {
      const dom = globalThis as never as {
        document: { body: object };
        getComputedStyle(of: object): { backgroundColor: string };
      };
      return dom.getComputedStyle(dom.document.body).backgroundColor;
    });
  };
  assert.equal(await background('light'), 'rgb(255, 255, 255)');
  assert.equal(await background('dark'), 'rgb(20, 24, 29)');
});

test('printing expands every scenario that did not pass', { skip }, async () => {
  await using opened = await open();
  await opened.page.emulateMedia({ media: 'print' });
  await opened.page.evaluate('dispatchEvent(new Event("beforeprint"))');
  assert.equal(await opened.page.locator('details.sc[open]').count(), results.length - 1);
  assert.equal(await opened.page.locator('.tl:visible').count(), results.length - 1);
  assert.equal(await opened.page.locator('nav').isVisible(), false);
  assert.ok((await opened.page.pdf()).length > 10_000);
});

test('a report of 200 scenarios, half of them failed, is at most 3 MiB and opens within 1 s of CPU time', {
  skip,
  timeout: 300_000,
}, async (t) => {
  const many = Array.from({ length: 200 }, (_, i) => {
    const result = i % 2 === 0 ? ofVerdict('fail') : ofVerdict('pass');
    return {
      ...result,
      uri: `features/f${i % 20}.feature`,
      line: i,
      name: `scenario ${i}, with a name of usual length`,
    };
  });
  await using run = await temporaryFolder();
  const scenarios = await withFixtureEvidence(many, run.path);
  writeReports(fixtureReport(scenarios), [], run.path);
  const file = path.join(run.path, 'report.html');
  const bytes = statSync(file).size;
  t.diagnostic(`${(bytes / 1024 / 1024).toFixed(2)} MiB`);
  assert.ok(bytes <= 3 * 1024 * 1024, `${bytes} bytes`);
  assert.equal(readFileSync(file, 'utf8').match(/class="tl"/g)!.length, 200);
  const opens = [];
  for (let i = 0; i < 5; i++) opens.push(await measureOpening(file));
  const best = opens.sort((a, b) => a.wallMs - b.wallMs)[0]!;
  t.diagnostic(`opened in ${best.wallMs} ms, ${best.cpuMs} ms of it computing`);
  // The goal is one second of wall time, which the diagnostic above reports. The assertion uses CPU time, because wall
  // time depends on machine load.
  assert.ok(Math.min(...opens.map(({ cpuMs }) => cpuMs)) <= 1000, `the page computes for ${best.cpuMs} ms`);
});

/** Measures the time from navigation to the second animation frame after it. */
async function measureOpening(file: string): Promise<{ readonly wallMs: number; readonly cpuMs: number }> {
  const context = await browser.newContext();
  const page = await context.newPage();
  const client = await context.newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  const startMs = performance.now();
  await page.goto(`file://${file}`);
  await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
  const wallMs = Math.round(performance.now() - startMs);
  const { metrics } = await client.send('Performance.getMetrics');
  const seconds = metrics.find(({ name }) => name === 'TaskDuration')!.value;
  await context.close();
  return { wallMs, cpuMs: Math.round(seconds * 1000) };
}
