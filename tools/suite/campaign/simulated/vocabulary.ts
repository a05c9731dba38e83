// The options, steps and layouts that a simulated schedule can use in addition to those of a schedule for real
// processes.
import type { Action } from '../action.ts';
import type { Schedule } from '../schedule.ts';

/** A schedule and the seed of its threads, network and workload, which together decide the history. */
export interface SimulatedSchedule extends Schedule {
  readonly seed: number;
  readonly profile: string;
  /** If true, the run continues after replicas have diverged, to see whether messages are then lost. */
  readonly outlastsDamage?: true;
  /** If true, the final audit also checks an operator's changes and runs its test application. The grid omits that. */
  readonly hasWholeAudit?: true;
  /** Makes an operator's changes first, and at the end compares each slave's answers with the master's. */
  readonly comparesRecords?: true;
  /** How many bytes a connection between two brokers buffers before its writer must wait. Default: 4 MiB. */
  readonly socketBufferBytes?: number;
  /** How long the group may take to recover, or to deliver a message that is due. Default: 3 minutes. */
  readonly recoveryMs?: number;
}

export const simulatedProfiles = ['documented', 'tuned'];
/**
 * The broker id and role that Apache's quick-start files for controller mode set. Without these settings, a broker has
 * the id 0 and a master's role until a controller responds.
 */
export const quickStartIdentity: Readonly<Record<string, string>> = { brokerId: '-1', brokerRole: 'SLAVE' };
/**
 * A socket buffer size that the simulated workload fills within a second, as a production workload fills a real buffer.
 */
export const smallBufferBytes = 8_192;

/**
 * The values of `--faults`. `ordinary` excludes held threads, changes to stored files and clock jumps. `single` injects
 * one fault at a time, and gives every replication mode the same faults.
 */
export const faultSets = ['all', 'ordinary', 'single'] as const;
export type FaultSet = (typeof faultSets)[number];

export const randomThreadHoldsStep = 'threads are held at random methods';
export const largeMessageStep = 'the workload sends a large message';
export const electOutOfSyncReplicaStep = 'an operator tries to elect a replica outside the SyncStateSet';
export const simulatedCommands = [randomThreadHoldsStep, largeMessageStep, electOutOfSyncReplicaStep];
export const serverPhrases = [
  'the master',
  'a slave',
  'every slave',
  'every replica',
  'the third replica',
  'the leading controller',
  'a following controller',
  'every controller',
  'the NameServer',
] as const;
/** The changes of role that can trigger an action. */
export const roleEvents = [
  'another replica is elected',
  'a replica leaves the SyncStateSet',
  'a replica joins the SyncStateSet',
  'NameServers list another master',
];
export const threadHeldTrigger = 'a thread is held';
/** The value of `pending` that gives the workload its retries. */
export const retryingConsumerPhrase = 'a consumer that fails at times';

export const fixedRolesLayoutName = 'a master and a slave with fixed roles';
export const dledgerLayoutName = 'three brokers in a DLedger group';

export interface Layout {
  readonly roles: 'elected' | 'fixed' | 'dledger';
  readonly replicas: number;
  readonly controllers: number | 'embedded';
}

export const layouts: Readonly<Record<string, Layout>> = {
  '2 replicas under an embedded controller': { roles: 'elected', replicas: 2, controllers: 'embedded' },
  'a group under one controller': { roles: 'elected', replicas: 2, controllers: 1 },
  'a group under three controllers': { roles: 'elected', replicas: 2, controllers: 3 },
  '3 replicas under an embedded controller': { roles: 'elected', replicas: 3, controllers: 'embedded' },
  '3 replicas under three controllers': { roles: 'elected', replicas: 3, controllers: 3 },
  [fixedRolesLayoutName]: { roles: 'fixed', replicas: 2, controllers: 0 },
  [dledgerLayoutName]: { roles: 'dledger', replicas: 3, controllers: 0 },
};

/** The steps that a scenario on real processes would need for this schedule, but that do not exist. */
export function missingSteps({ group, actions }: Schedule): string[] {
  const ofActions = actions.flatMap((action) =>
    [action.at === threadHeldTrigger ? `waiting until ${threadHeldTrigger}` : [], missingStepFor(action) ?? []].flat(),
  );
  return [
    ...new Set([...(layouts[group]!.roles === 'elected' ? [] : [`a recovery check for ${group}`]), ...ofActions]),
  ];
}

export function withoutMissingSteps(schedule: SimulatedSchedule): SimulatedSchedule {
  const kept = schedule.actions.filter((action) => missingStepFor(action) === undefined);
  return {
    ...schedule,
    actions: kept.map((action) => (action.at === threadHeldTrigger ? Object.assign({}, action, { at: null }) : action)),
  };
}

function missingStepFor(action: Action): string | undefined {
  if (action.kind === 'fault' && action.fault === 'clock-jump') return "a clock jump of Apache's server";
  return action.kind === 'command' && simulatedCommands.includes(action.command) ? action.command : undefined;
}
