import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure, ignoreUnlessLabBug, Inconclusive, NotYet, ScenarioError } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { until } from '../../../base/waiting/until.ts';
import { type Violation, violationsOf } from '../../judge/history/ledger.ts';
import { clientOptions } from '../../cluster/client-options.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { KindCount } from '../../run/outage.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { granted } from '../../judge/allowance.ts';
import { keysOf } from '../../judge/presence.ts';
import { partsFor, type WorkloadPart } from '../../traffic/workload/kinds.ts';
import type { WorkloadSend } from '../../traffic/workload/senders.ts';
import { readQueues } from '../../traffic/workload/served-queues.ts';
import { inUntruncatedQueues, WorkloadAccount, type WorkloadReading, wronglyServed } from '../../judge/workload.ts';
import { Workload } from '../../traffic/workload/workload.ts';
import { brokerIntervalMs } from '../intervals.ts';
import { LogExpiry } from '../replication/log-expiry.ts';
import { newestMaster, standingOf } from './master-read.ts';
import { groupEvidence } from './message-evidence.ts';
import { WrittenDeliveries } from './written-deliveries.ts';
import type { ServedQueue } from '../../judge/invariants/replica-differences.ts';
import { checkPresence } from '../../run/history-file.ts';

/** The production workload on the group of a trial, and the checks of its messages. */
export class WorkloadCheck implements MessageSource, AsyncDisposable {
  /** What was sent to the stores before they were upgraded. */
  earlierSends: readonly WorkloadSend[] = [];
  hasUnchecked = false;
  readonly #trial: Trial;
  readonly #account = new WorkloadAccount();
  /** The keys that a check did not find, whether or not the settings allow their loss. */
  readonly #missing = new Set<string>();
  #workload: Workload | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  get isStarted(): boolean {
    return this.#workload !== null;
  }

  get workload(): Workload {
    if (this.#workload === null)
      throw new ScenarioError('This step requires an earlier step: "Given the production workload runs".');
    return this.#workload;
  }

  /** Resolves when a message of each kind has been acknowledged. */
  async start(without: readonly WorkloadPart[]): Promise<void> {
    if (this.#workload !== null)
      throw new ScenarioError('An earlier step has started the production workload already.');
    const {
      cluster,
      options: { seed, evidenceFolder },
      observe,
    } = this.#trial;
    const brokers = [await this.#trial.master(), ...(await this.#trial.slaves())];
    const release = brokers.some(({ target }) => target.release === 'old') ? 'old' : 'new';
    const parts = partsFor(release, without);
    const workload = await Workload.start({
      client: clientOptions(cluster, cluster.addresses('namesrv'), release),
      brokers: [...neighbours(this.#trial), ...brokers].map((server) => cluster.addressOf(server)),
      parts,
      seed,
      name: 'workload',
      evidenceFolder,
      deadline: this.#trial.within('switch'),
    });
    [this.#workload, this.hasUnchecked] = [workload, true];
    const { beforeFault } = cluster;
    cluster.beforeFault = async () => void (await Promise.all([beforeFault?.(), workload.burst()]));
    this.#trial.with(WrittenDeliveries).watch();
    observe('workload', parts.join(), `the production workload: ${parts.join(', ')}`);
    await workload.awaitAcknowledged(workload.kinds);
  }

  /** Asserts that the master serves every protected message that is due, while the workload continues. */
  async assertKeptSoFar(fields: FailureFields): Promise<void> {
    const { violations, overload } = await this.#check(Date.now(), fields);
    assertNoViolations(violations, this.#trial.options.evidenceFolder, overload);
  }

  /** Ends the sends, and asserts that every protected message is stored and has reached its consumer. */
  async assertAllKept(): Promise<void> {
    const { violations, overload, reading } = await this.#checkAll();
    assertNoViolations(violations, this.#trial.options.evidenceFolder, overload);
    const wanted = keysOf(
      granted(reading.group!).mayLose.length > 0 ? inUntruncatedQueues(reading) : reading.served,
    ).intersection(keysOf(this.workload.sends.filter(({ outcome }) => outcome === 'SEND_OK')));
    const left = () => [...wanted.difference(keysOf(this.workload.deliveries))];
    const late = await overloadOf(
      until('the consumers have every message', left, ({ length }) => length === 0, this.#trial.within('switch')),
    );
    const keys = left();
    const skipped = violationsOf(
      'no-skip',
      keys.map((key) => ({ key })),
      'readable messages were not delivered',
      { keys },
    );
    assertNoViolations(skipped, this.#trial.options.evidenceFolder, late);
  }

  /** Ends the sends, and counts the messages of each kind. The violations are the losses that the settings forbid. */
  async count(): Promise<{ counts: KindCount[]; violations: readonly Violation[]; overload?: Inconclusive }> {
    const { violations, overload } = await this.#checkAll();
    const counts = this.workload.kinds.map((kind) => {
      const keys = keysOf(this.workload.sends.filter((send) => send.kind === kind && send.outcome === 'SEND_OK'));
      return { kind, acknowledged: keys.size, lost: keys.intersection(this.#missing).size };
    });
    return { counts, violations, overload };
  }

  async checkRemaining(isHealthy: boolean): Promise<readonly Violation[]> {
    if (isHealthy) return (await this.#checkAll()).violations;
    this.hasUnchecked = false;
    await this.workload.pause();
    const reading = await this.#reader(Date.now())().catch(ignoreUnlessLabBug);
    if (reading === null) return [];
    // Without a wait, what may yet arrive stays unchecked.
    const awaited = new Set(this.#account.awaited(reading));
    return this.#judge({ ...reading, sends: reading.sends.filter(({ key }) => !awaited.has(key)) }, false);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#workload?.[Symbol.asyncDispose]();
  }

  async #checkAll() {
    await this.workload.pause();
    await delay(this.workload.sends.reduce((most, { dueMs = 0 }) => Math.max(most, dueMs - Date.now()), 0));
    const result = await this.#check(Infinity);
    this.hasUnchecked = false;
    return result;
  }

  async #check(untilMs: number, fields?: FailureFields) {
    const read = this.#reader(untilMs);
    const seen: { complete?: WorkloadReading } = {};
    const isComplete = (reading: WorkloadReading) => {
      if (this.#account.awaited(reading).length === 0) seen.complete = reading;
      return seen.complete !== undefined;
    };
    const transactionMs =
      brokerIntervalMs(this.#trial, 'transactionCheckInterval') + brokerIntervalMs(this.#trial, 'transactionTimeOut');
    const deadline = { deadlineMs: this.#trial.options.profile.deadlines.switch + transactionMs, pollMs: 400 };
    const overload = await overloadOf(
      until('the messages of the workload have arrived', async () => isComplete(await read()), Boolean, deadline),
    );
    // An old read cannot show that a message is missing now.
    const reading =
      seen.complete ?? (await until('the master serves its queues', this.#reader(untilMs), () => true, deadline));
    return {
      reading,
      overload,
      violations: [...this.#judge(reading, overload === undefined, fields), ...wronglyServed(reading)],
    };
  }

  #judge(reading: WorkloadReading, hasWaited: boolean, fields?: FailureFields): Violation[] {
    const inputs = this.#account.settle(reading, hasWaited, fields);
    for (const { sent, found, deleted } of inputs)
      for (const { key } of sent) if (!found?.has(key) && !deleted?.has(key)) this.#missing.add(key);
    return inputs.flatMap((input) => checkPresence(this.#trial.options.evidenceFolder, input));
  }

  /** The returned function reads everything from a master once, and then only its new messages. */
  #reader(untilMs: number): () => Promise<WorkloadReading> {
    const [trial, { workload }] = [this.#trial, this];
    let last: { readonly name: string; readonly queues: readonly ServedQueue[] } | undefined;
    return async () => {
      const { name, address } = await newestMaster(trial);
      const [atMs, sends] = [Date.now(), [...this.earlierSends, ...workload.sends]];
      const queues = await readQueues(
        trial.operator,
        { brokerName: trial.group, address },
        workload.topics,
        last?.name === name ? last.queues : [],
      );
      if ((await standingOf(trial, name)) !== 'confirmed') throw new NotYet(`${name} is not confirmed as master.`);
      last = { name, queues };
      const others = await Promise.all(
        neighbours(trial).map((server) =>
          readQueues(
            trial.operator,
            { brokerName: server.member!.group.group, address: trial.cluster.addressOf(server) },
            workload.topics,
            [],
          ),
        ),
      );
      return {
        sends,
        atMs,
        untilMs,
        deliveries: workload.deliveries,
        served: queues.concat(...others).flatMap(({ messages }) => messages),
        expiredBelow: trial.with(LogExpiry).expiredBelow,
        truncated: trial.with(WrittenDeliveries).truncatedFor(trial.cluster.server(name)),
        group: groupEvidence(trial),
      };
    };
  }
}

/** With fixed roles, the masters of the other groups. They get the topics too, because an acting master forwards messages to them. */
function neighbours({ cluster, options }: Trial): PlannedServer[] {
  const { brokers } = options.topology;
  return brokers.every(({ roles }) => roles === 'fixed')
    ? brokers.slice(1).map(({ group }) => cluster.replicas(group)[0]!)
    : [];
}

/** Lets a wait time out, for a caller that reports what is missing. Returns its error if the machine was overloaded. */
export async function overloadOf(wait: Promise<unknown>): Promise<Inconclusive | undefined> {
  try {
    await wait;
  } catch (thrown) {
    if (thrown instanceof Inconclusive) return thrown;
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
  return undefined;
}
