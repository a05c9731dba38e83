import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedEvent } from '../history/events.ts';
import type { SendKind } from '../history/ledger.ts';
import type { MessagesInput, ToleratedAnomaly } from '../history/messages-reading.ts';
import { judgeMessages } from '../messages/messages.ts';

const place = { key: 'k', topic: 'T', brokerName: 'a', queueId: 0, address: 'x' };
/** The second copy is stored at 3 s. */
const copies = [0, 1].map((i) =>
  Object.assign({ queueOffset: i, physicalOffset: 100 * i, storedMs: 2_000 + 1_000 * i }, place),
);

function checksOf(kind: SendKind, evidence: Partial<MessagesInput>): string[] {
  const send = {
    ...place,
    kind,
    sentMs: 1,
    answeredMs: 2,
    outcome: 'SEND_OK',
    offsetMsgId: null,
    queueOffset: 0,
  } as const;
  const reading = { sends: [send], stored: copies, deliveries: [{ key: 'k' }], wait: 'full', ...evidence } as const;
  return judgeMessages(reading).violations.map(({ check }) => check);
}

function groupWith(...history: TimedEvent[]): MessagesInput['group'] {
  return { name: 'a', history, brokers: new Map(), copies: [], tolerance: { of: 'nothing' } };
}

const killedAt = (atMs: number): TimedEvent => ({
  kind: 'fault',
  server: 'a-0',
  fault: 'killed',
  what: 'begins',
  atMs,
});

const traffic: Readonly<Record<string, Partial<MessagesInput>>> = {
  'a ledger': { standing: 'confirmed', tolerates: ['slow-queues'] },
  'the workload': {
    standing: 'confirmed',
    untilMs: Infinity,
    tolerates: ['revoked-deliveries', 'repeats-after-faults'],
    group: groupWith(),
  },
  'pending traffic': { followUps: [] },
  'direct sends': { tolerates: ['unlisted-sends', 'repeats-after-faults'], group: groupWith() },
};

for (const [name, evidence] of Object.entries(traffic))
  test(`a message that is stored twice without a cause is a violation in ${name}`, () => {
    assert.deepEqual(
      checksOf('ordinary', evidence).filter((check) => check === 'exactly-once'),
      ['exactly-once'],
    );
    assert.deepEqual(checksOf('timer', evidence), ['timer-once']);
    assert.deepEqual(checksOf('transactional', evidence), ['committed-once']);
  });

test('a fault excuses only a later copy of a held message, and only where the reading says so', () => {
  const after = (kind: SendKind, faultMs: number, ...tolerates: ToleratedAnomaly[]) =>
    checksOf(kind, { group: groupWith(killedAt(faultMs)), tolerates });
  assert.deepEqual(after('timer', 2_500, 'repeats-after-faults'), []);
  assert.deepEqual(after('timer', 3_500, 'repeats-after-faults'), ['timer-once']);
  assert.deepEqual(after('timer', 2_500), ['timer-once']);
  assert.deepEqual(after('timer', 3_500, 'repeats'), []);
  assert.deepEqual(after('ordinary', 2_500, 'repeats'), ['exactly-once']);
});
