import { NotYet } from '../../base/errors.ts';
import { ExpiringLogs } from '../assertions/replication/log-expiry.ts';
import type { Judgement, LossEvent } from '../judge/account.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { GroupEvidence } from '../judge/history/reading.ts';
import { compareLogBytes, logDifference, type ServedQueue } from '../judge/invariants/replica-differences.ts';
import { Judge, type Reading } from '../judge/judge.ts';
import { type RecoveryReading, recoveryMs } from '../judge/recovery.ts';
import type { ReplicasReading, SlaveReading } from '../judge/replicas.ts';
import type { WorkloadReading } from '../judge/workload.ts';
import { defaultsOf } from '../settings/overridden-settings.ts';
import { dependOnClocks, messageKinds, promptTopics } from '../traffic/workload/kinds.ts';
import { BrokerReader } from './broker-reader.ts';
import type { SimulatedCluster } from './cluster.ts';
import { addressAt, groupName, type SimulatedServer } from './layout.ts';
import { endsWithinMessage, filesOf, LogTails } from './log-tails.ts';
import type { Observer } from './observer.ts';
import type { SimulatedWorkload } from './workload.ts';
import { allowsUncleanElections, replicasNeeded } from '../judge/quorum.ts';
import { flowsOf } from '../traffic/activity.ts';
import { timelineServer } from '../assertions/group/watched-group.ts';
import type { TimelineReading } from '../judge/history/timeline-reading.ts';

/** Between two readings of a wait, the pause doubles within these bounds. */
const pauseMs = { first: 300, longest: 10_000 };
/** A held or paused thread may be about to repair a difference, so it must last this long. */
const lastingMs = 4_000;

/** Takes the readings of a simulated cluster, and passes them to the judge. */
export class SimulatedCheck {
  readonly readings: Reading[] = [];
  readonly tails = new LogTails();
  /** The event that cost each message whose loss the settings allow, by the message's key. */
  readonly allowed = new Map<string, LossEvent>();
  readonly #judge = new Judge();
  readonly #decided = new Set<string>();
  readonly #expiry = new ExpiringLogs();
  readonly #cluster: SimulatedCluster;
  readonly #observer: Observer;
  readonly #workload: SimulatedWorkload;
  readonly #readers: readonly BrokerReader[];
  #timelineMs = 0;
  /** The latest read of the master in this check. */
  #served: { readonly master: BrokerReader; readonly queues: readonly ServedQueue[] } | undefined;

  constructor(cluster: SimulatedCluster, observer: Observer, workload: SimulatedWorkload) {
    [this.#cluster, this.#observer, this.#workload] = [cluster, observer, workload];
    this.#readers = cluster.replicas.map((server) => new BrokerReader(cluster, server));
    cluster.simulation.on('exit', ({ server: name }) => {
      const server = cluster.named(name)!;
      if (server.role === 'broker' && endsWithinMessage(this.readerOf(server)))
        cluster.tell(server, { do: 'note', text: 'The log ends within a message.' });
      // The log may be damaged or shortened before the broker serves again.
      if (server.role === 'broker' && workload.failed.size > 0) this.tails.noteRetries(this.readerOf(server));
    });
    cluster.simulation.on('truncates', ({ server }) =>
      this.tails.noteEndangered(this.readerOf(cluster.named(server)!)),
    );
  }

  get unchecked(): number {
    return this.#workload.sends.filter(({ key, outcome }) => outcome === 'SEND_OK' && !this.#decided.has(key)).length;
  }

  readerOf(server: SimulatedServer): BrokerReader {
    return this.#readers.find((reader) => reader.server === server)!;
  }

  /**
   * Waits until the group has recovered, compares its replicas, and looks for the messages that are due.
   * @param after the faults since the last check
   */
  async recovery(after: string): Promise<Violation[]> {
    const [{ simulation }, workload] = [this.#cluster, this.#workload];
    const beganMs = simulation.nowMs;
    let damagedMs = Infinity;
    const isDecided = ({ violations }: Judgement) => {
      const isDamaged = violations.some(({ id }) => id !== 'behind');
      damagedMs = isDamaged ? Math.min(damagedMs, simulation.nowMs) : Infinity;
      return violations.length === 0 || simulation.nowMs - damagedMs > lastingMs;
    };
    // Compare before an idle period ends, because new messages can make a damaged slave leave the SyncStateSet.
    const replicas = await this.#poll(() => this.#readReplicas(after), isDecided);
    if (replicas === undefined) return await this.#unrecovered(after, this.#observer.lacks ?? 'response');
    // Damage ends the wait early, so another slave that is behind has not had its time.
    const differences = this.#record(replicas).filter(({ id }) => id !== 'behind' || damagedMs === Infinity);
    workload.isIdle = false;
    if (differences.length > 0) return [...differences, ...(await this.#remainingLosses(after))];
    if (!(await workload.awaitAcknowledged(['ordinary'], recoveryMs))) return await this.#unrecovered(after, 'writes');
    const losses = await this.#awaitMessages(after, simulation.nowMs);
    if (losses.length > 0) return losses;
    this.tails.fromOffset = replicas.slaves[0]?.log.masterEnd ?? 0;
    this.#expiry.noteChecked(beganMs, this.tails.fromOffset, this.#readers.flatMap(filesOf));
    return [];
  }

  /** Judges the elections, and the progress since the last call. */
  timeline(): Violation[] {
    const reading = this.#readTimeline();
    this.#timelineMs = reading.atMs;
    return this.#record(reading);
  }

  /** Waits until the group has made the progress that it owes despite its faults, or has missed a deadline. */
  async outlastFaults(): Promise<void> {
    const { simulation } = this.#cluster;
    this.#workload.isIdle = false;
    for (const endMs = simulation.nowMs + 2 * recoveryMs; simulation.nowMs < endMs; await simulation.sleep(2_000)) {
      const { violations, awaited = [] } = this.#judge.preview(this.#readTimeline());
      if (violations.length > 0 || awaited.length === 0) return;
      for (const kind of this.#workload.kinds)
        if (awaited.includes(messageKinds[kind].topic)) simulation.background(this.#workload.send(kind));
    }
  }

  #readTimeline(): TimelineReading {
    const [{ simulation, layout, timeline, namesrv, controllers, replicas }, { sends, deliveries, kinds }] = [
      this.#cluster,
      this.#workload,
    ];
    const roles = [
      ['namesrv', [namesrv]],
      ['controller', controllers],
      ['broker', replicas],
    ] as const;
    const activity = { sends, deliveries, offsets: [], sending: [], consumed: promptTopics(kinds) };
    return {
      type: 'timeline',
      atMs: simulation.nowMs,
      group: groupName,
      roles: layout.roles,
      events: [...timeline],
      servers: roles.flatMap(([role, own]) =>
        own.map(({ name, settings }) =>
          timelineServer({ name, process: name, role, settings: [settings], logFolders: [] }),
        ),
      ),
      epochsSinceMs: 0,
      allowsUnclean: allowsUncleanElections(controllers.map(({ settings }) => settings)),
      progress: {
        sinceMs: this.#timelineMs,
        deadlineMs: recoveryMs,
        rejoinMs: recoveryMs,
        stretch: 1,
        replicasNeeded: replicasNeeded(replicas[0]!.settings, replicas.length),
        flows: flowsOf(activity, new Set(), this.#timelineMs),
      },
    };
  }

  /** Ends the sends, and requires that every protected message has reached its consumer. */
  async final(): Promise<Violation[]> {
    const [{ simulation }, workload] = [this.#cluster, this.#workload];
    await workload.pause();
    await simulation.sleep(workload.sends.reduce((most, { dueMs = 0 }) => Math.max(most, dueMs - simulation.nowMs), 0));
    const losses = await this.#awaitMessages('', Infinity);
    return losses.length > 0 ? losses : this.timeline();
  }

  async #unrecovered(after: string, lacks: RecoveryReading['lacks']): Promise<Violation[]> {
    const { simulation, crashed } = this.#cluster;
    return [
      ...this.#record({ type: 'recovery', atMs: simulation.nowMs, after, lacks, crashed }),
      ...(await this.#remainingLosses(after)),
    ];
  }

  async #awaitMessages(after: string, untilMs: number): Promise<Violation[]> {
    const reading = await this.#poll(() => this.#readMessages(after, untilMs), awaitsNothing);
    return reading === undefined
      ? await this.#unrecovered(after, this.#observer.lacks ?? 'response')
      : this.#recordMessages(reading);
  }

  /** After another violation, looks for the messages that the master can serve without a healthy group. */
  async #remainingLosses(after: string): Promise<Violation[]> {
    const [{ simulation }, workload] = [this.#cluster, this.#workload];
    const untilMs = simulation.nowMs;
    workload.isIdle = false;
    const isWritable = await workload.awaitAcknowledged(['ordinary'], pauseMs.longest);
    const read = async () => {
      const reading = await this.#readMessages(after, untilMs);
      // A master that refuses writes cannot deliver what it holds back.
      return isWritable
        ? reading
        : { ...reading, sends: reading.sends.filter(({ kind }) => !dependOnClocks.includes(kind)) };
    };
    const reading = await this.#poll(read, awaitsNothing, () => this.#cluster.isUp(this.#observer.master!));
    return reading === undefined ? [] : this.#recordMessages(reading);
  }

  #recordMessages(reading: WorkloadReading): Violation[] {
    const { violations, settles = [] } = this.#judge.preview(reading);
    const isClean = violations.length + settles.length === 0;
    return this.#record(
      isClean ? reading : { ...reading, ...this.tails.compareWith(this.#served!.master, reading.sends) },
    );
  }

  #record(reading: Reading): Violation[] {
    this.readings.push(reading);
    const { fates, violations } = this.#judge.next(reading);
    for (const [key, fate] of fates) {
      if (fate.class !== 'unchecked') this.#decided.add(key);
      if (fate.class === 'allowed') this.allowed.set(key, fate.by);
    }
    return [...violations];
  }

  /** Reads until the judge has decided or the deadline has passed. Undefined if the last attempt failed. */
  async #poll<One extends Reading>(
    read: () => Promise<One>,
    isDecided: (judgement: Judgement) => boolean,
    isReadable = () => this.#observer.lacks === undefined,
  ): Promise<One | undefined> {
    const [{ simulation, crashed }, observer] = [this.#cluster, this.#observer];
    const endMs = simulation.nowMs + recoveryMs;
    for (let ms = pauseMs.first; ; ms = Math.min(2 * ms, pauseMs.longest)) {
      await simulation.until(() => isReadable() || crashed.length > 0, endMs - simulation.nowMs);
      if (!isReadable()) return undefined;
      const { record, master } = observer;
      const reading = await read().catch(unlessNotYet);
      const isValid =
        reading !== undefined && observer.master === master && observer.record?.masterEpoch === record?.masterEpoch;
      if (isValid && isDecided(this.#judge.preview(reading))) return reading;
      if (simulation.nowMs >= endMs) return isValid ? reading : undefined;
      await simulation.sleep(ms);
    }
  }

  async #readMaster(isAnew: boolean): Promise<readonly ServedQueue[]> {
    const master = this.readerOf(this.#observer.master!);
    const earlier = !isAnew && this.#served?.master === master ? this.#served.queues : [];
    this.#served = { master, queues: await master.queues(this.#workload.kinds, earlier) };
    return this.#served.queues;
  }

  async #readReplicas(after: string): Promise<ReplicasReading> {
    const [{ simulation }, { expiredBelow }, master] = [
      this.#cluster,
      this.#expiry,
      this.readerOf(this.#observer.master!),
    ];
    const [log, queues] = [await master.log(), await this.#readMaster(true)];
    // The slaves need a moment to copy and dispatch what the master has just served.
    await simulation.sleep(pauseMs.first);
    const slaves: SlaveReading[] = [];
    for (const slave of this.#readers.filter((one) => one !== master)) {
      const [compared, laterEnd] = [compareLogBytes(log, await slave.log()), await master.logEnd()];
      const isEqual = logDifference(compared, laterEnd, expiredBelow) === null;
      slaves.push({
        name: slave.server.name,
        log: compared,
        laterEnd,
        queues: isEqual ? [await slave.queues(this.#workload.kinds), await this.#readMaster(false)] : undefined,
      });
    }
    return {
      type: 'replicas',
      atMs: simulation.nowMs,
      after,
      expiredBelow,
      master: { name: master.server.name, queues },
      slaves,
    };
  }

  async #readMessages(after: string, untilMs: number): Promise<WorkloadReading> {
    const [{ simulation }, workload] = [this.#cluster, this.#workload];
    const [readMs, sends] = [simulation.nowMs, [...workload.sends]];
    const served = (await this.#readMaster(false)).flatMap(({ messages }) => messages);
    return {
      type: 'workload',
      atMs: simulation.nowMs,
      skipsReported: true,
      wait: 'full',
      sends,
      served,
      readMs,
      untilMs,
      deliveries: [...workload.deliveries],
      failed: [...workload.failed.values()],
      needsDelivery: untilMs === Infinity,
      fields: { after },
      expiredBelow: this.#expiry.expiredBelow,
      group: this.#group(),
    };
  }

  #group(): GroupEvidence {
    const { replicas, controllers, timeline } = this.#cluster;
    const { haMaxTimeSlaveNotCatchup, checkSyncStateSetPeriod } = { ...defaultsOf('broker'), ...replicas[0]!.settings };
    return {
      name: groupName,
      history: timeline.filter(({ kind }) => kind !== 'route'),
      brokers: new Map(replicas.map(({ port, name }) => [addressAt(port), name])),
      copies: [...this.tails.copies],
      tolerance: { of: 'settings' },
      durability: {
        group: groupName,
        brokers: new Map(replicas.map(({ name, settings }) => [name, [settings]])),
        controllers: controllers.map(({ settings }) => settings),
        lagMs: Number(haMaxTimeSlaveNotCatchup) + Number(checkSyncStateSetPeriod),
      },
    };
  }
}

function awaitsNothing({ awaited = [] }: Judgement): boolean {
  return awaited.length === 0;
}

function unlessNotYet(thrown: unknown): undefined {
  if (!(thrown instanceof NotYet)) throw thrown;
}
