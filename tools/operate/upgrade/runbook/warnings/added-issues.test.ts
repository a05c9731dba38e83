import assert from 'node:assert/strict';
import { test } from 'node:test';
import { knownIssues } from '../../../../model/known-issues/known-issue.ts';
import { dryRunOf } from '../../testing/dry-run.fixture.ts';

const warning = 'This upgrade adds a way to lose messages on 5.5.1, when a master is cut off from the network.';
const controller = 'controllerDLegerPeers=n0-10.0.0.9:9878\ncontrollerDLegerSelfId=n0\ncontrollerStorePath=/c\n';
const broker = (n: number, more: string) =>
  `brokerName=a\nbrokerIP1=10.0.0.${n}\nnamesrvAddr=10.0.0.9:9876\nstorePathRootDir=/s\n${more}`;

function elected(more: string): Record<string, string> {
  const mode = `enableControllerMode=true\ncontrollerAddr=10.0.0.9:9878\nallAckInSyncStateSet=true\n${more}`;
  const brokers = [1, 2, 3].map((n) => [`broker-${n}.conf`, broker(n, mode)] as const);
  return { 'controller.conf': controller, ...Object.fromEntries(brokers) };
}

const fixed = {
  'controller.conf': controller,
  'm.conf': broker(1, 'brokerRole=SYNC_MASTER\n'),
  's.conf': broker(2, 'brokerId=1\nbrokerRole=SLAVE\n'),
};

test('an upgrade that adds a loss says so first in every output, also with a partial workaround in the files', async () => {
  for (const more of ['', 'minInSyncReplicas=2\n']) {
    const { printed, written } = await dryRunOf(elected(more), { from: '5.3.4', to: '5.5.1' });
    const verdictIn = (file: string) =>
      String(written.get(file))
        .split(/Verdict(?=\n|<\/h2)/)[1]!
        .split('This runbook upgrades')[0]!;
    const json = JSON.parse(printed.slice(printed.lastIndexOf('\n{'))) as { advice: string; notes: string[] };
    const { warnings } = JSON.parse(String(written.get('steps.json'))) as { warnings: string[] };
    const beginnings = [
      printed.split('in the way of "go ahead":\n')[1]!.split('\n')[0]!,
      verdictIn('runbook.md'),
      verdictIn('runbook.html'),
    ];
    for (const text of [...beginnings, json.notes[0]!, warnings[0]!]) assert.ok(text.includes(warning), text);
    assert.match(
      json.advice,
      /^Compared with 5\.3\.4, 5\.5\.1 adds [^:]*: a master that loses its last slave .*measurements\.md#modes-compared\.$/,
    );
  }
});

test('a move into controller mode is warned of the losses of either release', async () => {
  const printedFor = async (to: string) =>
    (await dryRunOf(fixed, { from: '4.9.7', to, goal: 'controller-mode' })).printed;
  const older = await printedFor('5.3.3');
  const newer = await printedFor('5.5.1');
  assert.match(
    older,
    /^- Known issues that lose messages under rare conditions: \d+, of which this upgrade adds [1-9]/m,
  );
  assert.match(older, /\+timerEnableRetryUntilSuccess=true/);
  assert.deepEqual(older.match(/(?<=^- This upgrade adds a way to lose messages on 5\.3\.3, )[^.]*/gm), [
    'when a master is replaced',
  ]);
  assert.match(older, /^Compared with 4\.9\.7, [^:]*: as soon as one topic has a message type/m);
  assert.ok(newer.includes(warning));
  assert.match(
    newer,
    /^Compared with .* loses its last slave .* losses in \d+ of \d+ simulated.*measurements\.md#modes-compared\.$/m,
  );
});

test('the runbook lists every issue that its verdict counts', async () => {
  const { written } = await dryRunOf(fixed, { from: '4.9.7', to: '5.3.3', goal: 'controller-mode' });
  const page = String(written.get('runbook.md'));
  const listed = /### Known issues that this upgrade adds\n((?:- .*\n)+)/.exec(String(written.get('findings.md')))![1]!;
  const losses = knownIssues().filter(({ harm, title }) => harm === 'lost' && listed.includes(title.slice(0, -1)));
  const rare = losses.filter(({ trigger }) => trigger === undefined);
  assert.match(page, new RegExp(`of which this upgrade adds ${rare.length}\\.`));
  assert.match(page, new RegExp(`adds ${listed.match(/^- /gm)!.length} confirmed issues`));
  assert.match(listed, /^- As soon as one topic has a message type/);
  assert.match(listed, /Avoid attributes such as message\.type/);
  assert.match(page, /or accept the risk\. With three replicas/);
});

test('an upgrade that keeps a loss adds none, and names it without advising a downgrade', async () => {
  const { printed } = await dryRunOf(elected('flushDiskType=SYNC_FLUSH\n'), { from: '5.5.0', to: '5.5.1' });
  assert.doesNotMatch(printed, /Do not upgrade|This upgrade adds/);
  assert.match(printed, /^Compared with 5\.5\.0, .* still loses data when a master is cut off/m);
});

test('with a Proxy among the files, the loss of typed topics is the first risk', async () => {
  const files = { ...elected(''), 'rmq-proxy.json': '{"rocketMQClusterName": "DefaultCluster"}' };
  const { printed } = await dryRunOf(files, { from: '5.2.0', to: '5.3.3' });
  assert.match(printed, /"go ahead":\n- This upgrade adds a way to lose messages on 5\.3\.3, .* has a message type/);
});

test('an added security hole, and lasting harm in the upgrade itself, are risks to accept', async () => {
  const pair = { 'm.conf': fixed['m.conf'], 's.conf': fixed['s.conf'] };
  const printedFor = async (to: string) => (await dryRunOf(pair, { from: '4.9.7', to, goal: 'new-release' })).printed;
  assert.match(await printedFor('5.1.0'), /^- This upgrade adds a known issue of 5\.1\.0\. .*CVE-2023-33246/m);
  assert.match(await printedFor('5.4.0'), /^- This upgrade adds a known issue .*does not start after the upgrade/m);
});
