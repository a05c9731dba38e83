import { type RuleTestCase, file } from '../../testing/cluster.fixture.ts';
import { controllerAt, healthySnapshot, replica } from '../../../../model/cluster/snapshot.fixture.ts';

const keys = { brokerName: 'broker-a', listenPort: 10911, brokerIP1: '10.0.1.1', fileReservedTime: 48 };
const kept = [file('broker-a.conf', 'broker', keys)];
const runs = (more: Readonly<Record<string, string>>) => {
  const all = { ...keys, enableControllerMode: 'true', ...more };
  const settings = new Map(Object.entries(all).map(([key, value]) => [key, String(value)]));
  return healthySnapshot({ brokers: [replica(0, { settings }), replica(1)] });
};
const usual = { enableControllerMode: 'false' };

const controllerFile = [file('controller.conf', 'controller', { controllerDLegerSelfId: 'n0' })];
const known = new Map([['controllerDLegerSelfId', 'n1']]);

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D36/differs'],
    bad: [],
    nearMiss: [],
    kept,
    running: [runs({ ...usual, fileReservedTime: '72' }), runs({ ...usual, fileReservedTime: '48' })],
  },
  {
    finds: ['D36/unfiled'],
    bad: [],
    nearMiss: [],
    kept,
    // Near miss: the role is assigned at run time, and a default needs no line.
    running: [
      runs({ ...usual, minInSyncReplicas: '2' }),
      runs({ ...usual, brokerRole: 'SLAVE', minInSyncReplicas: '1' }),
    ],
  },
  {
    finds: ['D36/no-server'],
    bad: [],
    nearMiss: [],
    kept,
    running: [runs({ ...usual, listenPort: '10921' }), runs(usual)],
  },
  {
    finds: ['D36/no-server'],
    bad: [],
    nearMiss: [],
    kept: controllerFile,
    // A server that does not return its settings could be using any file.
    running: [
      healthySnapshot({ controllers: [controllerAt(0, { settings: known })] }),
      healthySnapshot({ controllers: [controllerAt(0, { settings: null })] }),
    ],
  },
];
