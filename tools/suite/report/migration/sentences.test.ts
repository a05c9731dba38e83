import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOldFailure, parseOldViolation } from './sentences.ts';
import { describeFailure } from '../text/plain-failure.ts';

// The texts are as released versions wrote them. Do not adapt them to today's messages.
const stack = '\n    at until (until.ts:1:1)';

test('an old timeout message is parsed into its wait, machine load, preceding failover and audit phase', () => {
  const failure = parseOldFailure(
    'ConditionFailure: a master is elected: not within 15 s, stretched to 21 s because the machine was busy: timers were 1.2 s late. ' +
      'Last seen: {"master":null}\nThat was after the last step, when all servers restart.\n' +
      `Before that came a master switch that no step asked for: b took over from a for epoch 2.${stack}`,
  );
  const { message: _message, ...details } = failure;
  assert.deepEqual(details, {
    kind: 'timeout',
    wait: {
      condition: 'a master is elected',
      deadlineMs: 15_000,
      waitedMs: 21_000,
      last: '{"master":null}',
      lastIsJson: true,
    },
    busy: 'the machine was busy: timers were 1.2 s late',
    phase: 'all servers restart',
    failover: { from: 'a', to: 'b', epoch: 2 },
  });
  assert.match(
    describeFailure(failure).text,
    /^Expected that a master is elected within 15 s, but the last poll returned master none\./,
  );
});

test('other old failure messages are classified by kind', () => {
  const kinds = {
    'ConditionFailure: nobody takes over: no longer. Seen: broker-a-1': 'lapse',
    'ConditionFailure: There was a master switch that no step asked for: b took over from a for epoch 2.': 'failover',
    'ProcessExit: broker-a-0 ended by itself: exit code 3.\nlast line': 'process-exit',
    'NotYet: No NameServer is running.': 'assertion',
    'The feature is wrong: no master was killed.': 'invalid-scenario',
    'TypeError: x is not a function': 'error',
  };
  for (const [text, kind] of Object.entries(kinds)) assert.equal(parseOldFailure(text + stack).kind, kind, text);
  assert.equal(parseOldFailure(`NotYet: No NameServer is running.${stack}`).message, 'No NameServer is running.');
});

test('an old violation is split into its summary and its rows', () => {
  assert.deepEqual(parseOldViolation('2 messages are lost: {"key":"1"}; {"key":"2"}'), {
    summary: '2 messages are lost',
    examples: ['{"key":"1"}', '{"key":"2"}'],
  });
});

test('an old violation with a count of one gets a singular form', () => {
  const texts = [
    '1 times a master sent a group back',
    '1 messages are lost: {"key":"1"}',
    '1 replica flaps',
    '12 are lost',
  ];
  assert.deepEqual(
    texts.map((text) => parseOldViolation(text).singular),
    ['once a master sent a group back', 'messages are lost', undefined, undefined],
  );
});
