import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { temporaryFolder } from '../../../../reference-impl/store/store.fixture.ts';
import { correctRun } from '../../judge/invariants/correct-run.fixture.ts';
import { readProfile } from '../../settings/profile.ts';
import type { Trial } from '../../trial/trial.ts';
import { LedgerCheck } from './ledger-check.ts';
import { HistoryRecorder } from '../../run/history-recorder.ts';
import { noLossAllowed } from './message-evidence.ts';

test('messages of a topic that the master lacks are reported as missing, not as the error of a later check', async (t) => {
  await using broker = await startTestBroker('new');
  await using operator = createOperator({
    namesrvAddrs: [],
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
  });
  const { address } = broker;
  const { attempts } = correctRun(1, 20);
  const traffic = {
    topic: 'Unknown',
    ledger: { attempts, progress: [] },
    given: [],
    stop: () => Promise.resolve(),
    summary: () => '',
    filteredBy: () => operator.topicStats(address, 'Unknown'),
  };
  const cluster = {
    observer: { history: [], master: () => Promise.resolve({ name: 'broker-a-0', address }) },
    process: () => ({ state: 'running' }),
    server: () => ({}),
    // The log of such a broker cannot be inspected, so no message is certainly lost.
    configOf: () => ({ transientStorePoolEnable: true }),
  };
  const servers = { group: 'broker-a', replicas: [], controllers: [], isElected: false };
  const options = { profile: readProfile('compressed'), evidenceFolder: temporaryFolder(t) };
  const trial = {
    ...servers,
    cluster,
    traffic,
    operator,
    options,
    history: new HistoryRecorder(options.evidenceFolder),
    with: () => ({ all: [] }),
    within: () => ({ deadlineMs: 1 }),
  };

  const { violations } = await new LedgerCheck(trial as unknown as Trial).checkAll(noLossAllowed);
  assert.deepEqual(
    violations.map(({ check, dependsOnTiming }) => [check, dependsOnTiming]),
    [['no-acknowledged-loss', true]],
  );
});
