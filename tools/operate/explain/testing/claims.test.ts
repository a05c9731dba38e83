// Tests the rules that apply to every signature: a response, a number or a repetition can rule a cause out, and no
// cause is likely on an unchecked release or client.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LogLineSignature, signatures } from '../diagnosis/signatures.ts';
import { incidentJson } from '../output/json.ts';
import { caseText, causeIds, explainFiles, explainText, logOf, verdicts, verboseText } from './text.fixture.ts';

const response = 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 1  DESC: unheard of';
const textOf = async (log: string, version: string | null = null) =>
  verboseText(await explainFiles({ 'pasted.txt': log }, version)).replaceAll(/\s+/g, ' ');
const plainText = ({ fragments }: LogLineSignature) => fragments.find(({ pattern }) => pattern === undefined)?.text;

test("a controller's refusal is the cause of a broker without a role, and the 140th retry is not called healthy", async () => {
  const text = await caseText('answer-below-the-line', '5.1.0');
  assert.match(text, /^Possible cause: The group has no master.* broker\.log:3 .*CODE: 2012 .* Start the last master/);
  assert.match(text, /enableElectUncleanMaster .* loses/);
  assert.doesNotMatch(text, /controllers are running|Healthy clusters|two minutes/);
});

test('a bad record that the dispatcher of a slave logs for minutes is not blamed on a recovery', async () => {
  const text = await caseText('bad-record-on-a-running-slave', '4.9.7');
  assert.match(text, /^Likely cause: .* stopped building its queues.* diverged .* Save the messages .* resync-replica/);
  assert.doesNotMatch(text, /Recovery truncates|No action is needed|Check the disk/);
});

test('a timeout on an open connection is one finding, which does not ask to start the server', async () => {
  const text = await caseText('master-answers-late', '4.9.7');
  assert.match(
    text,
    /^Symptom: A request to 10\.4\.0\.11:10911 got no response within 3000.* kernel log.* open connection/,
  );
  assert.equal(text.match(/Symptom:|cause:|Also found:/g)!.length, 1);
  assert.doesNotMatch(text, /Start the master/);
});

test('a connection that expires every 20 s is blamed on the idle slave only up to 4.5.1', async () => {
  assert.match(await caseText('idle-pair-reconnects', '4.5.1'), /^Likely cause: .* Up to 4\.5\.1.* Upgrade the slave/);
  assert.match(await caseText('idle-pair-reconnects', '4.9.7'), /^Symptom: .* maybe The other broker was paused/);
});

test('an illegal message may be a batch to DLedger before 4.8.0, and is too large in later releases', async () => {
  const text = await caseText('batch-to-dledger', '4.7.1');
  assert.match(text, /^Symptom: .* maybe Before 4\.8\.0, .* every batch.* not checked on release 4\.7\.1/);
  assert.match(await caseText('batch-to-dledger', '4.9.7'), /^Likely cause: .* exceeds a limit/);
});

test('expired requests and slow sends are effects of the wait for a slave', async () => {
  const text = await caseText('senders-wait-for-the-slave', '4.7.1');
  assert.match(text, /^Symptom: .* a slave did not acknowledge.* effect Requests waited .* 5004 ms.* the network/);
  assert.doesNotMatch(text, /Not recognized|garbage collector/);
});

test("the Go client's lines are quoted whole, and its missing broker is a missing master", async () => {
  const text = await caseText('go-client-without-a-master');
  assert.match(text, /^Symptom: .* no master of the broker group billing.*:1 msg="query .* does not exist"/);
  assert.match(text, /without a stored offset needs the master.* not checked on this client/);
});

test('every signature quotes a response below a later line, and then does not blame a stopped or unreachable server', async () => {
  const plainSignatures = signatures().filter(
    (signature) => plainText(signature) !== undefined && signature.onlyAfterLoss !== true,
  );
  assert.ok(plainSignatures.length > 150);
  for (const signature of plainSignatures) {
    const line = `10:00:00 WARN ${plainText(signature)}`;
    const incident = await explainText(logOf(line, line, response));
    assert.match(verboseText(incident), /pasted\.txt:3 .*DESC: unheard of/, signature.id);
    for (const { signature: found, verdict, remedy } of incident.causes) {
      assert.ok(!verdict.candidates.some(({ unreachable }) => unreachable), found.id);
      if (found.candidates.length === 0 && (found.vague ?? found.unreachable))
        assert.match(remedy, /^The server responded/, found.id);
    }
  }
});

test('a line with a response is not the effect of a failed connection elsewhere', async () => {
  const refused = '10:00:00 WARN Connection refused';
  const failed = '10:00:01 ERROR Failed to register broker to controller';
  assert.deepEqual(causeIds(await explainText(logOf(refused, failed))), ['connect-failed']);
  const incident = await explainText(logOf(refused, failed, response));
  assert.deepEqual(causeIds(incident).toSorted(), ['broker-has-no-role', 'connect-failed']);
});

test('a response counts below a pasted line without a header, but not if it reports the failed connection itself', async () => {
  assert.match(await textOf(`Failed to register broker to controller\n${response}\n`), /fix The server responded/);
  const relayed = `${response}: RemotingConnectException: connect to 10.0.0.1:10911 failed\n`;
  assert.match(await textOf(relayed), /maybe The broker is stopped/);
});

for (const [line, ruledOut] of [
  [
    'Offset not matched. Request offset: 100, firstOffset: 2000, lastOffset: 3000',
    ['beyond-the-end', 'at-the-end', 'oversized'],
  ],
  [
    'Offset not matched. Request offset: 9000, firstOffset: 2000, lastOffset: 3000',
    ['deleted', 'at-the-end', 'oversized'],
  ],
  ['master pushed offset not equal the max phy offset in slave, SLAVE: 900 MASTER: 100', ['deleted']],
  ['putMessage not in lock elapsed time(ms)=640, bodyLength=1', ['timed-out']],
  ['putMessage not in lock elapsed time(ms)=5004, bodyLength=1', []],
  ['message store is not writeable, so putMessage is forbidden 8', ['disk-full', 'not-master']],
] as const)
  test(`the numbers in "${line}" rule out ${ruledOut.join(' and ') || 'nothing'}`, async () => {
    const [cause] = incidentJson(await explainText(logOf(`10:00:00 WARN ${line}`))).causes;
    assert.deepEqual(
      cause!.ruledOut.map(({ id }) => id),
      ruledOut,
    );
  });

test('no cause is likely on a release that its signature was not checked on, unless the message is from Java', async () => {
  const slow = logOf('10:00:00 WARN so do flow control');
  const on = async (log: string, version: string | null) => verdicts(await explainFiles({ 'a.log': log }, version));
  assert.deepEqual(await on(slow, '5.5.1'), ['consumer-slow: likely']);
  for (const version of ['4.4.0', '6.0.0']) assert.deepEqual(await on(slow, version), ['consumer-slow: possible']);
  assert.deepEqual(await on(logOf('10:00:00 WARN Too many open files'), '4.4.0'), ['open-files-limit: likely']);
  const traced = `${slow}\tat org.apache.rocketmq.client.A.b(A.java:1) ~[rocketmq-client-4.3.0.jar:4.3.0]\n`;
  const [cause] = incidentJson(await explainFiles({ 'a.log': traced }, '5.3.3')).causes;
  assert.deepEqual([cause!.certainty, cause!.unchecked], ['possible', { release: '4.3.0', isOtherClient: false }]);
});

test('an unchecked release or client is stated even if no line matches', async () => {
  assert.match(
    await textOf(logOf('10:00:00 ERROR odd'), '4.4.0'),
    /not checked on release 4\.4\.0.* Result: No line matches/,
  );
  assert.match(await textOf('level=error msg="odd"\n'), /not checked on this client.* Result: No line matches/);
  assert.doesNotMatch(await textOf(logOf('10:00:00 ERROR odd'), '5.3.3'), /not checked/);
});

test('a line that repeats is not said to come from healthy clusters', async () => {
  const start = '10:00:00 INFO Begin to change to master, brokerName:a, replicas:10.0.0.2:10911, new Epoch:4';
  const failures = (count: number) =>
    Array.from({ length: count }, (_, i) => `10:00:${10 + 8 * i} WARN Connection refused`);
  const retry = (times: number) => `10:00:40 WARN Failed to start replicasManager, retry times:${times}, try it again`;
  const dismissed = /Healthy clusters|up to two minutes|Harmless/;
  assert.match(await textOf(logOf(...failures(1))), dismissed);
  assert.match(await textOf(logOf(retry(1))), dismissed);
  for (const lines of [failures(6), [start, ...failures(6)], [retry(140)], [start, retry(140)]])
    assert.doesNotMatch(await textOf(logOf(...lines)), dismissed);
});

test('a notice that should be rare is no longer harmless when it continues for minutes', async () => {
  const lines = ['00', '01', '02', '03'].map((minute) => `10:${minute}:00 WARN update consumer offset less than store`);
  assert.deepEqual(verdicts(await explainText(logOf(lines[0]!))), ['consumer-offset-went-back: harmless']);
  assert.deepEqual(verdicts(await explainText(logOf(...lines))), ['consumer-offset-went-back: possible']);
});
