import {
  testConditionsVersion,
  type ConfigurationName,
  configurations,
  measurementMethods,
  configurationFingerprint,
} from './configurations.ts';
import { type EventRecord, recordedEvents } from './records.ts';

export const noLoss = { topics: 0, ordinary: 0, skipped: 0, timer: 0, transaction: 0, retry: 0, pop: 0 };

/** Simulated partitions with the first seeds. They are harmless, unless `fields` says otherwise. */
export const partitions = (name: ConfigurationName, count: number, fields: Partial<EventRecord> = {}): EventRecord[] =>
  Array.from({ length: count }, (_, i) => ({
    ...recordedEvents()[0]!,
    setup: configurationFingerprint(configurations[name]),
    conditions: testConditionsVersion,
    faultModel: measurementMethods.simulated.faultModel,
    event: 'master-cut-off',
    seed: i + 1,
    recovered: true,
    lost: noLoss,
    ...fields,
  }));
