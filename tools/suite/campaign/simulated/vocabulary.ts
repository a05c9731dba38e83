// What a simulated schedule can say beyond one for real processes.
import type { Action } from '../action.ts';
import type { Schedule } from '../schedule.ts';

/** A schedule and the seed of its threads, network and workload, which together decide the history. */
export interface SimulatedSchedule extends Schedule {
  readonly seed: number;
  readonly profile: string;
  /** The run continues after replicas have diverged, to see whether messages are then lost. */
  readonly outlastsDamage?: true;
  /**
   * The final audit also checks an operator's changes and runs its application. That changes the history, so older
   * schedules lack it.
   */
  readonly hasWholeAudit?: true;
  /** What a connection between two brokers holds before its writer must wait. Default: 4 MiB. */
  readonly socketBufferBytes?: number;
  /** How long the group may take to recover, or to deliver a message that is due. Default: 3 minutes. */
  readonly recoveryMs?: number;
  /** Older schedules have it. It has no effect, because every host falls silent when it loses power. */
  readonly hasOwnHosts?: true;
}

export const profiles = ['documented', 'tuned'];
/**
 * What Apache's quick-start files for controller mode set. Without them, a broker has the id 0 and a master's role
 * until a controller answers.
 */
export const quickStartIdentity: Readonly<Record<string, string>> = { brokerId: '-1', brokerRole: 'SLAVE' };
/** The workload fills a buffer of this size within a second, as that of production fills a real one. */
export const smallBufferBytes = 8_192;

/**
 * The values of `--faults`. `ordinary` holds no thread, changes no stored file and moves no clock. `single` has one
 * fault at a time, and gives every mode of replication the same ones.
 */
export const faultSets = ['all', 'ordinary', 'single'] as const;
export type FaultSet = (typeof faultSets)[number];

export const randomHolds = 'threads are held at random methods';
export const largeMessage = 'the workload sends a large message';
export const outsiderElection = 'an operator tries to elect a replica outside the SyncStateSet';
export const simulatedCommands = [randomHolds, largeMessage, outsiderElection];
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
/** The triggers of actions. */
export const roleEvents = [
  'another replica is elected',
  'a replica leaves the SyncStateSet',
  'a replica joins the SyncStateSet',
  'NameServers list another master',
];
export const heldThread = 'a thread is held';
/** The value of `pending` that gives the workload its retries. */
export const retries = 'a consumer that fails at times';

export const fixedRoles = 'a master and a slave with fixed roles';
export const dledger = 'three brokers in a DLedger group';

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
  [fixedRoles]: { roles: 'fixed', replicas: 2, controllers: 0 },
  [dledger]: { roles: 'dledger', replicas: 3, controllers: 0 },
};

/** The steps that a scenario on real processes would need for this schedule, but that do not exist. */
export function missingSteps({ group, actions }: Schedule): string[] {
  const ofActions = actions.flatMap((action) =>
    [action.at === heldThread ? `waiting until ${heldThread}` : [], missingStepFor(action) ?? []].flat(),
  );
  return [
    ...new Set([...(layouts[group]!.roles === 'elected' ? [] : [`a recovery check for ${group}`]), ...ofActions]),
  ];
}

export function withoutMissingSteps(schedule: SimulatedSchedule): SimulatedSchedule {
  const kept = schedule.actions.filter((action) => missingStepFor(action) === undefined);
  return {
    ...schedule,
    actions: kept.map((action) => (action.at === heldThread ? Object.assign({}, action, { at: null }) : action)),
  };
}

function missingStepFor(action: Action): string | undefined {
  if (action.kind === 'fault' && action.fault === 'clock-jump') return "a clock jump of Apache's server";
  return action.kind === 'command' && simulatedCommands.includes(action.command) ? action.command : undefined;
}
