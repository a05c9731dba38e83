// The structured form of a failure. Errors carry it, reports store it and known issues match it, so no code parses
// error messages.

export const failureKinds = [
  /** A condition did not become true by its deadline. */
  'timeout',
  /** A condition that had to stay true became false. */
  'lapse',
  /** A single check failed, or the target's response made it impossible. */
  'assertion',
  /** A checker found violated invariants in the history. */
  'violation',
  'process-exit',
  /** The master changed although no step asked for it. */
  'failover',
  /** The steps of the feature do not fit together. */
  'invalid-scenario',
  /** Anything else: a refused request, an unsupported scenario, a fault of the lab. */
  'error',
] as const;

/** Values that distinguish failures of the same check, such as the name of a process. */
export type FailureFields = Readonly<Record<string, string>>;

export interface FailedWait {
  readonly condition: string;
  /** The deadline on an idle machine or, for a lapse, how long the condition had to hold. */
  readonly deadlineMs: number;
  /** Absent in old reports. */
  readonly waitedMs?: number;
  /** What the last poll returned or threw, possibly truncated. */
  readonly last: string;
  readonly lastIsJson: boolean;
}

export interface ViolatedInvariant {
  readonly check: string;
  /** Distinguishes the violations of one check, where known issues need that. */
  readonly id?: string;
  readonly fields?: FailureFields;
  /** The check is a safety check, but this violation is not certain, or the settings allow it under unusual timing. */
  readonly dependsOnTiming?: true;
  /**
   * The check has a deadline, but messages that were due later arrived long ago, so load cannot explain this violation.
   */
  readonly isOvertaken?: true;
  /** Where and when the affected messages were stored, if the violation is about messages of the ledger. */
  readonly origins?: readonly MessageOrigin[];
  /** For messages that were delivered too early: the times of the first and the last delivery. */
  readonly deliveredMs?: readonly [first: number, last: number];
  /** For a loss: how many messages or queues are affected. */
  readonly count?: number;
  /** What was lost, if `origins` is absent: the keys of lost messages, or the names of lost queues. */
  readonly keys?: readonly string[];
}

/** What distinguishes the ways in which a message can be lost. Known issues name those that their mechanism implies. */
export const lossTraitNames = [
  /** The master's commit log has it, so only its queue entry is missing. */
  'in-log',
  /** Nothing survives that its broker stored later in that term, as after a truncation. */
  'tail',
  /** In its queue, the surviving messages of that term are all before it, or all after it. */
  'edge',
  /**
   * It was acknowledged during a fault, and the next master was in the controllers' SyncStateSet from then until its
   * election.
   */
  'successor-in-sync',
  /** The next master was allowed to lack it, and an in-sync replica truncated its copy. */
  'copy-discarded',
  /** Another broker became master after its acknowledgement. */
  'former-master',
  /** The master serves no acknowledged message of its queue. */
  'empty-queue',
  /** The master served it after the last fault and election, so none of those lost it. */
  'outlived-faults',
] as const;
export type LossTrait = (typeof lossTraitNames)[number];

/**
 * Messages that one broker stored during one term as master. Times are those of its responses, in ms since the epoch.
 */
export interface MessageOrigin {
  readonly broker: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** What the broker ran then: an Apache release, or the name of another target. Absent in old reports. */
  readonly release?: string;
  /** The broker id of the next master, if there was one. */
  readonly successorId?: number;
  /** For a loss: what all of these messages have in common. Absent in old reports. */
  readonly traits?: readonly LossTrait[];
  /** For a loss: when each message was sent and acknowledged. Absent in old reports. */
  readonly sends?: readonly (readonly [sentMs: number, answeredMs: number])[];
  /** For a loss of messages that a broker holds back: the key of each of `sends`. */
  readonly keys?: readonly string[];
}

export interface Failover {
  readonly from: string;
  readonly to: string;
  readonly epoch: number;
}

export interface SingleFailure {
  readonly kind: (typeof failureKinds)[number];
  /** The error's message, without its class, stack, audit phase or preceding failover. */
  readonly message: string;
  /** Stable name of the wait or assertion. Required where a known issue refers to it. */
  readonly id?: string;
  /** The clause after "Expected that". Default: the condition of the wait, or the text of the step. */
  readonly expected?: string;
  /** The clause after "but". Default: the last poll of the wait, or the message. */
  readonly seen?: string;
  readonly fields?: FailureFields;
  readonly wait?: FailedWait;
  /** For the wait for deliveries: the keys of all messages that had not arrived. */
  readonly undelivered?: readonly string[];
  readonly violations?: readonly ViolatedInvariant[];
  /** In older results, a safety assertion failed. A violation has the class of its check instead. */
  readonly safety?: true;
  /** An assertion or lapse that a late server or message can cause, so that overload excuses it. */
  readonly isLate?: true;
  /** What was measured, if the machine was busy: `the machine was busy: …`. */
  readonly busy?: string;
  /** What the final audit was doing: `all servers restart`. */
  readonly phase?: string;
  /** The unexpected failover that is the failure, or preceded it. */
  readonly failover?: Failover;
}

export interface FailureDetails extends SingleFailure {
  /** What the step itself reported, if an earlier violation is the cause. */
  readonly consequence?: SingleFailure;
}

export function failoverText({ from, to, epoch }: Failover): string {
  return `an unexpected failover: ${to} took over from ${from} in epoch ${epoch}`;
}
