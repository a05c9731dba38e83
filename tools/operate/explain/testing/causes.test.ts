import assert from 'node:assert/strict';
import { appendFileSync, cpSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { explain } from '../explain.ts';
import { chunkBytes } from '../input/byte-reader.ts';
import { incidentJson } from '../output/json.ts';
import { caseText, causeIds, explainFiles, explainText, verboseText } from './text.fixture.ts';

const golden = path.join(projectRoot, 'golden/logs');

test('a consume queue file of the wrong size is reported as the cause, and the failed start as its effect', async () => {
  assert.match(
    await caseText('broker-does-not-start'),
    /^Likely cause: The broker does not start .* 300000 bytes.* mq-1\/store\.log:4 .* effect The broker aborted its startup .* confirm .*D65.* fix .* mappedFileSizeConsumeQueue = 300000/,
  );
});

test('given only the broker.log of a failed start, the report asks for store.log', async () => {
  assert.match(
    await caseText('broker-does-not-start/mq-1/broker.log'),
    /^Symptom: .* could not load its store.* missing logs \(store\.log: .*~\/logs\/rocketmqlogs/,
  );
});

test("a slave whose commit log is longer than its master's is reported with its address", async () => {
  assert.match(
    await caseText('slave-out-of-step'),
    /^Likely cause: The slave 10\.4\.0\.22 has a longer log .*SEND_OK.*restart the master/,
  );
});

test('a handover to the preferred DLedger leader is reported as harmless', async () => {
  assert.match(
    await caseText('dledger-hands-over'),
    /^Probably harmless: .* handed over to n0, .*Nothing failed.* 11:20:14 .* n1 became a follower.*UTC\+8/,
  );
});

test('a pasted log line is recognized without a timestamp', async () => {
  assert.match(
    await caseText('pasted-without-times/pasted.txt'),
    /^Symptom: .* ends at 7340032, but the master sent from 7372800/,
  );
});

test('a known issue is reported with its workaround, and only for affected releases', async () => {
  assert.match(
    await caseText('line-of-a-known-issue', '5.2.0'),
    /reelected-master-loses-its-slaves, in 5\.1\.1 to 5\.3\.3.* fix Restart the slaves/,
  );
  assert.match(
    await caseText('line-of-a-known-issue', '5.5.0'),
    /first error, 2 times.* Result: No line matches a known cause/,
  );
});

const connect = (address: string) =>
  `org.apache.rocketmq.remoting.exception.RemotingConnectException: connect to ${address} failed`;

for (const [id, text] of [
  ['ha-port-stranger', 'Slave fall behind master: -5135603447292250196 bytes'],
  ['broker-unreachable', connect('<172.17.0.3:10911>')],
  ['vip-port-unreachable', connect('10.0.0.1:10909')],
  ['namesrv-unreachable', connect('[10.0.0.1:9876, 10.0.0.2:9876]')],
  [
    'disk-marked-full',
    'CODE: 14  DESC: service not available now. It may be caused by [CL:  0.93 CQ:  0.93 INDEX:  0.93]',
  ],
  [
    'store-not-writable',
    'CODE: 14  DESC: service not available now. It may be caused by [CL:  0.41 CQ:  0.41 INDEX:  0.41]',
  ],
  ['no-route', '2026-01-05T10:00:00.123+01:00 ERROR 7 --- [main] c.e.Shop : No route info of this topic: orders'],
  ['broker-without-namesrv', 'The broker[broker-a, 10.0.0.1:10911] boot success. serializeType=JSON'],
  [
    'started-on-console',
    'The broker[broker-a, 10.0.0.1:10911] boot success. serializeType=JSON and name server is ns:9876',
  ],
] as const)
  test(`the values in a log line select the signature ${id}`, async () => {
    assert.deepEqual(causeIds(await explainText(text)), [id]);
  });

test('causes are ranked by impact with vague ones last, and a remedy can come from a doctor rule', async () => {
  const incident = await explainText(
    [
      'RemotingTimeoutException',
      'WARN so do flow control',
      'ERROR physic disk maybe full soon 0.95, so mark disk full',
    ].join('\n'),
  );
  assert.deepEqual(causeIds(incident), ['disk-marked-full', 'consumer-slow', 'request-timeout']);
  assert.match(incidentJson(incident).causes[0]!.remedy, /larger disk/);
});

test('a symptom that ended long before a cause began is not treated as its consequence', async () => {
  const log = (day: string) =>
    `2026-01-${day} 10:00:00 WARN t - message store is not writeable\n2026-01-05 10:00:00 ERROR t - 0.95, so mark disk full\n`;
  assert.deepEqual(causeIds(await explainText(log('05'))), ['disk-marked-full']);
  assert.deepEqual(causeIds(await explainText(log('01'))), ['disk-marked-full', 'store-not-writable']);
});

for (const release of ['4.9.7', '4.9.7-dledger', '5.1.4', '5.3.3'])
  test(`errors logged during the failovers of ${release} are not reported as causes`, async () => {
    const incident = await explain([path.join(golden, release)]);
    assert.deepEqual(causeIds(incident), []);
    assert.match(verboseText(incident), /Result: broker-a ha/);
  });

test('an error that continues after a failover is reported as a cause', async () => {
  await using copy = await temporaryFolder();
  cpSync(path.join(golden, '5.3.3'), copy.path, { recursive: true });
  const line = '2026-12-22 16:40:00 WARN t - AutoSwitchHAClient connect to master 10.0.0.1:10912 failed\n';
  appendFileSync(path.join(copy.path, 'broker-a-1/rocketmqlogs/store.log'), line);
  assert.deepEqual(causeIds(await explain([copy.path])), ['master-unreachable']);
});

test('an error during broker startup is reported as a cause, unless the log continues for minutes without it', async () => {
  const log = (end: string) =>
    [
      '10:00:00 INFO main - brokerRole=ASYNC_MASTER',
      '10:00:01 WARN t - HAClient connect to master 10.0.0.2:10912 failed',
      '10:00:02 INFO main - The broker[broker-a, 10.0.0.1:10911] boot success. serializeType=JSON and name server is ns:9876',
      `${end} INFO t - tick`,
    ].map((line) => `2026-01-05 ${line}\n`);
  assert.deepEqual(causeIds(await explainText(log('10:00:30').join(''))), ['master-unreachable']);
  assert.deepEqual(causeIds(await explainText(log('10:10:00').join(''))), []);
});

test('the first and the most frequent unexplained errors are shown, and a harmless line is not offered as the answer', async () => {
  const frequent = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) =>
    `2026-01-05 10:00:01 ERROR t - odd ${name}\n`.repeat(3),
  );
  const first = '2026-01-05 10:00:00 ERROR t - rare\njava.lang.IllegalStateException: why\n';
  const text = verboseText(await explainText(`${frequent.join('')}${first}WARN Load default HA Service: x\n`));
  assert.match(
    text,
    /first error, once.*\n.* rare\n.* why\n.*3 times[^]*1 more kind of errors\n\nResult: No line matches a known cause/,
  );
});

test('a secret in a matching line is masked', async () => {
  const incident = await explainText(
    'The accessKey=app and secretKey=hunter cannot be null and length should longer than 6',
  );
  assert.deepEqual(causeIds(incident), ['acl-short-key']);
  assert.doesNotMatch(verboseText(incident) + JSON.stringify(incidentJson(incident)), /hunter/);
});

for (const [line, why] of [
  [
    'preferredLeaderId = n1, which has the smallest fall behind index = 0',
    'the leader handed over to n1, the preferredLeaderId',
  ],
  [
    '[n1][HeartBeatTimeOut] lastLeaderHeartBeatTime: 1 heartBeatTimeIntervalMs: 2000 lastLeader=n0',
    'the leader n0 sent no heartbeat',
  ],
] as const)
  test(`the reason "${why}" is reported for a DLedger election`, async () => {
    const elected = (time: string, term: number) =>
      [
        'Begin to change to master brokerName=broker-a',
        `Finish handling broker role change succ=true term=${term} role=LEADER cost=1`,
      ]
        .map((message) => `2026-01-05 ${time} INFO t - ${message}\n`)
        .join('');
    const { groups } = await explainFiles({
      'mq-0/broker.log': elected('10:00:00', 2),
      'mq-1/broker.log': elected('11:00:01', 3),
      'mq-1/broker_default.log': `2026-01-05 11:00:00 INFO t - ${line}\n`,
    });
    assert.equal(groups[0]!.terms.at(-1)!.why, why);
  });

const javaOptions = 'mq | -server -Xms1g -Xmx1g -cp .:/opt/mq/conf\n';

for (const [text, first] of [
  ['The Name Server Address[ns-1:9876 ] illegal, please set it as follows', 'namesrv-address-space'],
  ['The Name Server Address[ns-1] illegal, please set it as follows', 'namesrv-address-invalid'],
  [javaOptions, 'only-java-options'],
  [`${javaOptions}mq exited with code 253`, 'exit-status-253'],
  ['2026-01-05 10:00:00 INFO ShutdownHook - Shutdown hook was invoked, 1', 'stopped-by-signal'],
  [
    '2026-01-05 10:00:00 INFO Thread-7 - Try to shutdown service thread:PullRequestHoldService started:true',
    'stopped-by-signal',
  ],
  ['delete topic config OK, topic: TopicConfig [topicName=SELF_TEST_TOPIC, readQueueNums=1]', 'slave-recreates-topics'],
  ['delete topic config OK, topic: TopicConfig [topicName=Orders, readQueueNums=1]', undefined],
  [`${javaOptions}mq | The Name Server boot success. serializeType=JSON`, 'started-on-console'],
] as const)
  test(`the line ${JSON.stringify(text)} yields ${first ?? 'no cause'}, and nothing else`, async () => {
    assert.deepEqual(causeIds(await explainText(text)), first === undefined ? [] : [first]);
  });

test('an empty log is accepted, but an unreadable archive is rejected', async () => {
  assert.match(verboseText(await explainFiles({ 'broker.log': '' })), /Result: The input has no log lines\./);
  assert.deepEqual((await explainFiles({ 'broker.log': '', 'notes.txt': 'hello\n' })).unrecognized, ['notes.txt']);
  await assert.rejects(explainFiles({ 'logs.tgz': Buffer.from([0x1f, 0x8b, 0, 0]) }), /^SetupError: logs\.tgz/);
});

test('a multi-byte character that spans two chunks is decoded correctly', async () => {
  const line = '2026-01-05 10:00:00 ERROR main - 错\n';
  const padding = `${'x'.repeat(chunkBytes - line.indexOf('错') - 2)}\n`;
  const { errors } = await explainText(padding + line + padding.repeat(2) + line);
  assert.deepEqual(
    errors.map(({ count, places }) => [count, places[0]!.text]),
    [[2, '错']],
  );
});

test('a timer that is stuck on a truncated message is reported with the setting that frees it', async () => {
  assert.match(
    await caseText('timer-stuck', '5.5.1'),
    /^Likely cause: .*truncated a timer.*timerSkipUnknownError=true/,
  );
});
