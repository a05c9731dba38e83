import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultFreePeriods } from './fault-free-periods.ts';

const first = 'broker-a-0';
const second = 'broker-a-1';
const link = [first, second] as const;
const route = { kind: 'route' as const, namesrv: 'namesrv-0', group: 'broker-a', master: first };

test('a group is fault-free while all its brokers are running, listed and connected', () => {
  const timeline = [
    { kind: 'process' as const, atMs: 0, process: first, what: 'started' },
    { atMs: 3, ...route, slaves: [] },
    { kind: 'process' as const, atMs: 5, process: 'controller-0', what: 'SIGKILL' },
    { kind: 'process' as const, atMs: 10, process: second, what: 'started' },
    { kind: 'process' as const, atMs: 12, process: second, what: 'serves' },
    { atMs: 15, ...route, slaves: [second] },
    { kind: 'link' as const, atMs: 20, link, what: 'frozen' },
    { kind: 'process' as const, atMs: 21, process: second, what: 'SIGSTOP' },
    { kind: 'link' as const, atMs: 30, link, what: 'healed' },
    { kind: 'process' as const, atMs: 40, process: second, what: 'SIGCONT' },
    { kind: 'link' as const, atMs: 41, link: ['controller-0', first] as const, what: 'frozen' },
    { kind: 'process' as const, atMs: 50, process: second, what: 'SIGKILL' },
    { kind: 'process' as const, atMs: 51, process: second, what: 'ended, SIGKILL', isExit: true as const },
    // The NameServer has not noticed the exit yet.
    { atMs: 52, ...route, slaves: [second] },
  ];
  const brokers = new Set([first, second]);
  const times = [
    { fromMs: 3, untilMs: 10 },
    { fromMs: 15, untilMs: 20 },
    { fromMs: 40, untilMs: 50 },
  ];
  assert.deepEqual(faultFreePeriods(timeline, brokers), times);
  const back = [...timeline, { kind: 'process' as const, atMs: 60, process: second, what: 'started' }];
  assert.deepEqual(faultFreePeriods(back, brokers), times);
  const joined = [...back, { atMs: 90, ...route, slaves: [second] }];
  assert.deepEqual(faultFreePeriods(joined, brokers), [...times, { fromMs: 90, untilMs: Infinity }]);
});
