// The page of a failure: of a loss on the reference server that this test provokes, and of a recorded loss on
// Apache's.
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { startCommand } from '../../../base/command.fixture.ts';
import { type DisposableFolder, temporaryFolder } from '../../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../../lab/targets/reference-programs.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { readRecording, replay, restore } from '../../conformance/fixture/recording.ts';
import { plantedDefects } from '../../planted/planted-defect.ts';
import { buildChangedServer } from '../../planted/source-changes.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { readJsonLines } from '../evidence.ts';
import { fixtureReport } from '../fixture/run.ts';
import { readReport, writeReports } from '../outputs/write.ts';
import { findChromium, howToGetChromium } from './chromium.ts';
import { accessibilityViolations, launchBrowser, openReport, shownRows } from './page.fixture.ts';

const executablePath = await findChromium();
const markup = '</noscript></script><img src=x onerror=alert(1)>';

describe('the page of a failure', { skip: executablePath === null && howToGetChromium }, () => {
  let folder: DisposableFolder;
  let browser: Browser;
  let run: string;

  before(async () => {
    folder = await temporaryFolder();
    browser = await launchBrowser(executablePath!);
    // Its master does not wait for a member that is down.
    const [defect] = plantedDefects(['lost-member-not-waited-for'], 'reference');
    const env = { [bundleFolderEnvVariable]: await buildChangedServer(defect!) };
    const options = ['--no-endings', '--no-confirm', '--output', folder.path, '--name', 'loss'];
    const { exitCode, all } = await startCommand(
      ['tools/cli/switchlab.ts', 'conformance', ...defect!.noticedBy, ...options],
      {
        env,
      },
    );
    assert.equal(exitCode, 1, all);
    run = path.join(folder.path, 'loss');
    const { report } = readReport(run);
    const line = JSON.stringify({ level: 50, time: report.scenarios[0]!.startedMs + 1000, msg: markup });
    appendFileSync(path.join(run, report.scenarios[0]!.evidence!, 'namesrv-0.log'), `${line}\n`);
    writeReports(report, [], run);
  });
  after(async () => {
    await browser?.close();
    await folder?.[Symbol.asyncDispose]();
  });

  const focusedText = (page: Page) => page.evaluate<string>('document.activeElement.innerText');

  test('it begins with who acknowledged a lost message, who lacked it, who was elected and who removed it', async () => {
    await using opened = await openReport(browser, run);
    const summary = opened.page.locator('.story .summary');
    assert.match(
      await summary.innerText(),
      /^broker-a-0 acknowledged a message .*broker-a-1, a member of the SyncStateSet.* broker-a-1 was elected without it\. broker-a-0 then truncated it\.$/,
    );
    assert.ok((await summary.boundingBox())!.y < 450);
    const story = await opened.page.locator('.story ol').innerText();
    assert.match(
      story,
      /broker-a-0 acknowledges the .*message[^]*elect broker-a-1 for epoch 2[^]*broker-a-0 removes it/,
    );
    assert.deepEqual(opened.complaints, []);
  });

  test('every link of the story leads to its entry in the log by keyboard, even past a filter', async () => {
    await using opened = await openReport(browser, run);
    const { page } = opened;
    assert.equal(await page.locator('.story li:not(.unknown):not(:has(a))').count(), 0);
    const reached: string[] = [];
    for (const link of await page.locator('.story li a').all()) {
      await page.getByLabel('Text').fill('nothing has these words');
      await link.press('Enter');
      const id = await page.locator('.row:focus[aria-current] > span').getAttribute('title');
      assert.equal(id, await link.getAttribute('data-entry'));
      reached.push(await focusedText(page));
    }
    assert.match(reached.join('\n'), /SEND_OK from broker-a-0[^]*The log is cut to what the master has/);
  });

  test("without scripts, the story's links lead to files", async () => {
    await using opened = await openReport(browser, run, { javaScriptEnabled: false });
    const links = await opened.page.locator('.story a').all();
    assert.ok(links.length > 5);
    for (const link of links) {
      const file = decodeURI((await link.getAttribute('href'))!);
      assert.ok(existsSync(path.join(run, file)), file);
    }
  });

  test('the lanes show the epochs of both replicas, and the lost range on the one that had it, until its truncation', async () => {
    await using opened = await openReport(browser, run);
    const { page } = opened;
    const lane = (broker: string) => page.locator(`.log-end[data-server=${broker}]`);
    for (const broker of ['broker-a-0', 'broker-a-1']) {
      assert.equal(await lane(broker).locator('b[title*="is in epoch"]').count(), 2);
      assert.ok((await lane(broker).locator('s').boundingBox())!.height > 15, 'the lost range');
    }
    assert.equal(await lane('broker-a-1').locator('path.lost, em').count(), 0);
    const cut = lane('broker-a-0').locator('em');
    const [logged] = await shownRows(page, '.truncation');
    const bytes = /Removes ([\d,]+ bytes)/.exec(logged!.text)![1];
    assert.equal(await cut.innerText(), `truncates ${bytes}`);
    const { x, y, height } = (await lane('broker-a-0').locator('s').boundingBox())!;
    const cutX = (await cut.boundingBox())!.x;
    await page.evaluate(`scrollTo(0, ${y - 300})`);
    const top = (await lane('broker-a-0').locator('s').boundingBox())!.y;
    const isRed = (atX: number) =>
      page.evaluate<boolean>(
        `document.elementsFromPoint(${atX}, ${top + height - 3}).some((e) => e.matches('path.lost'))`,
      );
    assert.deepEqual([await isRed(x - 12), await isRed(cutX - 12), await isRed(cutX + 12)], [false, true, false]);
  });

  test('the log has all servers in the order of time, and a server, a period or a bar filters it', async () => {
    await using opened = await openReport(browser, run);
    const { page, complaints } = opened;
    await page.getByLabel('Show').selectOption('all');
    const all = await shownRows(page);
    const sources = [...new Set(all.map(({ source }) => source))].sort();
    assert.deepEqual(sources, ['broker-a-0', 'broker-a-1', 'controller-0', 'lab', 'namesrv-0']);
    assert.deepEqual(
      all,
      all.toSorted((a, b) => a.second - b.second),
    );

    await page.locator('.log-end[data-server=broker-a-1] > span').click();
    assert.deepEqual(
      await shownRows(page),
      all.filter(({ source }) => source === 'broker-a-1'),
    );
    await page.getByLabel('Server').selectOption('');

    const period = async () => {
      const from = Number(await page.getByLabel('From second').inputValue());
      const to = Number(await page.locator('input[name=to]').inputValue());
      const within = all.filter(({ second }) => second >= from && second <= to);
      assert.ok(within.length > 0 && within.length < all.length, `${from} to ${to}`);
      assert.deepEqual(await shownRows(page), within);
      return { from, to };
    };
    const bar = page.locator('.tl i[title*="epoch 2"].replica');
    await bar.click();
    const barFrom = Number.parseFloat((await bar.getAttribute('title'))!);
    assert.ok(Math.abs((await period()).from - barFrom) < 0.1);

    const { x, y } = (await bar.boundingBox())!;
    await page.mouse.move(x, y + 5);
    await page.mouse.down();
    await page.mouse.move(x - 300, y + 5, { steps: 3 });
    await page.mouse.up();
    assert.ok(Math.abs((await period()).to - barFrom) < 0.1);

    await page.getByLabel('From second').press('Control+a');
    await page.keyboard.type('0');
    assert.equal((await period()).from, 0);
    assert.deepEqual(complaints, []);
  });

  test('a bar selects exactly the lines of its period, and a typed time includes the lines at that time', async () => {
    await using opened = await openReport(browser, run);
    const { page } = opened;
    await page.getByLabel('Show').selectOption('all');
    const all = await shownRows(page);
    const { startedMs, evidence } = readReport(run).report.scenarios[0]!;
    const events = readJsonLines<TimedEvent>(path.join(run, evidence!, 'timeline.ndjson'));
    const election = events.find((event) => event.kind === 'record' && event.masterEpoch === 2)!;
    await page.locator('.tl i[title*="epoch 2"].replica').click();
    const beganAt = (election.atMs - startedMs) / 1000;
    assert.equal(Number(await page.getByLabel('From second').inputValue()), beganAt);
    assert.equal((await shownRows(page))[0]!.second, beganAt);

    // Some such times, multiplied by 1000, are not the whole number that they stand for.
    for (const { second } of all.filter((row) => row.second * 1000 !== Math.round(row.second * 1000)).slice(0, 3)) {
      await page.getByLabel('From second').fill(String(second));
      await page.locator('input[name=to]').fill(String(second));
      assert.deepEqual(
        await shownRows(page),
        all.filter((row) => row.second === second),
      );
    }
  });

  test('a search finds a file and a heading, and the link to the story works after it', async () => {
    await using opened = await openReport(browser, run);
    const { page } = opened;
    const { uri, feature } = readReport(run).report.scenarios[0]!;
    for (const words of [path.basename(uri), feature]) {
      await page.getByLabel('Find').fill(words);
      assert.equal(await page.locator('#shown').innerText(), '1 of 1 shown', words);
    }
    assert.equal(await page.locator('.story').isVisible(), false);
    await page.locator('details.sc > summary').click();
    await page.getByRole('link', { name: 'The story, timeline and log' }).click();
    await page.locator('.story').waitFor();
    assert.ok((await page.locator('.story').boundingBox())!.y < 450);
  });

  test("it lists every lost message, among them the story's", async () => {
    await using opened = await openReport(browser, run);
    const { page } = opened;
    await page.locator('.lost-list > summary').press('Enter');
    const keys = await page.locator('.lost-list td:first-child').allInnerTexts();
    assert.equal(new Set(keys).size, readReport(run).report.scenarios[0]!.messages!.lost);
    const story = await page.locator('.story ol').innerText();
    assert.ok(keys.includes(/acknowledges the .*message ([^\s,]+)/.exec(story)![1]!), story);
  });

  test('the arrow keys show a cut-off line in full, and no line is cut off in print', async () => {
    await using opened = await openReport(browser, run, { width: 390 });
    const { page } = opened;
    await shownRows(page);
    const cutOff = (selector: string) =>
      page.evaluate<number>(
        `[...document.querySelectorAll('${selector}')].filter((e) => e.scrollWidth > e.clientWidth).length`,
      );
    assert.ok((await cutOff('.row > div')) > 0);
    assert.equal(await cutOff('.log-end > span'), 0, 'the names of the lanes');
    await page.locator('.pane').press('ArrowDown');
    const reached = new Set<string>();
    for (let i = 0; i < 5; i++) {
      reached.add(await focusedText(page));
      assert.equal(await cutOff('.row:focus > div'), 0);
      await page.keyboard.press('ArrowUp');
    }
    assert.equal(reached.size, 5);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await cutOff('.row > div'), 0);
  });

  test('markup in a log line stays text', async () => {
    await using opened = await openReport(browser, run);
    assert.ok((await shownRows(opened.page)).some(({ text }) => text.includes(markup)));
    assert.equal(await opened.page.locator('img').count(), 0);
    assert.deepEqual(opened.complaints, []);
  });

  for (const colorScheme of ['light', 'dark'] as const)
    test(`${colorScheme} theme: it has no accessibility violations, and fits a phone screen`, async () => {
      await using opened = await openReport(browser, run, { colorScheme, width: 360 });
      await shownRows(opened.page);
      assert.deepEqual(await accessibilityViolations(opened.page), []);
      assert.equal(await opened.page.evaluate('document.documentElement.scrollWidth - innerWidth'), 0);
    });

  test("an older run on Apache's servers links its known cause, marks its lines, and says what it did not record", async () => {
    const old = path.join(folder.path, 'old');
    const recording = readRecording('lone-master-acknowledges');
    const place = restore(recording, old);
    // A recording has the timeline only inside its readings.
    const { history } = readHistory(place)
      .readings.filter((reading) => reading.type === 'messages')
      .findLast(({ group }) => group)!.group!;
    writeFileSync(path.join(place, 'timeline.ndjson'), history.map((event) => `${JSON.stringify(event)}\n`).join(''));
    writeReports(fixtureReport([replay(recording, old)]), [], old);
    await using opened = await openReport(browser, old);
    const { page, complaints } = opened;
    await page.locator('.story .cause a').press('Enter');
    const cause = page.locator('#cause-lone-master-acknowledges[open] pre');
    assert.match(await cause.innerText(), /## What happens[^]*## Reproduce it/);
    assert.match(await page.locator('.story .unknown').innerText(), /Which replicas had it is unknown/);
    assert.match(
      (await shownRows(page, '.trace'))[0]!.text,
      /asked to drop its last slave.*Error happen when change SyncStateSet/,
    );
    const current = page.locator('.row[aria-current]');
    assert.match(await current.innerText(), /Misses the heartbeats of broker-a-0|Elects broker-a-1|Finds no replica/);
    const pane = (await page.locator('.pane').boundingBox())!;
    const { y } = (await current.boundingBox())!;
    assert.ok(y >= pane.y && y < pane.y + pane.height / 2, 'that line is in view');
    assert.ok((await page.locator('.row').first().boundingBox())!.y < pane.y, 'the start of the servers is not');

    await page.getByLabel('Show').selectOption('all');
    const last = (await shownRows(page)).at(-1)!;
    await page.getByRole('button', { name: 'Later lines' }).press('Enter');
    assert.ok((await shownRows(page)).at(-1)!.second > last.second);
    assert.deepEqual(complaints, []);
  });
});
