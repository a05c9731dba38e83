import assert from 'node:assert/strict';
import { test } from 'node:test';
import { caseText, causeIds, explainText, logOf, verdicts } from './text.fixture.ts';

test('the transaction check warning of a broker without transactions is not reported as an invalid offset', async () => {
  const found = async (status: string) =>
    causeIds(
      await explainText(
        `2026-12-27 01:37:54 WARN TransactionalMessageCheckService - The miss op offset=0 in queue=MessageQueue [topic=RMQ_SYS_TRANS_OP_HALF_TOPIC, brokerName=broker-a, queueId=0] is ${status}, pullResult=PullResult [pullStatus=${status}]\n`,
      ),
    );
  assert.deepEqual(await found('NO_NEW_MSG'), []);
  assert.deepEqual(await found('illegal'), ['transaction-offset-invalid']);
});

test('the stack trace that a controller prints while it starts on Java 17 is not a start failure', async () => {
  const found = async (member: string, frame: string) =>
    causeIds(
      await explainText(
        `java.lang.reflect.InaccessibleObjectException: Unable to make ${member} accessible: module java.base does not "opens java.lang" to unnamed module @2c8d66b2\n\tat ${frame}\n`,
      ),
    );
  const field = 'field private int java.lang.StackTraceElement.lineNumber';
  assert.deepEqual(
    await found(field, 'com.caucho.hessian.io.JavaDeserializer.getFieldMap(JavaDeserializer.java:329)'),
    ['hessian-reflection-denied'],
  );
  const method = 'public void jdk.internal.ref.Cleaner.clean()';
  assert.deepEqual(await found(method, 'org.apache.rocketmq.store.MappedFile.clean(MappedFile.java:91)'), [
    'java-modules',
  ]);
});

test('a consumer that a new master moves back is possible data loss', async () => {
  const text = await caseText('consumer-moved-back', '5.3.3');
  assert.match(
    text,
    /^Likely cause: .*Possible data loss: the consumer had read up to 9120, and was moved back to 8400/,
  );
  assert.doesNotMatch(text, /Harmless/);
});

test('an election does not make a line harmless that no healthy cluster was seen to log', async () => {
  const election = '10:00:00 INFO Begin to change to master, brokerName:a, replicas:10.0.0.2:10911, new Epoch:4';
  for (const [line, verdict] of [
    ['ERROR build index error, stop building index', 'index-not-built: likely'],
    ['WARN putMessage failed: FLUSH_DISK_TIMEOUT', 'flush-timeout: likely'],
    ['WARN [PCBUSY_CLEAN_QUEUE]broker busy', 'page-cache-busy: possible'],
  ])
    assert.deepEqual(verdicts(await explainText(logOf(election, `10:00:17 ${line}`, '11:00:00 INFO tick'))), [verdict]);
});

for (const line of ['SyncTopicConfig Exception, 10.0.0.1:10911', 'processReadEvent exception'])
  test(`"${line}" near an election is harmless only if a lost connection explains each exception`, async () => {
    const election = '10:00:00 INFO Begin to change to master, brokerName:a, replicas:10.0.0.2:10911, new Epoch:4';
    const isHarmless = async (...exceptions: string[]) => {
      const entries = exceptions.flatMap((exception) => [`10:00:02 ERROR ${line}`, exception]);
      const found = verdicts(await explainText(logOf(election, ...entries, '11:00:00 INFO tick')));
      return found.every((label) => label.endsWith('harmless'));
    };
    const lost = [
      'org.apache.rocketmq.remoting.exception.RemotingConnectException: connect to 10.0.0.1:10911 failed',
      'java.io.IOException: Connection timed out',
      'java.io.IOException: 断开的管道',
    ];
    assert.equal(await isHarmless(...lost), true);
    for (const other of [
      'java.lang.NullPointerException: null',
      'java.io.IOException: Input/output error',
      'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 1  DESC: java.lang.NullPointerException, a.B.c(B.java:1)',
    ]) {
      assert.equal(await isHarmless(other), false, other);
      assert.equal(await isHarmless(...lost, other), false, other);
    }
  });
