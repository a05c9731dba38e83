import { type RuleTestCase, dledgerBroker, dledgerGroup, fixedBroker } from '../../testing/cluster.fixture.ts';

const others = [dledgerBroker(1), dledgerBroker(2)];

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D26/off'],
    bad: [dledgerBroker(0, { enableDLegerCommitLog: null }), ...others],
    nearMiss: [dledgerBroker(0, { enableDLegerCommitLog: false })],
  },
  {
    finds: ['D26/off', 'D8/doubled'],
    bad: dledgerGroup({ enableDLegerCommitLog: null }),
    nearMiss: dledgerGroup(),
  },
  {
    // The near miss has the role that a leader persists in its own file.
    finds: ['D26/slave'],
    bad: dledgerGroup({ brokerRole: 'SLAVE' }),
    nearMiss: [dledgerBroker(0, { brokerRole: 'SYNC_MASTER', brokerId: 0 }), ...others],
  },
  {
    finds: ['D26/flush'],
    bad: dledgerGroup({ flushDiskType: 'SYNC_FLUSH' }),
    nearMiss: dledgerGroup({ flushDiskType: 'ASYNC_FLUSH' }),
  },
  {
    finds: ['D26/leave'],
    bad: dledgerGroup(),
    nearMiss: [fixedBroker(0), fixedBroker(1)],
  },
  {
    finds: ['D26/deprecated'],
    bad: [dledgerBroker(0, {}, { version: '5.5.1' })],
    nearMiss: [dledgerBroker(0, {}, { version: '5.5.0' })],
  },
];
