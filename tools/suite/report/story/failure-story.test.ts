import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { LogEndSample } from '../../../lab/run/log-ends.ts';
import { failureStory } from './failure-story.ts';
import { poll, processEvent, record, sourcesOf } from './story.fixture.ts';

const healthy = [processEvent(1, 0, 'serves'), processEvent(1, 1, 'serves'), record(2, 0, 1, [0, 1])];
const killed = [processEvent(5, 0, 'SIGKILL'), processEvent(5, 0, 'ended, SIGKILL')];
const summaryOf = (events: readonly TimedEvent[], polls: readonly LogEndSample[] = []) =>
  failureStory(20_000, sourcesOf([...healthy, ...events], polls)).summary.join(' ');

test('a missing election is told with the SyncStateSet, which says whether one was possible', () => {
  assert.match(summaryOf(killed), /not been serving for 15\.0 s\. broker-a-1 is running and in the SyncStateSet/);
  const alone = [record(3, 0, 1, [0]), ...killed, record(6, null, 2, [0])];
  assert.match(summaryOf(alone), /no master for broker-a\. No member of the SyncStateSet \{broker-a-0\} is running/);
});

test('an exit is named only if the lab did not cause it', () => {
  assert.match(summaryOf([processEvent(5, 1, 'ended, exit code 1')]), /broker-a-1 has exited without a signal/);
  assert.doesNotMatch(summaryOf(killed), /exited/);
});

test('a route to a former master is named', () => {
  const serves: TimedEvent = { kind: 'process', atMs: 1000, process: 'namesrv-0', what: 'serves' };
  const route: TimedEvent = {
    kind: 'route',
    atMs: 9000,
    namesrv: 'namesrv-0',
    group: 'broker-a',
    master: 'broker-a-0',
    slaves: [],
  };
  assert.match(
    summaryOf([serves, record(8, 1, 2, [0, 1]), route]),
    /routes clients to broker-a-0, but the controllers’ master is broker-a-1/,
  );
});

test('a slave that is stuck, or that keeps what its master lacks, is named', () => {
  const stuck = [poll(10, 1, 400), poll(19, 1, 400), poll(19, 0, 900)];
  assert.match(summaryOf([], stuck), /500 bytes behind the master’s, and has not grown for 9\.0 s/);
  const diverged = [poll(10, 0, 600), poll(19, 0, 600), poll(19, 1, 900, [0, 400])];
  assert.match(summaryOf([record(8, 1, 2, [1])], diverged), /200 bytes of epoch 1 that the master lacks/);
});

test('a master that has not recorded its epoch is named', () => {
  assert.match(summaryOf([record(8, 1, 2, [0, 1])], [poll(19, 1, 400)]), /its own list of epochs ends with epoch 1/);
});

test('a cluster that looks healthy gets no cause', () => {
  const polls = [poll(10, 1, 400), poll(19, 1, 800), poll(19, 0, 900)];
  assert.equal(summaryOf([], polls), 'The check fails. The roles and routes that the lab saw do not reveal why.');
});
