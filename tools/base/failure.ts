// The structured form of a failure. Errors carry it, reports store it and known issues match it, so no code parses
// error messages.

export const failureKinds = [
  /** A condition did not become true by its deadline. */
  'timeout',
  /** A condition that had to stay true became false. */
  'lapse',
  /** A one-time check failed, or could not be made because of the response of the servers under test. */
  'assertion',
  /** A checker found violated invariants in the recorded history of the scenario. */
  'violation',
  'process-exit',
  /** The master changed although no step asked for it. */
  'failover',
  /** The scenario is invalid, because its steps do not fit together. */
  'invalid-scenario',
  /** Any other failure, such as a refused request, an unsupported scenario or an error in the lab itself. */
  'error',
] as const;

/** Values that distinguish failures of the same check, such as the name of a process. */
export type FailureFields = Readonly<Record<string, string>>;

export interface FailedWaitDetails {
  readonly condition: string;
  /**
   * The wait's deadline on an idle machine. For a failure of kind `lapse`, this is instead how long the condition had
   * to stay true.
   */
  readonly deadlineMs: number;
  /** How long the wait actually lasted. */
  readonly waitedMs?: number;
  /** What the last poll returned or threw, possibly truncated. */
  readonly last: string;
  readonly lastIsJson: boolean;
}

export interface ViolatedInvariant {
  readonly check: string;
  /**
   * Identifies which kind of violation the check found. It is set only where a known issue must distinguish between
   * them.
   */
  readonly id?: string;
  readonly fields?: FailureFields;
  /** The broker on which the audit saw the violation, and what it ran then. Messages have `origins` instead. */
  readonly server?: { readonly name: string; readonly release: string };
  /**
   * Set if the violation may be caused by timing, although the check is a safety check. Either the violation is not
   * certain, or the settings allow it under unusual timing.
   */
  readonly dependsOnTiming?: true;
  /** Set if machine load cannot explain a missed deadline, because messages that were due later arrived long ago. */
  readonly isOvertaken?: true;
  /**
   * Where and when the affected messages were stored. It is set only if the violation is about messages in the ledger,
   * the lab's record of what its producers sent.
   */
  readonly origins?: readonly MessageOrigin[];
  /** For messages that were delivered too early: the times of the first and the last delivery. */
  readonly deliveredMs?: readonly [first: number, last: number];
  /** For a loss: how many messages or queues are affected. */
  readonly count?: number;
  /** What was lost, if `origins` is absent: the keys of lost messages, or the names of lost queues. */
  readonly keys?: readonly string[];
}

/**
 * The traits that distinguish the ways in which a message can be lost. Each known issue lists the traits that its
 * mechanism implies.
 */
export const lossTraitNames = [
  /** The lost message is in the master's commit log, so only its consume queue entry is missing. */
  'in-log',
  /**
   * Everything that the same broker stored after the lost message, in the same term as master, is also lost. This is
   * what a truncation causes.
   */
  'tail',
  /**
   * In the lost message's queue, the surviving messages from the same master's term are either all before it or all
   * after it.
   */
  'edge',
  /**
   * The lost message was acknowledged during a fault, and the next master was in the controllers' SyncStateSet from
   * then until its election.
   */
  'successor-in-sync',
  /**
   * The next master was allowed to lack the lost message, and an in-sync replica then truncated its own copy of the
   * message.
   */
  'copy-discarded',
  /**
   * The next master lost power when it may not have flushed the lost message yet, while the broker that had
   * acknowledged the message kept its copy.
   */
  'erased-on-successor',
  /** Another broker became master after the lost message was acknowledged. */
  'former-master',
  /** The master serves none of the acknowledged messages of the lost message's queue. */
  'empty-queue',
  /**
   * The master still served the lost message after the last fault and election, so no fault or election caused the
   * loss.
   */
  'outlived-faults',
] as const;
export type LossTrait = (typeof lossTraitNames)[number];

/**
 * A set of messages that one broker stored during one term as master. The times are those of the broker's responses, in
 * ms since the epoch.
 */
export interface MessageOrigin {
  readonly broker: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** The software that the broker ran at the time: an Apache release, or the name of another target. */
  readonly release?: string;
  /** The broker id of the next master, if there was one. */
  readonly successorId?: number;
  /** For a loss: what all of these messages have in common. */
  readonly traits?: readonly LossTrait[];
  /** For a loss: when each message was sent and acknowledged. */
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
  /**
   * The error's message alone. It does not include the error's class or stack, the phase of the audit, or a preceding
   * failover.
   */
  readonly message: string;
  /** Stable name of the wait or assertion. Required where a known issue refers to it. */
  readonly id?: string;
  /**
   * What was expected, worded to follow "Expected that" in a report. Default: the condition of the wait, or the text of
   * the step.
   */
  readonly expected?: string;
  /**
   * What was observed instead, worded to follow "but" in a report. Default: the result of the wait's last poll, or the
   * error's message.
   */
  readonly seen?: string;
  readonly fields?: FailureFields;
  readonly wait?: FailedWaitDetails;
  /** The keys of all messages that had not arrived, if the failure is a timeout in waiting for deliveries. */
  readonly undelivered?: readonly string[];
  readonly violations?: readonly ViolatedInvariant[];
  /**
   * Set for an `assertion` or `lapse` failure that a slow server or a delayed message can cause. An overloaded machine
   * may then be the cause instead of a bug.
   */
  readonly isLate?: true;
  /** A description of the measured load, if the machine was busy: `the machine was busy: …`. */
  readonly busy?: string;
  /** The phase of the final audit in which the failure occurred, such as `all servers restart`. */
  readonly phase?: string;
  /** The unexpected failover that either is the failure or preceded it. */
  readonly failover?: Failover;
}

export interface FailureDetails extends SingleFailure {
  /**
   * The failure that the step itself reported, if it was only a consequence of the earlier violation that this object
   * describes.
   */
  readonly consequence?: SingleFailure;
}

export function describeFailover({ from, to, epoch }: Failover): string {
  return `an unexpected failover: ${to} took over from ${from} in epoch ${epoch}`;
}
