import { errorText } from '../../../../reference-impl/base/errors.ts';
import { ConditionFailure, ProcessExit } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import { modesOf } from '../../judge/credit/issue-evidence.ts';
import {
  crashTrigger,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../../model/known-issues/known-issue.ts';
import { keysOf } from '../../judge/history/ledger.ts';
import type { Profile } from '../../settings/profile.ts';
import { inheritedRelease } from '../../targets/target.ts';
import { awaitCondition } from '../conditions/await-condition.ts';
import { topic } from '../load/load-topic.ts';
import { messagesOfMaster } from '../load/master-reads.ts';
import type { PlanSteps } from '../scenarios/plan-steps.ts';
import { expectedOutcome, modesByGroup, outcomeOfFailovers, type ServerState, type StateOutcome } from './states.ts';
import type { Visit } from './visits.ts';

export type Finding = Pick<Visit, 'observed' | 'reasons' | 'avoided'>;

const proofMessages = 10;

/** Resolves to why the work failed, or to null. An error that says nothing about the servers is thrown. */
export async function whyFails(work: Promise<unknown>): Promise<string | null> {
  try {
    await work;
    return null;
  } catch (thrown) {
    if (thrown instanceof ConditionFailure || thrown instanceof ProcessExit) return errorText(thrown);
    throw thrown;
  }
}

/** Finds out what a running cluster does in its present state. */
export class StateProbe {
  readonly #steps: PlanSteps;
  readonly #deadlines: Profile['deadlines'];
  /** A message counts as lost only in the state in which it is first missed. */
  #lost: ReadonlySet<string> = new Set();

  constructor(steps: PlanSteps) {
    this.#steps = steps;
    this.#deadlines = steps.profile.deadlines;
  }

  /** Tries routes, writes, reads and replication, and then a failover of each group whose mode has one. */
  async tryAll(servers: readonly ServerState[]): Promise<Finding> {
    const harm = await this.findHarm(expectedOutcome(servers));
    if (harm !== null) return harm;
    const avoided = this.#crashIssue;
    const fault = avoided === undefined ? 'killed' : 'terminated';
    const failsOver: boolean[] = [];
    const reasons: string[] = [];
    for (const [group, modes] of modesByGroup(servers)) {
      const hasFailover = !modes.includes('fixed');
      const reason = hasFailover ? await whyFails(this.#steps.failOverUnderLoad(group, fault)) : null;
      failsOver.push(hasFailover && reason === null);
      if (reason !== null) reasons.push(reason);
    }
    const loss = failsOver.includes(true) ? await this.#findLoss() : null;
    const outcome = outcomeOfFailovers(failsOver);
    const observed = outcome === 'safe' && avoided !== undefined ? 'fails over, but a crash can lose data' : outcome;
    return loss ?? { observed, reasons, avoided };
  }

  /** @param expected what is expected to fail is watched for a quiet period, and not until its deadline */
  async findHarm(expected: StateOutcome): Promise<Finding | null> {
    const { site, load, profile } = this.#steps;
    const groups = site.groups(false);
    const deadlineOf = (outcome: StateOutcome) => this.#deadlines[outcome === expected ? 'quiet' : 'online'];
    const attempt = async (observed: StateOutcome, work: Promise<unknown>): Promise<Finding | null> => {
      const reason = await whyFails(work);
      return reason === null ? null : { observed, reasons: [reason] };
    };
    const masters = () => Promise.all(groups.map((group) => site.servingMaster(group)));
    const hasMasters = until('every group has a master', masters, () => true, { deadlineMs: deadlineOf('offline') });
    const unreplicated = 'works, but does not replicate';
    return (
      (await attempt('offline', hasMasters)) ??
      (await this.#findLoss()) ??
      (await attempt('offline', awaitCondition('online', site, groups, profile))) ??
      (await attempt('offline', load.awaitFlow(groups, proofMessages))) ??
      (await attempt(unreplicated, awaitCondition('caught up', site, groups, profile, deadlineOf(unreplicated))))
    );
  }

  /** The known issue that makes any crash lose messages. Such a loss shows later, and would spoil another state. */
  get #crashIssue(): string | undefined {
    const isAffected = ({ prepared: { target, config } }: ClusterServer, issue: KnownIssue) => {
      const release = inheritedRelease(target);
      const isInMode = modesOf(config).some((mode) => issue.hits.modes.includes(mode));
      return isInMode && release !== null && releaseMayHaveIssue(release, issue);
    };
    const brokers = this.#steps.site.cluster.running('broker');
    const ofCrashes = knownIssues().filter(({ trigger }) => trigger === crashTrigger);
    return ofCrashes.find((issue) => brokers.some((broker) => isAffected(broker, issue)))?.id;
  }

  /** Checks that the listed masters serve every message that has been acknowledged so far. */
  async #findLoss(): Promise<Finding | null> {
    const { site, load } = this.#steps;
    let missing = keysOf(load.attempts.filter(({ outcome }) => outcome === 'SEND_OK')).difference(this.#lost);
    const options = { site, deadline: { deadlineMs: this.#deadlines.online } };
    const read = async () => {
      const logs = await Promise.all(site.groups(false).map((group) => messagesOfMaster(options, group, topic)));
      missing = missing.difference(keysOf(logs.flat()));
    };
    const unread = await whyFails(read());
    if (unread !== null) return { observed: 'offline', reasons: [unread] };
    // A new master makes its last messages visible a moment after it is listed.
    const isServed = () => missing.size === 0;
    if (!isServed())
      await whyFails(until('the messages are served', read, isServed, { deadlineMs: this.#deadlines.quiet }));
    if (isServed()) return null;
    this.#lost = this.#lost.union(missing);
    return {
      observed: 'loses data',
      reasons: [`The masters lack ${countWithNoun(missing.size, 'acknowledged message')}.`],
    };
  }
}
