import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { lossStory, lostMessageLocation } from './loss-story.ts';
import { loggedCut, lostMessage, poll, processEvent, record, sourcesOf } from './story.fixture.ts';
import type { StorySources } from './story.ts';

function told(sources: StorySources, message = lostMessage) {
  const { summary, sentences } = lossStory(message, lostMessageLocation(message, sources), sources);
  for (const { role, evidence, text } of sentences) assert.equal(evidence === null, role === 'unknown', text);
  return { summary: summary.join(' '), text: sentences.map(({ text }) => text).join('\n') };
}

const start = [record(1, 0, 1, [0, 1, 2])];
const failover = [...start, record(8, 1, 2, [1])];
const ofMaster = [poll(4, 0, 400), poll(6, 0, 600)];

test('a member that lacked the message is elected, and the former master truncates it', () => {
  const polls = [...ofMaster, poll(6, 1, 400), poll(9, 1, 900, [0, 400])];
  const { summary, text } = told(sourcesOf(failover, polls, [loggedCut(12, 0, 600, 400)]));
  assert.equal(
    summary,
    'broker-a-0 acknowledged a message that broker-a-1, a member of the SyncStateSet, did not have. broker-a-1 was elected without it. broker-a-0 then truncated it.',
  );
  assert.match(
    text,
    /acknowledges the message k.* in epoch 1[^]*broker-a-1 has not copied it[^]*elect broker-a-1[^]*broker-a-0 removes it/,
  );
});

test('a replica that had the message and was not elected is named', () => {
  const polls = [...ofMaster, poll(6, 1, 400), poll(6, 2, 600), poll(9, 1, 400, [0, 400])];
  assert.match(told(sourcesOf(failover, polls)).summary, /elected without it, although broker-a-2 had it/);
});

test('an election from outside the SyncStateSet is named', () => {
  const timeline = [record(1, 0, 1, [0]), record(8, 1, 2, [1])];
  const { summary } = told(sourcesOf(timeline, [...ofMaster, poll(6, 1, 400), poll(9, 1, 400, [0, 400])]));
  assert.match(summary, /which was not in the SyncStateSet.*elected from outside the set/);
});

test('a poll that was sent before the acknowledgement does not show that a slave lacked the message', () => {
  const { summary, text } = told(sourcesOf(failover, [...ofMaster, poll(5.01, 1, 400), poll(9, 1, 400, [0, 400])]));
  assert.match(text, /Whether broker-a-1 copied it is unknown/);
  assert.match(summary, /was never seen to have/);
});

test('a new master that drops its copy is blamed, and not the former master', () => {
  const polls = [...ofMaster, poll(6, 1, 600), poll(9, 1, 900, [0, 450])];
  assert.match(told(sourcesOf(failover, polls)).summary, /^broker-a-1 had the message, lost it without a restart/);
});

test("a new master's own messages at that offset are no copy, even without an epoch of their own", () => {
  const { text } = told(sourcesOf(failover, [...ofMaster, poll(6, 1, 400), poll(9, 1, 900)]));
  assert.doesNotMatch(text, /broker-a-1 has copied it|log of broker-a-1 still reaches/);
});

test('a master that returns with a shorter log makes its slave truncate', () => {
  const fault: TimedEvent = { kind: 'fault', atMs: 7000, server: 'broker-a-0', fault: 'power-loss', what: 'begins' };
  const timeline = [...start, fault, processEvent(7.1, 0, 'ended, SIGKILL'), processEvent(9, 0, 'started')];
  const polls = [...ofMaster, poll(6, 1, 600), poll(10, 0, 300)];
  assert.match(
    told(sourcesOf(timeline, polls, [loggedCut(12, 1, 600, 300)])).summary,
    /^broker-a-0 had the message, came back without it after the fault “loses power”.* although broker-a-1 had it\. broker-a-1 then truncated it\.$/,
  );
});

test('a message that no log lost is not blamed on a truncation', () => {
  const { summary } = told(sourcesOf(start, [...ofMaster, poll(6, 1, 600)]));
  assert.match(summary, /reaches past the message.*does not show/);
});

test('without log ends or an offset, the story says what is unknown', () => {
  assert.match(told(sourcesOf(failover, [])).text, /Which replicas had it is unknown: this run recorded no/);
  const { summary } = told(sourcesOf(failover, ofMaster), { ...lostMessage, offset: null });
  assert.match(summary, /does not show where the message was stored/);
});
