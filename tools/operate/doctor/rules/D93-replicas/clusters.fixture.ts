import { broker, type RuleTestCase, controller, fixedBroker } from '../../testing/cluster.fixture.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';

const noAddress = { brokerIP1: null, brokerIP2: null };
const a = { brokerName: 'broker-a' };
const b = { brokerName: 'broker-b' };

function copies(replicas: number, { facts }: ConfFile): ConfFile {
  const place = { path: 'mq.yaml', line: 1, kind: 'kubernetes', name: 'mq', role: 'broker' } as const;
  const workload = { ...place, replicas, ports: [], mounts: [], environment: [], command: null, onHostNetwork: false };
  return new ConfFile({ ...facts, workload });
}

export const cases: readonly RuleTestCase[] = [
  { finds: ['D93/host-names'], bad: [copies(3, broker(0, { brokerName: null }))], nearMiss: [copies(3, broker(0, a))] },
  {
    finds: ['D93/separate-masters'],
    bad: [copies(2, fixedBroker(0, { brokerName: null }))],
    nearMiss: [copies(1, fixedBroker(0, { brokerName: null }))],
  },
  {
    finds: ['D93/alone'],
    bad: [controller(), broker(0, a), broker(1, b)],
    nearMiss: [controller(), broker(0, a), broker(1, b), broker(2, a), broker(3, b)],
  },
  {
    finds: ['D93/alone'],
    bad: [controller(), broker(0, { brokerName: null }), broker(1, { brokerName: null })],
    nearMiss: [controller(), broker(0, a)],
  },
  {
    finds: ['D93/one-alone'],
    bad: [controller(), broker(0, a), broker(1, a), broker(2, b)],
    nearMiss: [controller(), broker(0, a), broker(1, a), broker(2, b), broker(3, b)],
  },
  {
    finds: ['D93/moved'],
    bad: [broker(0, noAddress, { version: '5.1.0' })],
    nearMiss: [broker(0, noAddress, { version: '5.1.1' })],
  },
  {
    finds: ['D93/moved'],
    bad: [broker(0, noAddress, { version: '5.0.0' })],
    nearMiss: [broker(0, {}, { version: '5.0.0' })],
  },
];
