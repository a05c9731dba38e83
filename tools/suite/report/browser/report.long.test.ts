import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { type DisposableFolder, temporaryFolder } from '../../../lab/machine/folders.ts';
import { fixtureReport, runFixture, withFixtureEvidence } from '../fixture/run.ts';
import type { ScenarioResult } from '../types.ts';
import { writeReports } from '../outputs/write.ts';
import { findChromium, howToGetChromium } from './chromium.ts';
import { accessibilityViolations, launchBrowser, type Look, openReport, shownRows } from './page.fixture.ts';

const executablePath = await findChromium();
const skip = executablePath === null && howToGetChromium;

let folder: DisposableFolder;
let browser: Browser;
let results: ScenarioResult[];

before(async () => {
  if (executablePath === null) return;
  folder = await temporaryFolder();
  const ran = await runFixture(folder.path);
  const known = { verdict: 'deviates' as const, deviation: 'known since 5.1 <b> (issue 7)' };
  const deviating = ran.map((scenario, i) => (i === 3 ? Object.assign({}, scenario, known) : scenario));
  results = await withFixtureEvidence(deviating, folder.path);
  writeReports(fixtureReport(results), [{ ...fixtureReport(results), target: 'apache:5.3.3' }], folder.path);
  browser = await launchBrowser(executablePath);
});
after(async () => {
  await browser?.close();
  await folder?.[Symbol.asyncDispose]();
});

const open = (look?: Look) => openReport(browser, folder.path, look);

const ofVerdict = (verdict: string) => results.find((result) => result.verdict === verdict)!;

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
  await scenario.getByLabel('Show').selectOption('all');
  const rows = await shownRows(page);
  assert.equal(new Set(rows.map(({ source }) => source)).size, 4, 'three servers and the lab');
  assert.ok(
    rows.some(({ source, second, text }) => source === 'broker-a-1' && second > 9 && text.includes('<line> 20')),
  );
  const links = await scenario
    .locator('a')
    .evaluateAll((all) => all.map((element) => (element as unknown as { href: string }).href));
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
  const stories = results.filter(({ verdict }) => !['pass', 'unsupported'].includes(verdict)).length;
  assert.equal(
    await page.locator('details.sc:not([open]) ol').count(),
    2 * results.length + stories,
    'steps and timelines',
  );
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
    await page.locator('.pane .row').first().waitFor();
    assert.deepEqual(await accessibilityViolations(page), []);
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
  const packed = opened.page.locator('noscript, .merged:not(:has(.pane))');
  await packed.first().waitFor({ state: 'detached' });
  await opened.page.emulateMedia({ media: 'print' });
  await opened.page.evaluate('dispatchEvent(new Event("beforeprint"))');
  assert.equal(await opened.page.locator('.pane:visible').count(), await opened.page.locator('.merged').count());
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
