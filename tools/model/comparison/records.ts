// matrix/comparison/*.ndjson: the measurements of the comparison. Both files are append-only.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { recordFile } from '../known-issues/record-file.ts';
import {
  conditions,
  type ConfigurationName,
  configurations,
  events,
  type Method,
  methods,
  setupOf,
} from './configurations.ts';

export const otherKinds = ['timer', 'transaction', 'retry', 'pop'] as const;
export const stopKinds = ['writes', 'deliveries', 'backlog'] as const;

/** A line that `Outages.java` prints. Its README explains the fields. */
export const outcomeSchema = z.strictObject({
  event: z.enum(events),
  checked: z.int(),
  recovered: z.boolean(),
  failedOver: z.boolean(),
  lost: z.record(z.enum(['topics', 'ordinary', 'skipped', ...otherKinds]), z.int()).nullable(),
  stopMs: z.record(z.enum(stopKinds), z.int().nullable()),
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
  /** How many events the same cluster had come through before. */
  position: z.int(),
});
const costRecord = z.strictObject({ ...origin, release: z.string(), samples: z.array(costSchema) });

export type Outcome = z.output<typeof outcomeSchema>;
export type EventRecord = z.output<typeof eventRecord>;
export type CostRecord = z.output<typeof costRecord>;

export const recordsFolder = path.join(projectRoot, 'matrix/comparison');
export const { read: recordedEvents, schema: eventRecordSchema } = recordFile(
  eventRecord,
  path.join(recordsFolder, 'events.ndjson'),
);
export const { read: recordedCosts, schema: costRecordSchema } = recordFile(
  costRecord,
  path.join(recordsFolder, 'costs.ndjson'),
);

/** The records of today's conditions, fault model, code and settings. */
export function currentEvents(name: ConfigurationName, method: Method, all = recordedEvents()): EventRecord[] {
  const setup = setupOf(configurations[name]);
  const { faultModel } = methods[method];
  return all.filter(
    (event) => event.setup === setup && event.conditions === conditions && event.faultModel === faultModel,
  );
}
