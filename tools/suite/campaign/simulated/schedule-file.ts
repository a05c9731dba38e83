// Reads the `schedule.json` of a finding, which a user may have edited.
import { z } from 'zod';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { textSchema } from '../../../base/input/settings-file.ts';
import {
  type EventDuringHold,
  eventsDuringHold,
  type FailpointTrigger,
  failpointSituations,
} from '../../../lab/actions/faults/hold-points.ts';
import { storeParts } from '../../../lab/actions/faults/store-damage.ts';
import { failpoints } from '../../../lab/faults/failpoint.ts';
import { faultNames } from '../../../lab/faults/faults.ts';
import type { Role } from '../../../lab/settings/role.ts';
import { settingsSchemaOf } from '../../../lab/settings/server-keys.ts';
import { migrateSchedule } from './migration.ts';
import { isSimulatedSetting } from './settings.ts';
import { holdFaultName } from '../../../lab/faults/failpoint-faults.ts';
import { workloadParts } from '../../../lab/traffic/workload/kinds.ts';
import {
  allFaultedServersSubject,
  workloadBurstStep,
  forcedElectionStep,
  idleWorkloadStep,
  plannedSwitchStep,
  storeSnapshotStep,
} from '../action.ts';
import {
  threadHeldTrigger,
  layouts,
  simulatedProfiles,
  quickStartIdentity,
  simulatedCommands,
  retryingConsumerPhrase,
  roleEvents,
  type SimulatedSchedule,
  serverPhrases,
} from './vocabulary.ts';
import { lastingFaultsStep } from '../../../lab/actions/faults/recovery-check.ts';

const points = failpoints.map(({ name }) => name);
const who = z.enum([...serverPhrases, 'it']);
const ms = z.int().min(0).max(600_000);
const settingsOf = (role: Role) =>
  settingsSchemaOf(role)
    .superRefine((given, context) => {
      for (const [key, value] of Object.entries(given))
        if (!isSimulatedSetting(key, String(value)) && quickStartIdentity[key] !== String(value))
          context.addIssue({
            code: 'custom',
            path: [key],
            message: 'cannot be set like this in a simulation. Remove it.',
          });
    })
    .transform((given) => Object.fromEntries(Object.entries(given).map(([key, value]) => [key, String(value)])));

const actionOf = <Kind extends string, Fields extends z.ZodRawShape>(kind: Kind, fields: Fields) =>
  z.strictObject({
    kind: z.literal(kind),
    at: z
      .enum([...roleEvents, threadHeldTrigger])
      .nullable()
      .default(null),
    ...fields,
  });

const action = z.discriminatedUnion('kind', [
  actionOf('fault', {
    who: z.array(who).min(1).max(2),
    fault: z.enum([...faultNames, ...points.map(holdFaultName)]),
    durationMs: ms.nullable().default(null),
  }),
  actionOf('recovery', { who: z.enum([...who.options, allFaultedServersSubject]) }),
  actionOf('damage', {
    who,
    damages: z.array(z.strictObject({ part: z.enum(storeParts), how: z.enum(['missing', 'older']) })),
  }),
  actionOf('hold', {
    situation: z.enum(Object.keys(failpointSituations) as FailpointTrigger[]),
    point: z.enum(points),
    crossing: z.enum(Object.keys(eventsDuringHold) as EventDuringHold[]),
  }),
  actionOf('command', {
    command: z.enum([
      plannedSwitchStep,
      forcedElectionStep,
      workloadBurstStep,
      idleWorkloadStep,
      lastingFaultsStep,
      ...simulatedCommands,
      ...storeParts.map(storeSnapshotStep),
    ]),
  }),
  actionOf('wait', { ms }),
  actionOf('check', { ends: textSchema.optional() }),
]);

const file = z.strictObject({
  seed: z.int().min(0),
  group: z.enum(Object.keys(layouts)),
  hasLearner: z.literal(true).optional(),
  outlastsDamage: z.literal(true).optional(),
  hasWholeAudit: z.literal(true).optional(),
  comparesRecords: z.literal(true).optional(),
  socketBufferBytes: z
    .int()
    .min(1_024)
    .max(4 << 20)
    .optional(),
  recoveryMs: ms.min(30_000).optional(),
  profile: z.enum(simulatedProfiles),
  settings: settingsOf('broker'),
  controllers: settingsOf('controller').optional(),
  workload: z.strictObject({
    without: z.array(z.enum(workloadParts.filter((part) => part !== 'ordinary'))),
    isAlone: z.literal(true),
  }),
  pending: z.literal(retryingConsumerPhrase).optional(),
  actions: z.array(action),
});

/** Reads and validates a schedule file. Throws `SetupError` if it is invalid. */
export function readSchedule(name: string): SimulatedSchedule {
  return readYaml(name, z.preprocess(migrateSchedule, file));
}
