import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt } from '../../judge/history/ledger.ts';
import type { InjectedFault } from '../../cluster/fault-list.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { masterFailureCosts } from './lost-masters.ts';

const fault = (name: InjectedFault['name'], atMs: number): InjectedFault => ({
  server: { name: 'broker-a-0' } as PlannedServer,
  name,
  wasMaster: true,
  atMs,
  doneMs: atMs + 10,
});
const acknowledged = (sentMs: number) => ({ outcome: 'SEND_OK', sentMs, answeredMs: sentMs + 5 }) as SendAttempt;

test('each master failure is charged with the time to the next acknowledgement and the messages lost with it', () => {
  const hits = [fault('killed', 1_000), fault('slow-disk', 3_000), fault('paused', 5_000), fault('killed', 9_000)];
  const attempts = [900, 1_100, 2_000, 4_900, 9_500].map(acknowledged);
  const history = [{ kind: 'fault', server: 'broker-a-0', fault: 'paused', what: 'mended', atMs: 8_000 } as const];
  const found = masterFailureCosts(hits, attempts, [attempts[0]!, attempts[3]!, attempts[4]!], history);
  assert.deepEqual(
    found.map(({ awayMs, lost }) => ({ awayMs, lost })),
    [
      { awayMs: 1_005, lost: 1 },
      { awayMs: null, lost: 1 },
      { awayMs: 505, lost: 1 },
    ],
  );
});
