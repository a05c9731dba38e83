import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedEvent } from '../judge/history/events.ts';
import { masterForgottenByRestart } from './forgotten-master.ts';

const listed = (master: string | null) => ({ kind: 'route', namesrv: 'namesrv-0', group: 'g', master, slaves: [] });
const serves = (process: string) => ({ kind: 'process', process, what: 'serves' });
const masterAfter = (...events: readonly object[]) =>
  masterForgottenByRestart([listed('broker-a-0'), ...events] as TimedEvent[], 'g');

test('a restarted NameServer does not hide the master, unless something else may have replaced it', () => {
  assert.equal(masterAfter(serves('namesrv-0'), listed(null)), 'broker-a-0');
  assert.equal(masterAfter(listed(null)), null);
  assert.equal(masterAfter(serves('namesrv-0'), serves('broker-a-1'), listed(null)), null);
});
