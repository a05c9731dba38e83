// matrix/procedures.yaml: the tested procedures that change files of a store or a controller.
import path from 'node:path';
import { validRange } from 'semver';
import { z } from 'zod';
import { textSchema, versionSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export const procedureIds = [
  'rebuild-queues',
  'resync-replica',
  'restore-file',
  'remove-empty-log-file',
  'move-store',
  'move-controller-data',
] as const;
export type ProcedureId = (typeof procedureIds)[number];

/** How a broker gets its role. A master without slaves has a fixed role. */
export const brokerModes = ['fixed-roles', 'controller', 'dledger'] as const;
export type BrokerMode = (typeof brokerModes)[number];

const stoppedServers = ['master', 'slave', 'controller'] as const;
export type StoppedServer = (typeof stoppedServers)[number];

/**
 * The schema for the procedures that a remedy refers to. Each id maps to the condition for using that procedure, such
 * as `If a replica has more data`.
 */
export const suggestedProceduresSchema = z.partialRecord(z.enum(procedureIds), textSchema);
export type ProcedureReferences = Readonly<z.output<typeof suggestedProceduresSchema>>;

/** Restricts a part of a procedure to certain modes or releases. Default: all of them. */
const limits = z.strictObject({
  modes: z.array(z.enum(brokerModes)).min(1).optional(),
  releases: textSchema.refine((range) => validRange(range) !== null).optional(),
});
export type ProcedureRestrictions = z.output<typeof limits>;

const instruction = limits.extend({ text: textSchema });

const procedure = z.strictObject({
  title: textSchema,
  /**
   * The kinds of server to which the procedure can be applied. The procedure stops that server, which can stop writes.
   */
  stops: z.array(z.enum(stoppedServers)).min(1),
  /** The releases on which the procedure is tested, by mode. It is offered for these modes only. */
  testedOn: z.partialRecord(z.enum(brokerModes), z.array(versionSchema).min(1)),
  /** If true, the data is copied to `$NEW` and the original is the backup. Otherwise it is copied to `$BACKUP`. */
  keepsOriginal: z.literal(true).optional(),
  /** Shell variables that the operator sets, besides `STORE` and the target of the copy. */
  variables: z.record(z.string().regex(/^[A-Z]+$/), instruction).default({}),
  before: z.array(instruction).min(1),
  /** POSIX shell commands that follow the copy. Each runs only if the previous one succeeded. */
  commands: z.array(limits.omit({ releases: true }).extend({ run: textSchema })).default([]),
  /** Changes of the configuration file. Values can contain the variables. */
  settings: z
    .array(limits.extend({ set: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])) }))
    .default([]),
  after: z.array(instruction).min(1),
});

export type Procedure = { readonly id: ProcedureId } & Readonly<z.output<typeof procedure>>;

let read: Readonly<Record<ProcedureId, z.output<typeof procedure>>> | undefined;

export function procedureNamed(id: ProcedureId): Procedure {
  read ??= readYaml(path.join(projectRoot, 'matrix/procedures.yaml'), z.record(z.enum(procedureIds), procedure));
  return { id, ...read[id] };
}

export function testedModes({ testedOn }: Procedure): BrokerMode[] {
  return brokerModes.filter((mode) => mode in testedOn);
}
