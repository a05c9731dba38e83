import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../base/full-run.fixture.ts';
import { type RecordedResponseCase, readResponseCases, replayResponseCase } from './recorded-responses.fixture.ts';
import { startTestBroker } from './test-broker.fixture.ts';

/** Responses that differ from Apache RocketMQ's, with the reason. An id may be prefixed with `old` or `new`. */
const notAsRecorded: Readonly<Record<string, string>> = {
  'acl-create': 'Accounts can be changed where aclEnable is on.',
  'live-sync-flush': 'RocketMQ answers with a Java exception, and stores the message.',
};

for (const release of ['old', 'new'] as const) {
  test(`${release}: requests on which implementations tend to differ get Apache RocketMQ's responses`, async () => {
    const config = { brokerName: 'A', brokerClusterName: 'C', maxMessageSize: 4096, timerWheelEnable: false };
    await using lab = await startTestBroker(release, config);
    const nowAsRecorded: string[] = [];
    for (const entry of readResponseCases(release)) {
      const given = await replayResponseCase(lab, entry);
      const reason = notAsRecorded[`${release} ${entry.id}`] ?? notAsRecorded[entry.id];
      if (reason === undefined) assert.deepEqual(given, entry.answer, entry.id);
      else if (isSame(given, entry.answer)) nowAsRecorded.push(entry.id);
    }
    assert.deepEqual(nowAsRecorded, [], 'take them out of the table');
  });
}

function isSame(given: unknown, recorded: RecordedResponseCase['answer']): boolean {
  try {
    assert.deepEqual(given, recorded);
    return true;
  } catch {
    return false;
  }
}

for (const release of testVariants(['new', 'old'] as const)) {
  for (const file of ['more-answers', 'tool-answers'] as const) {
    test(`${release}: request variants get Apache RocketMQ's responses: ${file}`, async () => {
      const config = { brokerName: 'A', brokerClusterName: 'C', maxMessageSize: 4096, timerWheelEnable: false };
      await using lab = await startTestBroker(release, config);
      for (const entry of readResponseCases(release, file)) {
        assert.deepEqual(await replayResponseCase(lab, entry), entry.answer, entry.id);
      }
    });
  }
}
