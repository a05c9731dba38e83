import assert from 'node:assert/strict';
import { test } from 'node:test';
import { causeIds, explainText } from './text.fixture.ts';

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
