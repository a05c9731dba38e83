// Evaluates the shared conditions of `tools/model/cluster/conditions` on snapshots of a trial's cluster.
import { ConditionFailure, NotYet } from '../../base/errors.ts';
import { listText } from '../../base/text/list.ts';
import { type Deadline, type ObservationPeriod, assertHoldsThroughout, until } from '../../base/waiting/until.ts';
import type { ConditionAnswer, ConditionScope } from '../../model/cluster/conditions/answer.ts';
import {
  type ClusterCondition,
  evaluateClusterCondition,
  snapshotSourcesFor,
} from '../../model/cluster/conditions/conditions.ts';
import { isResponding, type Snapshot } from '../../model/cluster/snapshot.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { replaceAddressesWithNames } from '../trial/descriptions.ts';
import { topic, type Trial } from '../trial/trial.ts';

/**
 * A condition on a trial's broker group and topic. The `what` parameter of its methods describes the wait, like that of
 * `until`.
 */
export class TrialCondition {
  readonly #trial: Trial;
  readonly #condition: ClusterCondition;
  readonly #scope: ConditionScope;

  constructor(
    trial: Trial,
    condition: ClusterCondition,
    servers: readonly PlannedServer[] = [],
    scope: ConditionScope = {},
  ) {
    this.#trial = trial;
    this.#condition = condition;
    this.#scope = { servers: servers.map(({ name }) => name), groups: [trial.group], ...scope };
  }

  /** Resolves with the first snapshot in which the condition holds. */
  async until(what: string, deadline: Deadline): Promise<Snapshot> {
    let accepted: Snapshot | undefined;
    const poll = async () => {
      const { snapshot, answer } = await this.#poll();
      if (isYes(answer)) accepted = snapshot;
      return answer;
    };
    await until(what, poll, isYes, deadline, reasonsText);
    return accepted!;
  }

  /** Asserts that the condition keeps holding. A poll with an unknown answer is treated like one that threw. */
  async throughout(what: string, span: ObservationPeriod): Promise<void> {
    await assertHoldsThroughout(what, () => this.#knownAnswer(), isYes, span, reasonsText);
  }

  /**
   * Asserts that the condition holds. Throws `ConditionFailure` unless the first known answer is yes.
   * @param wait how long to wait for a known answer. Without it, an unknown answer throws `NotYet`
   */
  async assert(message: string, wait?: { readonly what: string; readonly deadline: Deadline }): Promise<void> {
    const poll = () => this.#knownAnswer();
    const answer = await (wait === undefined ? poll() : until(wait.what, poll, () => true, wait.deadline));
    if (!isYes(answer))
      throw new ConditionFailure(`${message}: ${reasonsText(answer)}.`, { seen: reasonsText(answer) });
  }

  async #knownAnswer(): Promise<ConditionAnswer> {
    const { answer } = await this.#poll();
    if (answer.value === 'unknown') throw new NotYet(reasonsText(answer));
    return answer;
  }

  async #poll(): Promise<{ snapshot: Snapshot; answer: ConditionAnswer }> {
    const { cluster } = this.#trial;
    const sources = snapshotSourcesFor(this.#condition);
    const snapshot = await cluster.observer.snapshot(sources, [topic]);
    const needsNamesrv = sources.includes('listings') || sources.includes('routes');
    if (needsNamesrv && !snapshot.namesrvs.some(isResponding)) cluster.assertNoUnexpectedExit();
    const answer = evaluateClusterCondition(this.#condition, snapshot, this.#scope);
    return {
      snapshot,
      answer: { ...answer, reasons: answer.reasons.map((reason) => replaceAddressesWithNames(this.#trial, reason)) },
    };
  }
}

const isYes = ({ value }: ConditionAnswer) => value === 'yes';
const reasonsText = ({ reasons }: ConditionAnswer) => listText(reasons);
