import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { findWriteGaps } from '../../../lab/upgrade/load/write-gaps.ts';
import { applyAcceptances } from '../guarantees/acceptance.ts';
import { runbookForFiles } from '../testing/cases.fixture.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
import { decideWhetherToGoAhead } from './result/conclusion.ts';
import { measuredOutages, unannouncedOutageMessages } from './result/measured-outages.ts';

const broker = (id: number, role: string) =>
  `brokerName=a\nbrokerIP1=mq${id}\nbrokerId=${id}\nbrokerRole=${role}\nnamesrvAddr=ns:9876\nflushDiskType=ASYNC_FLUSH\n`;
const pair = { 'm.conf': broker(0, 'SYNC_MASTER'), 's.conf': broker(1, 'SLAVE') };
const releases = { from: '4.9.7', to: '5.5.1' };

test('advised settings become steps, unless --configure says otherwise', async () => {
  const fixed = await dryRunOf(pair, releases);
  for (const file of Object.keys(pair))
    assert.match(String(fixed.written.get(`new-conf/${file}`)), /^timerEnableRetryUntilSuccess=true/m);
  const elected = await dryRunOf(pair, { ...releases, controllers: 'c1,c2,c3' });
  assert.match(String(elected.written.get('new-conf/s.conf')), /^flushDiskType=SYNC_FLUSH/m);
  for (const { printed } of [fixed, elected]) assert.doesNotMatch(printed, /Set (timerEnable|flushDiskType)/);
  const kept = await dryRunOf(pair, { ...releases, controllers: 'c1,c2,c3', configure: ['flushDiskType=ASYNC_FLUSH'] });
  assert.match(String(kept.written.get('new-conf/s.conf')), /^flushDiskType=ASYNC_FLUSH/m);
});

test('a line that still names the old release is an open decision', async () => {
  const compose = (check: string) => `services:
  ns: { image: "apache/rocketmq:4.9.7", command: sh mqnamesrv }
  mq0:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    volumes: [./m.conf:/etc/mq.conf, /srv/mq0:/home/rocketmq/store]
    healthcheck: { test: ${check} } # since 4.9.7
`;
  const printedFor = async (check: string) =>
    (await dryRunOf({ 'm.conf': pair['m.conf'], 'compose.yaml': compose(check) }, releases)).printed;
  assert.match(
    await printedFor('sh /home/rocketmq/rocketmq-4.9.7/bin/mqadmin'),
    /them: \S*compose\.yaml:7\. .*upgrade\/old-release/,
  );
  assert.doesNotMatch(await printedFor('ping 10.4.9.7'), /upgrade\/old-release/);
});

test('a measured outage that the runbook does not announce prevents "go ahead"', async () => {
  const { files, runbook } = await runbookForFiles(pair, releases);
  assert.deepEqual(
    runbook.overview.map((cells) => cells[3]),
    ['Writes stop', 'no', '2 to 9 minutes by hand', 'for a time not measured'],
  );
  const times = files.script.map((step, i) => ({ step, fromMs: i * 5_000, untilMs: (i + 1) * 5_000 }));
  const conclusionWithGapIn = (number: number) => {
    const attempts = Array.from({ length: times.length * 50 }, (_, i) => ({
      brokerName: 'a',
      sentMs: i * 100,
      answeredMs: i * 100,
      outcome: Math.floor(i / 50) === number - 1 ? 'refused' : 'SEND_OK',
    }));
    const measured = measuredOutages({
      ...files,
      run: { gaps: findWriteGaps(attempts as SendAttempt[], times) },
      wayBack: null,
    });
    const open = {
      dangers: [],
      risks: [],
      fixFirst: [],
      decisions: [],
      ownServer: null,
      settlement: applyAcceptances([], []),
    };
    return decideWhetherToGoAhead({ ...open, surprises: unannouncedOutageMessages(measured) }, 'passed').kind;
  };
  assert.deepEqual([2, ...runbook.outages.map(({ stops }) => stops)].map(conclusionWithGapIn), [
    'after changes',
    'go ahead',
  ]);
});

test("the manual's plans get no warning, and a mistaken one gets the warning that it shows", async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const manual = readFileSync(path.join(projectRoot, 'docs/plans.md'), 'utf8');
  const files = { 'broker-a.conf': pair['m.conf'], 'broker-a-s.conf': pair['s.conf'] };
  const printedFor = async (yaml: string) => {
    writeFileSync(plan, yaml);
    const controllers = yaml.includes('controllers') ? 'c1,c2,c3' : undefined;
    return (await dryRunOf(files, { ...releases, plan, controllers, verbose: false })).printed;
  };
  const [move, rolling, retiring, commands] = manual.match(/(?<=```yaml\n)[^`]*/g)!;
  for (const yaml of [move, rolling!]) assert.match(await printedFor(yaml), /"warnings": \[\]/);
  await assert.rejects(printedFor(retiring!), /"group broker-c" is no server, group or host in your files/);
  assert.match(
    await printedFor(commands!),
    /not rehearsed.*plan\.yaml:2 \/opt\/ops\/silence-alerts\.sh[^]*"warnings": \[\]/,
  );
  const printed = await printedFor(move.replace(/.*freeze.*\n/, '').replace(/(.*start: master\n.*\n)(.*\n)/, '$2$1'));
  const words = (text: string) => text.replaceAll(/\s+/g, ' ');
  assert.ok(words(printed).includes(words(/(?<=```text\n)plan\.yaml:[^`]*/.exec(manual)![0])), printed);
  assert.match(printed, /"conclusion": "do not"/);
});
