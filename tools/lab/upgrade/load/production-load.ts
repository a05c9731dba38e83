import { type Deadline, until } from '../../../base/waiting/until.ts';
import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { inheritedRelease, type Target } from '../../targets/target.ts';
import { chooseWorkloadParts, type WorkloadChoice } from '../../traffic/workload/choose-parts.ts';
import { consumerGroupFor, messageKinds, type WorkloadPart } from '../../traffic/workload/kinds.ts';
import { readQueues } from '../../traffic/workload/served-queues.ts';
import { Workload } from '../../traffic/workload/workload.ts';
import { drainsStores } from '../plan-file.ts';
import type { UpgradePlan } from '../plan.ts';
import type { Site } from '../site.ts';
import type { LoadConsumer } from './load.ts';
import { isLoss } from '../../judge/checks.ts';
import type { GroupEvidence } from '../../judge/history/reading.ts';
import type { HistoryRecorder } from '../../run/history-recorder.ts';
import { type MessagesReading, messagesReading } from '../../judge/history/messages-reading.ts';

export interface ProductionLoadOptions {
  readonly site: Site;
  readonly plan: UpgradePlan;
  /** The releases before and after the upgrade. Only the kinds that both support are sent. */
  readonly targets: readonly Target[];
  readonly hasProxy: boolean;
  /** When the store of each group was discarded. */
  readonly discardedAtMs: ReadonlyMap<string, number>;
  readonly without: readonly WorkloadPart[];
  readonly seed: number;
  readonly evidenceFolder: string;
  readonly deadline: Deadline;
}

export interface ProductionLoadCheck extends WorkloadChoice {
  readonly acknowledged: number;
  readonly lost: number;
  readonly violations: readonly Violation[];
}

/**
 * The extra time to allow for transaction checks. A 4.9 broker that missed a transaction's decision checks that
 * transaction only once a minute.
 */
const transactionCheckMs = 70_000;

/** The production workload on every group of a site. No loss is allowed, because every step of a plan is deliberate. */
export class ProductionLoad implements AsyncDisposable {
  readonly workload: Workload;
  readonly #options: ProductionLoadOptions;
  readonly #choice: WorkloadChoice;

  private constructor(options: ProductionLoadOptions, choice: WorkloadChoice, workload: Workload) {
    this.#options = options;
    this.#choice = choice;
    this.workload = workload;
  }

  /** Creates the topics and consumer groups on the masters, and starts with the senders paused. */
  static async start(options: ProductionLoadOptions): Promise<ProductionLoad> {
    const { site, plan, targets, hasProxy, without, seed, evidenceFolder, deadline } = options;
    const release = targets.some((target) => target.release === 'old') ? 'old' : 'new';
    const settings = site.brokers.map(({ prepared }) => prepared.config);
    // Leave out POP if the plan waits for the log to stop growing: a broker appends the retries of a POP consumer later
    // than a rehearsal waits.
    const awaitsQuiet = plan.stages.some(({ steps }) => steps.some((step) => step.do.of === 'not written'));
    const choice = chooseWorkloadParts(
      {
        release,
        versions: targets.map(inheritedRelease),
        brokers: settings,
        hasProxy,
        unusable: awaitsQuiet || drainsStores(plan) ? { pop: `--plan ${plan.name}` } : {},
      },
      without,
    );
    const { parts } = choice;
    const createGroups = async (group: string) => {
      const { address } = await site.servingMaster(group);
      for (const kind of parts.filter((part) => part !== 'typed-topics'))
        await site.cluster.operator.createSubscriptionGroup(address, {
          ...subscriptionGroupDefaults,
          groupName: consumerGroupFor(kind),
        });
      return address;
    };
    const brokers = await Promise.all(
      site
        .groups(false)
        .map((group) => until(`${group} has the consumer groups`, () => createGroups(group), Boolean, deadline)),
    );
    // Commit after every poll and follow the broker's offsets, because plans wait until the consumers have no lag, and
    // may then replace the store.
    const offsets = { followsBroker: true, restarts: options.discardedAtMs, commitInterval: 0 };
    const shared = { offsets, brokers, parts, seed, evidenceFolder, deadline };
    const workload = await Workload.start({
      ...shared,
      client: site.cluster.clientOptions(release),
      name: 'workload',
      isBrief: true,
    });
    await workload.pause();
    return new ProductionLoad(options, choice, workload);
  }

  get consumers(): LoadConsumer[] {
    return this.workload.kinds.map((kind) => ({
      topic: messageKinds[kind].topic,
      consumerGroup: consumerGroupFor(kind),
    }));
  }

  /** Waits until the masters of these groups serve every acknowledged message. Call it while the senders are paused. */
  async check(groups: readonly string[], history: HistoryRecorder, group: GroupEvidence): Promise<ProductionLoadCheck> {
    const { deadline } = this.#options;
    const limit = { deadlineMs: deadline.deadlineMs + transactionCheckMs, pollMs: 500 };
    const violations = await history.awaitMessages(
      'the messages of the workload have arrived',
      () => this.#read(groups, group),
      limit,
    );
    return {
      ...this.#choice,
      acknowledged: this.workload.sends.filter(({ outcome }) => outcome === 'SEND_OK').length,
      lost: violations.filter(isLoss).flatMap(({ keys = [] }) => keys).length,
      violations,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.workload[Symbol.asyncDispose]();
  }

  async #read(groups: readonly string[], group: GroupEvidence): Promise<Omit<MessagesReading, 'atMs' | 'wait'>> {
    const { site, plan } = this.#options;
    const { rows, topics } = this.workload;
    const readMs = Date.now();
    const queuesOf = async (brokerName: string) =>
      await readQueues(
        site.cluster.operator,
        { brokerName, address: (await site.servingMaster(brokerName)).address },
        topics,
      );
    const stored = (await Promise.all(groups.map(queuesOf))).flat().flatMap(({ messages }) => messages);
    const read = { stored, standing: 'confirmed', readMs, untilMs: Infinity, deliveredUntilMs: Infinity } as const;
    const drained = drainsStores(plan) ? (['drained-stores'] as const) : [];
    // Every plan restarts the brokers, which revokes and repeats deliveries.
    return messagesReading(rows, { ...read, group }, ['revoked-deliveries', 'repeats', ...drained]);
  }
}
