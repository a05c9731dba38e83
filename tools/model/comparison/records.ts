// matrix/comparison/*.ndjson: the measurements of the comparison. Both files are append-only.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { defineRecordFile } from '../known-issues/record-file.ts';
import {
  testConditionsVersion,
  type ConfigurationName,
  configurations,
  outageEventNames,
  type MeasurementMethod,
  measurementMethods,
  configurationFingerprint,
} from './configurations.ts';

export const specialMessageKinds = ['timer', 'transaction', 'retry', 'pop'] as const;
export const interruptionKinds = ['writes', 'deliveries', 'backlog'] as const;

/** A line that `Outages.java` prints. Its README explains the fields. */
export const outcomeSchema = z.strictObject({
  event: z.enum(outageEventNames),
  checked: z.int(),
  recovered: z.boolean(),
  failedOver: z.boolean(),
  lost: z.record(z.enum(['topics', 'ordinary', 'skipped', ...specialMessageKinds]), z.int()).nullable(),
  stopMs: z.record(z.enum(interruptionKinds), z.int().nullable()),
});

/** A line that `Costs.java` prints. */
export const costSchema = z.strictObject({
  flushDiskType: z.enum(['ASYNC_FLUSH', 'SYNC_FLUSH']),
  allAck: z.boolean(),
  flushMicros: z.int(),
  latencyMicros: z.int(),
  perSecond: z.int(),
});

const origin = {
  conditions: z.string(),
  started: z.iso.datetime(),
  commit: z.string().nullable(),
  hardware: z.string(),
};

const eventRecord = outcomeSchema.extend({
  ...origin,
  faultModel: z.string(),
  setup: z.string(),
  seed: z.int(),
  /** The number of events that the same cluster had undergone before this one. */
  position: z.int(),
});
const costRecord = z.strictObject({ ...origin, release: z.string(), samples: z.array(costSchema) });

export type OutageOutcome = z.output<typeof outcomeSchema>;
export type EventRecord = z.output<typeof eventRecord>;
export type CostRecord = z.output<typeof costRecord>;

export const recordsFolder = path.join(projectRoot, 'matrix/comparison');
export const { read: recordedEvents, schema: eventRecordSchema } = defineRecordFile(
  eventRecord,
  path.join(recordsFolder, 'events.ndjson'),
);
export const { read: recordedCosts, schema: costRecordSchema } = defineRecordFile(
  costRecord,
  path.join(recordsFolder, 'costs.ndjson'),
);

/** Returns a configuration's records that match the current test conditions, fault model, code and settings. */
export function currentEvents(
  name: ConfigurationName,
  method: MeasurementMethod,
  all = recordedEvents(),
): EventRecord[] {
  const setup = configurationFingerprint(configurations[name]);
  const { faultModel } = measurementMethods[method];
  return all.filter(
    (event) => event.setup === setup && event.conditions === testConditionsVersion && event.faultModel === faultModel,
  );
}
