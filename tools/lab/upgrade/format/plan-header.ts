// The keys of a plan file that say what the plan is for.

import { z } from 'zod';
import { notValidMessage } from '../../../base/input/schema-errors.ts';
import { requirementIdSchema, versionRangeSchema } from '../../../base/input/settings-file.ts';

export const nonEmptyTextSchema = z.string().trim().min(1);
const presence = z.enum(['from', 'to']);
const start = z.strictObject({
  namesrv: presence,
  controller: z
    .enum(['from', 'to', 'joins', 'none'])
    .describe('`joins` means that the upgrade adds the first controllers.'),
  broker: presence,
  roles: z.enum(['fixed', 'elected', 'dledger']),
  controllers: z
    .enum(['apart', 'in NameServers', 'anywhere', 'none'])
    .describe('Where the controllers run. `apart` means standalone.'),
  groupsJoin: z
    .boolean()
    .default(false)
    .describe('A new group in controller mode is added next to each existing group.'),
  replicasJoin: z.boolean().default(false).describe('New replicas join groups that are running.'),
  defaultControllerFolder: z
    .boolean()
    .default(false)
    .describe("The controllers have no controllerStorePath, so their data is in their release's default folder."),
  controllersJoin: z.boolean().default(false).describe('More controllers join the running ones.'),
  controllersMove: z
    .boolean()
    .default(false)
    .describe('Each controller moves between a NameServer and a standalone process, and keeps its address and data.'),
  namesrvsLeast: z.number().int().min(1).default(1),
  replicasLeast: z.number().int().min(1).default(1),
  accounts: z.boolean().default(false).describe('Brokers have `aclEnable`.'),
});

export const planHeaderSchema = z.strictObject({
  title: nonEmptyTextSchema.optional(),
  about: nonEmptyTextSchema.default(''),
  goal: z
    .string()
    .regex(/^[a-z\d-]+$/, { error: notValidMessage('goal name, such as controller-mode') })
    .optional()
    .describe('Plans with the same goal are alternatives.'),
  rank: z
    .number()
    .int()
    .min(1)
    .default(100)
    .describe('The fitting plan of a goal with the lowest rank is recommended.'),
  takeIf: nonEmptyTextSchema.optional().describe('When to prefer this plan. Completes the sentence "Take this if …".'),
  outage: nonEmptyTextSchema.optional().describe('Which groups refuse writes, and for how long.'),
  requirements: z.array(requirementIdSchema).default([]).describe('The statements that the plan rests on.'),
  from: versionRangeSchema.default('>=4.0.0').describe('The releases that the plan upgrades from.'),
  to: versionRangeSchema.default('>=4.0.0').describe('The releases that the plan upgrades to.'),
  start: start.optional().describe('The cluster that the plan is for. Default: the one that your files describe.'),
  mayKeepRelease: z.boolean().optional().describe('The plan also applies if the release stays the same.'),
});

export type PlanHeader = z.infer<typeof planHeaderSchema>;
export type PlanStart = z.infer<typeof start>;
