import { existsSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { failureDetails, ignoreUnlessLabBug } from '../../../../base/errors.ts';
import { within } from '../../../../base/waiting/within.ts';
import { recoverGroup } from '../../../../lab/actions/faults/heal-everything.ts';
import { RecoveryCheck } from '../../../../lab/actions/faults/recovery-check.ts';
import { damageText, StoreDamageInjector } from '../../../../lab/actions/faults/store-damage.ts';
import { SurvivingCopies } from '../../../../lab/assertions/messages/surviving-copies.ts';
import { WorkloadCheck } from '../../../../lab/assertions/messages/workload-check.ts';
import { logFolder } from '../../../../lab/assertions/replication/replica-logs.ts';
import { awaitGroupOnline } from '../../../../lab/assertions/roles/group.ts';
import { Audit } from '../../../../lab/audit/audit.ts';
import { fetchGroupState } from '../../../../lab/cluster/group-state.ts';
import type { PlannedServer } from '../../../../lab/cluster/plan-servers.ts';
import { faults } from '../../../../lab/faults/faults.ts';
import type { ServerCommand } from '../../../../lab/host/simulated/protocol.ts';
import type { SimulatedHost } from '../../../../lab/host/simulated/simulated-host.ts';
import type { MessageFate } from '../../../../lab/judge/account.ts';
import { isSafetyViolationOrLoss } from '../../../../lab/judge/checks.ts';
import type { ControllerRecordEvent, TimedEvent } from '../../../../lab/judge/history/events.ts';
import type { Violation, Delivery, SendAttempt } from '../../../../lab/judge/history/ledger.ts';
import { type RecoveryReading, recoveryDeadlineMs } from '../../../../lab/judge/recovery.ts';
import { type Profile, readProfile } from '../../../../lab/settings/profile.ts';
import { parseTargets } from '../../../../lab/targets/targets.ts';
import type { Trial } from '../../../../lab/trial/trial.ts';
import { simulatedTopology } from '../layout.ts';
import { retryingConsumerPhrase, type SimulatedSchedule } from '../vocabulary.ts';
import { JavaWorkload } from './java-workload.ts';
import { endsWithinMessage, LogTails, type ReplicaFiles } from './log-tails.ts';
import { countReplicationShortfalls, type MissingCopies } from '../../../../lab/judge/broken-promises.ts';
import { commitLogEndOffset, segmentFiles } from '../../../../lab/traffic/commit-log.ts';
import { monitorCopies } from './copy-monitor.ts';
import { passedCheckLine } from '../../../../lab/judge/credit/issue-evidence.ts';
import type { HistoryRecorder } from '../../../../lab/run/history-recorder.ts';
import type { RunSetup } from '../../../../lab/runner/run.ts';
import { groupSetup } from '../../../../lab/runner/group-setup.ts';

/** How long an action waits for its trigger, its server or its failpoint. This is longer than a failover takes. */
export const actionWaitMs = 20_000;
/** Threads are still held at random for this long after the faults have ended. */
const lastHoldsMs = 10_000;
/**
 * How long a slave with a fixed role needs to connect to its master. It learns the master's address at its second
 * registration at the latest, and then connects within 5 s.
 */
const fixedSlaveMs = 16_000;
/**
 * Adds latency to the clients' connections. A consumer that is ahead of a slave repeats its pulls without a pause, so
 * only latency limits their cost.
 */
const toClients = { to: 'clients', delayMs: 20 };

interface RunEnding {
  readonly atMs: number;
  readonly timeline: readonly TimedEvent[];
  readonly sends: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  readonly brokenPromises: Record<string, number>;
}

/**
 * The broker group on which a simulated schedule runs. It wraps the `Trial`, adds observations that only a simulation
 * can make, and writes into the servers' logs the notes that known issues refer to.
 */
export class SimulatedGroupTrial implements AsyncDisposable {
  readonly host: SimulatedHost;
  readonly trial: Trial;
  /** The judge's latest decision on each message, by key. */
  readonly fates = new Map<string, MessageFate>();
  /** The violations that the final audit found. */
  audited: readonly Violation[] = [];
  /** What had happened when the run ended. Stopping the clients and servers adds events that do not belong to it. */
  ending!: RunEnding;
  readonly #deadlines: Record<keyof Profile['deadlines'], number>;
  readonly #violations: Violation[] = [];
  readonly #tails = new LogTails();
  #holdsRandomly = false;
  #comparesRecords = false;
  #missingCopies: readonly MissingCopies[] = [];

  private constructor(host: SimulatedHost, trial: Trial) {
    this.host = host;
    this.trial = trial;
    this.#deadlines = trial.options.profile.deadlines;
    trial.cluster.overlapsFaults = true;
    trial.history.onJudgement.add(({ fates, violations }) => {
      for (const [key, fate] of fates) if (fate.class !== 'unchecked') this.fates.set(key, fate);
      this.#violations.push(...violations);
    });
  }

  /** Prepares the run of a schedule. */
  static async setup(
    host: SimulatedHost,
    release: string,
    schedule: SimulatedSchedule,
  ): Promise<RunSetup<SimulatedGroupTrial>> {
    const profile = readProfile(schedule.profile);
    const deadlineMs = schedule.recoveryMs ?? recoveryDeadlineMs;
    const options = {
      host,
      topology: simulatedTopology(schedule),
      targets: parseTargets(release),
      profile: {
        ...profile,
        deadlines: {
          ...profile.deadlines,
          quiet: actionWaitMs,
          ready: deadlineMs,
          online: deadlineMs,
          switch: deadlineMs,
        },
      },
      seed: schedule.seed,
      evidenceFolder: host.simulation.folder,
      observe: () => undefined,
    };
    const setup = await groupSetup(options, null);
    const workload = async () => {
      await using untilStarted = new AsyncDisposableStack();
      const group = untilStarted.use(new SimulatedGroupTrial(host, await setup.workload()));
      await group.#startWorkload(schedule);
      untilStarted.move();
      return group;
    };
    return { cluster: setup.cluster, profile: setup.profile, workload, audit: (group) => group.#audit(setup) };
  }

  get history(): HistoryRecorder {
    return this.trial.history;
  }

  get workload(): JavaWorkload {
    return this.trial.with(WorkloadCheck).workload as JavaWorkload;
  }

  /** The latest report of the controllers. */
  get record(): ControllerRecordEvent | undefined {
    return this.trial.cluster.timeline.events.findLast((event) => event.kind === 'record');
  }

  /** The latest master, even if it has failed. */
  get master(): PlannedServer {
    const { cluster, isElected } = this.trial;
    const names = cluster.timeline.events.flatMap(
      (event) => (event.kind === (isElected ? 'record' : 'route') && 'master' in event && event.master) || [],
    );
    return cluster.server(names.at(-1)!);
  }

  get logEnds(): Record<string, number> {
    const { trial } = this;
    const endOf = (folder: string) => (existsSync(folder) ? commitLogEndOffset(segmentFiles(folder)) : 0);
    return Object.fromEntries(trial.replicas.map((server) => [server.name, endOf(logFolder(trial, server))]));
  }

  get #brokenPromises(): Record<string, number> {
    const { group: name, cluster, replicas } = this.trial;
    const group = {
      name,
      history: cluster.timeline.events,
      size: replicas.length,
      settings: cluster.configOf(replicas[0]!),
    };
    return countReplicationShortfalls(this.#missingCopies, group);
  }

  async #startWorkload(schedule: SimulatedSchedule): Promise<void> {
    const { workload, pending, actions, hasWholeAudit, comparesRecords, socketBufferBytes: bytes } = schedule;
    const { trial, host } = this;
    await awaitGroupOnline(trial);
    // An empty slave with a fixed role copies only from the last file, so it must connect before the first is full.
    if (trial.mode === 'fixed') await delay(fixedSlaveMs);
    host.proxies.setRule('clients', toClients);
    host.machine('clients').tell({ do: 'log-to', file: 'clients.log' });
    if (bytes !== undefined)
      host.simulation.tell({ do: 'limit-buffers', between: trial.replicas.map(({ process }) => process), bytes });
    this.#watchLogs();
    const java = {
      simulation: host.simulation,
      brokerName: trial.group,
      hasRetries: pending === retryingConsumerPhrase,
    };
    await trial.with(WorkloadCheck).start(workload?.without ?? [], (options) => new JavaWorkload(options, java));
    if (hasWholeAudit) await trial.with(Audit).begin();
    this.#comparesRecords = comparesRecords === true;
    if (comparesRecords) {
      const { checks } = trial.with(Audit);
      await checks.changes.begin();
      // After a failover, the slave can be the former master, which has the records without any copy.
      await checks.uncopiedChanges();
    }
    // A cluster in production has long had its identity and configuration on disk.
    if (actions.some((action) => action.kind === 'fault' && action.fault === 'power-loss'))
      this.tellAll(() => ({ do: 'track-disk' }));
  }

  tell({ process }: PlannedServer, command: ServerCommand): void {
    this.host.machine(process).tell(command);
  }

  tellAll(command: () => ServerCommand): void {
    for (const { name } of this.trial.cluster.plan.processes) this.host.machine(name).tell(command());
  }

  /**
   * Makes each server hold threads at randomly chosen methods, with a probability of 1 in `oneIn`. A value of 0 turns
   * this off.
   */
  holdRandomly(oneIn: number): void {
    this.#holdsRandomly = oneIn > 0;
    this.tellAll(() => ({ do: 'hold-randomly', salt: Math.floor(Math.random() * 2 ** 31), oneIn }));
  }

  /** Runs an action with short deadlines, because it may wait for something that only a later action brings back. */
  async withShortDeadlines<T>(action: () => Promise<T>): Promise<T> {
    const usual = { ...this.#deadlines };
    Object.assign(this.#deadlines, { online: actionWaitMs, switch: actionWaitMs });
    return await action().finally(() => Object.assign(this.#deadlines, usual));
  }

  /** Ends all faults, and checks the group. */
  async recover(): Promise<Violation[]> {
    const { trial } = this;
    const violations = await this.#violationsOf(async () => {
      if (this.#holdsRandomly) {
        const recovery = recoverGroup(trial);
        await within(recovery, lastHoldsMs).catch(ignoreUnlessLabBug);
        this.holdRandomly(0);
        await recovery;
      }
      await trial.with(RecoveryCheck).run();
    });
    if (violations.length > 0) return [...violations, ...(await this.#remainingLosses())];
    this.#tails.fromOffset = trial.with(RecoveryCheck).logEnd;
    this.tellAll(() => ({ do: 'note', text: passedCheckLine }));
    return [];
  }

  /** Stops sending, and checks that every protected message has reached its consumer. */
  async #audit(setup: RunSetup<Trial>): Promise<void> {
    this.audited = await this.#violationsOf(async () => {
      await this.trial.with(WorkloadCheck).assertAllKept();
      await setup.audit(this.trial);
      if (this.#comparesRecords) await this.#compareRecords();
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const messages = this.trial.with(WorkloadCheck);
    const { sends = [], deliveries = [] } = messages.isStarted ? messages.workload : {};
    this.ending = {
      atMs: Date.now(),
      timeline: [...this.trial.cluster.timeline.events],
      sends: [...sends],
      deliveries: [...deliveries],
      brokenPromises: this.#brokenPromises,
    };
    await this.trial[Symbol.asyncDispose]();
  }

  /** The history reports each violation to `#violations`, including those that a known issue explains. */
  async #compareRecords(): Promise<void> {
    const { checks } = this.trial.with(Audit);
    await checks.lostChanges();
    // A master that was elected before it had copied the records lacks them, and so would its slaves.
    await checks.changes.restore();
    await checks.uncopiedChanges();
  }

  /**
   * Runs a check and returns its violations. If the check fails without any violation, it timed out waiting for the
   * group, and that is recorded as a failure to recover.
   */
  async #violationsOf(check: () => Promise<void>): Promise<Violation[]> {
    try {
      await check();
      this.trial.cluster.assertNoUnexpectedExit();
    } catch (thrown) {
      ignoreUnlessLabBug(thrown);
      // Take these violations from the error itself, because the audit's checks of routes and lookups are not recorded
      // in the history.
      const { violations: unrecorded, message: text } = failureDetails(thrown);
      if (this.#violations.length === 0 && unrecorded !== undefined)
        return unrecorded.map((violation) => Object.assign({ text, rows: [] }, violation) as Violation);
      if (this.#violations.length === 0) this.trial.history.record(await unrecovered(this.trial, thrown));
    }
    return this.#violations.splice(0);
  }

  /**
   * Checks for lost messages after another violation, as far as the master can serve them while the group is unhealthy.
   */
  async #remainingLosses(): Promise<Violation[]> {
    const { trial, workload } = this;
    const messages = trial.with(WorkloadCheck);
    workload.resume();
    const isWritable =
      (await workload.awaitAcknowledged(['ordinary'], actionWaitMs).catch(ignoreUnlessLabBug)) !== null;
    const check = isWritable
      ? messages.assertKeptSoFar({ after: trial.with(RecoveryCheck).after })
      : messages.checkRemaining(false);
    await check.catch(ignoreUnlessLabBug);
    return this.#violations.splice(0).filter((violation) => isWritable || isSafetyViolationOrLoss(violation));
  }

  #watchLogs(): void {
    const { trial, host } = this;
    const tails = this.#tails;
    const { cluster } = trial;
    const filesOf = (server: PlannedServer): ReplicaFiles => {
      const { storePathRootDir, dLegerSelfId } = cluster.configOf(server);
      const dledgerFolder =
        dLegerSelfId === undefined ? undefined : path.join(String(storePathRootDir), `dledger-${dLegerSelfId}/data`);
      return { name: server.name, logFolder: logFolder(trial, server), dledgerFolder };
    };
    if (trial.isElected) this.#missingCopies = monitorCopies(host.simulation, trial.replicas.map(filesOf));
    trial.with(WorkloadCheck).readLogs = (master, sends) => tails.compareWith(filesOf(master), sends);
    trial.with(StoreDamageInjector).onDamage.add((server, damages) => {
      this.tell(server, { do: 'sync-disk', sparesLogs: false });
      this.tell(server, { do: 'note', text: `Restarts with ${damageText(damages)}` });
    });
    cluster.onFault.add((server, fault) => {
      this.tell(server, { do: 'note', text: `Fault: ${fault}` });
      if (server.role === 'broker' && fault === 'power-loss') tails.noteEndangered(filesOf(server));
    });
    cluster.afterFault.add((server, fault) => {
      if (!faults[fault].endsProcess || !trial.faults.of(server).wasMaster) return;
      const others = trial.replicas.filter(
        (replica) => replica !== server && (this.record?.inSync.includes(replica.name) ?? true),
      );
      trial.with(SurvivingCopies).all.push(...others.map((slave) => tails.copyOf(filesOf(slave))));
    });
    host.simulation.on('truncates', ({ server }) => tails.noteEndangered(filesOf(cluster.server(server))));
    host.simulation.on('exit', ({ server: name }) => {
      const server = trial.replicas.find((replica) => replica.name === name);
      if (server === undefined) return;
      if (endsWithinMessage(filesOf(server))) this.tell(server, { do: 'note', text: 'The log ends within a message.' });
      // Record the retries now, because the log may be damaged or truncated before the broker serves again.
      if (trial.with(WorkloadCheck).isStarted && this.workload.failed.size > 0) tails.noteRetries(filesOf(server));
    });
  }
}

async function unrecovered(trial: Trial, thrown: unknown): Promise<Omit<RecoveryReading, 'atMs'>> {
  const { cluster, group } = trial;
  const { elected, stopped, syncStateSet, outOfSync, lacks: ofState } = await fetchGroupState(cluster.observer, group);
  const crashed = cluster.plan.processes.flatMap(({ name }) => {
    const exit = cluster.process(name).unexpectedExit?.details.fields?.exit;
    return exit === undefined ? [] : { server: name, status: Number(/\d+/.exec(exit)) };
  });
  const missing = {
    process: stopped.length > 0,
    controller: ofState === 'controller',
    master: elected && syncStateSet === null,
    'sync-state-set': outOfSync.length > 0,
    route: ofState === 'route',
    writes: failureDetails(thrown).id === 'workload-acknowledged',
  };
  const lacks = (Object.keys(missing) as (keyof typeof missing)[]).find((what) => missing[what]) ?? 'response';
  return {
    type: 'recovery',
    after: trial.with(RecoveryCheck).after,
    lacks,
    crashed,
    deadlineMs: trial.options.profile.deadlines.ready,
  };
}
