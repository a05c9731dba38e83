import { existsSync } from 'node:fs';
import { type Violation, violationsOf } from '../../check/ledger.ts';
import { refusedCopy } from '../assertions/copying-right.ts';
import { isOnline } from '../assertions/group.ts';
import { brokenEpochs } from '../assertions/masters.ts';
import { logFolder } from '../assertions/replica-logs.ts';
import type { FaultName } from '../faults/faults.ts';
import { ConditionFailure, errorText, NotYet } from '../run/errors.ts';
import { until } from '../run/until.ts';
import { assertNone } from '../run/violations.ts';
import type { Trial } from '../trial/trial.ts';
import { afterwards } from './afterwards.ts';
import { idsGivenTwice } from './broker-ids.ts';
import { KeptLogs, type LogOwner } from './kept-logs.ts';
import { OperatorChanges } from './operator-changes.ts';
import { endedInSync, restlessElections, restlessSet } from './elected-sets.ts';
import { unfoundIds } from './found-by-id.ts';
import { unfoundKeys } from '../assertions/found-by-key.ts';
import { unfoundTimes } from './found-by-time.ts';
import { givenByFormerFilter } from './changed-filter.ts';
import { ChangedSettings } from './changed-settings.ts';
import { claimEnding, traitsOf } from './ending-coverage.ts';
import { type Ending, endings, endingsOf } from './endings.ts';
import { answersWithheld } from './late-reader.ts';
import { laggingControllers } from './raft-logs.ts';
import { lostReplies } from './replies.ts';
import { loseRestartedMaster, restartAll } from './restart.ts';
import { assertedGaps } from './route-gaps.ts';
import { withheldBySlaves } from './slave-ends.ts';
import { hasHeir, replaceTwice } from './succession.ts';
import { wrongRoutes } from './told-routes.ts';
import { sleptOn } from './woken-consumers.ts';

/** A slave of RocketMQ that copies a table lacks some of its entries for a moment. */
const copyingMs = 1_000;
/** A slave that does not answer in that time is not waited for. */
const slaveAnswerMs = 900;

/** What decides the endings of a scenario. */
interface EndingOptions {
  /** A campaign generated the scenario. */
  readonly isDrawn: boolean;
  /** See `RunSettings`. */
  readonly endingsFolder: string | undefined;
}

/** What is true of a group whatever a scenario is about. It begins with the traffic, and is judged when the last step has passed. */
export class Audit {
  readonly #trial: Trial;
  readonly #changes: OperatorChanges;
  /** It starts in a moment, and no known issue of a release is in the way. */
  readonly #isReference: boolean;
  readonly #logs = new KeptLogs();

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#isReference = trial.cluster.plan.processes.every(({ target }) => target.isReference);
    this.#changes = new OperatorChanges({
      observer: trial.cluster.observer,
      group: trial.group,
      waitsForSlavesMs: this.#isReference && trial.isElected ? slaveAnswerMs : null,
    });
  }

  async begin(): Promise<void> {
    this.#logs.look(this.#logOwners);
    await this.#changes.begin();
  }

  /** Throws `ConditionFailure` that names every broken promise. */
  async judge(ending: EndingOptions): Promise<void> {
    const { options, hasTraffic } = this.#trial;
    const lasting = [...this.#inHistory, ...this.#logs.replaced(this.#logOwners), ...this.#stolenQueues];
    if (!hasTraffic || !(await this.#isServed())) return assertNone(lasting, options.evidenceFolder);
    const { unmade } = this.#changes;
    if (unmade !== null) this.#leavesOut(`an operator could not change topics and groups: ${unmade}`);
    const { operator, group } = this.#trial;
    const { address } = await this.#trial.listedMaster();
    const now = await Promise.all([
      this.#forgotten(),
      wrongRoutes(this.#trial),
      sleptOn(operator, group, address),
      ...(this.#isReference ? [laggingControllers(this.#trial)] : []),
      ...((await this.#hasTopic(address))
        ? [
            unfoundKeys(this.#trial),
            unfoundIds(this.#trial),
            withheldBySlaves(this.#trial),
            ...(this.#isReference
              ? [unfoundTimes(this.#trial, address), givenByFormerFilter(this.#trial, address)]
              : []),
          ]
        : []),
    ]);
    assertNone([...lasting, ...now.flat()], options.evidenceFolder);
    await this.#end(ending);
  }

  /** Does to the group what scenarios are not about, and looks again. */
  async #end({ isDrawn, endingsFolder }: EndingOptions): Promise<void> {
    const { options, cluster, epochsSinceMs } = this.#trial;
    // Controllers that lost all of their data never elect a master of this group again, and who was removed from it does not come back.
    if (!this.#isReference || epochsSinceMs > 0 || this.#isRemoved)
      return this.#leavesOut('a restart of all servers, and further failovers');
    const traits = traitsOf(this.#trial);
    const own = endingsOf(options, isDrawn, cluster.faults.hasHitControllers).filter(
      (ending) => isDrawn || endingsFolder === undefined || claimEnding(endingsFolder, ending, traits),
    );
    await afterwards('everybody runs again', async () => {
      await this.#mend();
      if (own.length === 0) return;
      const withheld = [...(await answersWithheld(this.#trial)), ...(await lostReplies(this.#trial))];
      assertNone(withheld, options.evidenceFolder);
    });
    for (const ending of own) await this.#endBy(ending);
  }

  async #endBy(wanted: Ending): Promise<void> {
    const ending = wanted === 'succession' && !(await this.#hasHeir()) ? 'killed' : wanted;
    this.#trial.observe('ending', ending, `after the last step ${endings[ending]}`);
    await afterwards(endings[ending], async () => {
      const found = await this.#ended(ending);
      assertNone([...this.#inHistory, ...found, ...(await this.#forgotten())], this.#trial.options.evidenceFolder);
    });
    if (ending === 'succession') return;
    await afterwards('the master is lost after a restart of all servers', async () => {
      const found = await loseRestartedMaster(this.#trial);
      assertNone([...this.#inHistory, ...found], this.#trial.options.evidenceFolder);
    });
  }

  async #hasHeir(): Promise<boolean> {
    if (!this.#trial.isElected) return false;
    const look = () => hasHeir(this.#trial);
    const deadline = this.#trial.within('switch');
    return await until('controllers tell who is in sync', look, () => true, deadline);
  }

  async #ended(ending: Ending): Promise<Violation[]> {
    if (ending === 'succession') return await replaceTwice(this.#trial);
    return await this.#restart(ending === 'planned' ? 'terminated' : 'killed');
  }

  async #restart(fault: FaultName): Promise<Violation[]> {
    const settings = new ChangedSettings(this.#trial);
    const undone = await settings.change();
    await this.#changes.beginRestart();
    return [...undone, ...(await restartAll(this.#trial, fault)), ...(await settings.forgotten())];
  }

  /** Whether controllers no longer know a replica that had started. */
  get #isRemoved(): boolean {
    const { cluster, group, replicas } = this.#trial;
    const last = cluster.observer.history.findLast((event) => 'controller' in event && event.group === group);
    const { ids = null } = last !== undefined && 'controller' in last ? last : {};
    return (
      ids !== null && replicas.some(({ name }) => cluster.process(name).state !== 'ready to start' && !(name in ids))
    );
  }

  /** Everybody runs and reaches the others, and clients have ended. */
  async #mend(): Promise<void> {
    const { cluster, faults, traffic } = this.#trial;
    for (const server of faults.open) await cluster.mend(server);
    for (const link of cluster.links) if (link.fault !== 'none') await link.heal();
    await isOnline(this.#trial);
    await traffic.stop();
  }

  /** Whether the scenario ends with a master that can be asked. */
  async #isServed(): Promise<boolean> {
    const { observer } = this.#trial.cluster;
    const master = await observer.master(this.#trial.group).catch(() => null);
    const isServed = observer.running('broker').some(({ name }) => name === master?.name);
    if (!isServed) this.#leavesOut('tables and routes, as no master runs in the end');
    return isServed;
  }

  /** A new master that could copy no tables lacks the topic of the traffic, and some scenarios are about that. */
  async #hasTopic(address: string): Promise<boolean> {
    const { operator, traffic } = this.#trial;
    const isThere = (await operator.topicConfigs(address))[traffic.topic] !== undefined;
    if (!isThere) this.#leavesOut('messages, as the master lacks their topic');
    return isThere;
  }

  #leavesOut(what: string): void {
    this.#trial.observe('not checked', what, `not checked in the end: ${what}`);
  }

  /** What a step threw. When a promise was broken before that, the failure is its consequence, and the message begins with it. */
  explained(thrown: unknown): unknown {
    if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) return thrown;
    try {
      assertNone(this.#inHistory, this.#trial.options.evidenceFolder);
      return thrown;
    } catch (broken) {
      return new ConditionFailure(`${errorText(broken)}\nThen: ${thrown.message}`);
    }
  }

  /** Slaves that may not ask their master copy nothing, and a scenario is about that. */
  async #forgotten(): Promise<Violation[]> {
    let found = await this.#changes.forgotten();
    if (found.length === 0 || (await refusedCopy(this.#trial)) !== null) return [];
    const look = async () => (found = await this.#changes.forgotten());
    const isNone = (forgotten: readonly Violation[]) => forgotten.length === 0;
    // What is still forgotten then is for the audit to say.
    await until('tables are whole', look, isNone, { deadlineMs: copyingMs }).catch(() => undefined);
    return found;
  }

  /** Promises that were broken at any time, by what everybody said. */
  get #inHistory(): Violation[] {
    const { cluster, group, replicas, epochsSinceMs, isElected } = this.#trial;
    const { history } = cluster.observer;
    const names = replicas.map(({ name }) => name);
    return [
      ...(isElected ? brokenEpochs(this.#trial) : []),
      ...endedInSync(history, group),
      ...restlessSet(history, group),
      ...restlessElections(history, group),
      ...idsGivenTwice(history, names, group, epochsSinceMs),
      ...assertedGaps(history, Date.now()),
    ];
  }

  get #stolenQueues(): Violation[] {
    const { hasTraffic } = this.#trial;
    const stolen = hasTraffic ? this.#trial.traffic.stolenQueues : [];
    return violationsOf('queue-lock', stolen, 'queues were given to a consumer while another one held them in order');
  }

  /** Brokers whose log is in files that can be looked at. */
  get #logOwners(): LogOwner[] {
    const owners = this.#trial.replicas.map((server) => ({
      name: server.name,
      commitLog: logFolder(this.#trial, server),
    }));
    return owners.filter(({ commitLog }) => existsSync(commitLog));
  }
}
