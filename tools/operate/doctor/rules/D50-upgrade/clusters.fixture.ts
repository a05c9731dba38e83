import { keyDefaultValue } from '../../../../../reference-impl/config/key-table.ts';
import { keysInRelease } from '../../../../../reference-impl/config/keys-at.ts';
import {
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  type Keys,
  withBroker,
} from '../../testing/cluster.fixture.ts';

/** The settings that a broker of this release persists in its file after `updateBrokerConfig`. */
function writtenBy(version: string): Keys {
  const machine = { cores: 2, home: '/root', hostName: 'broker-a', address: '10.0.1.1', env: {} };
  const entries = [...keysInRelease('broker', version).values()].map(
    ({ key, spec }) => [key, String(keyDefaultValue(spec, version, machine))] as const,
  );
  return Object.fromEntries(entries.filter(([key, value]) => value !== '' && key !== 'listenPort'));
}

/** The facts of an upgrade. `assumed` keeps the release's known issues out of the findings. */
const upgrade = (from: string, version: string) => ({ from, version, assumed: true });
const oldPlace = { storePathCommitLog: '/root/store/commitlog' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D50/queues-deleted'],
    bad: [fixedBroker(0, {}, upgrade('4.9.3', '4.9.4'))],
    nearMiss: [fixedBroker(0, oldPlace, upgrade('4.9.3', '4.9.4'))],
  },
  {
    finds: ['D50/size-left'],
    bad: [fixedBroker(0, { ...oldPlace, mapedFileSizeConsumeQueue: 300000 }, upgrade('4.5.1', '4.5.2'))],
    nearMiss: [fixedBroker(0, { ...oldPlace, mapedFileSizeConsumeQueue: 6000000 }, upgrade('4.5.1', '4.5.2'))],
  },
  {
    finds: ['D50/epochs-left'],
    bad: withBroker(broker(0, { transactionCheckInterval: 1000, compactionThreadNum: 6 }, upgrade('5.1.0', '5.1.1'))),
    nearMiss: withBroker(
      broker(0, { transactionCheckInterval: 1000, compactionThreadNum: 6 }, upgrade('5.1.1', '5.1.2')),
    ),
  },
  {
    finds: ['D15/default', 'D50/controller-left'],
    bad: [controller(0, { controllerStorePath: null }, upgrade('5.1.4', '5.2.0'))],
    nearMiss: [controller(0, {}, upgrade('5.1.4', '5.2.0'))],
  },
  {
    finds: ['D50/defaults'],
    bad: [fixedBroker(0, {}, upgrade('5.3.3', '5.4.0'))],
    nearMiss: [fixedBroker(0, { transactionMetricFlushInterval: 5000 }, upgrade('5.3.3', '5.4.0'))],
  },
  {
    finds: ['D50/pinned', 'D6/leftover'],
    bad: [fixedBroker(0, writtenBy('4.9.7'))],
    nearMiss: [fixedBroker(0, writtenBy('4.9.7'), { version: '4.9.7', assumed: true })],
  },
];
