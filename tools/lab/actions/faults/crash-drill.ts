import { seededRandom } from '../../../../reference-impl/base/random.ts';
import type { Release } from '../../../../reference-impl/base/release.ts';
import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import type { Delivery, Violation } from '../../judge/history/ledger.ts';
import { EvidenceRounds, checkRound } from '../../judge/invariants/rounds.ts';
import { Cluster } from '../../cluster/cluster.ts';
import type { ClusterOptions } from '../../cluster/cluster-setup.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { readTopology } from '../../settings/topology.ts';
import { startBackgroundProducer } from '../../traffic/background-producer.ts';
import { deliveryOf } from '../../traffic/deliveries.ts';
import { createLedger } from '../../traffic/ledger-files.ts';
import { isDuplicateCheck, PendingMessageDrill } from '../clients/pending-drill.ts';
import { until } from '../../../base/waiting/until.ts';

export interface CrashDrillOptions extends ClusterOptions {
  readonly release: Release;
  /** How many times the broker is killed. */
  readonly moments: number;
  /** Called with a line of text after each kill has been checked. */
  readonly onMoment: (text: string) => void;
}

export interface CrashDrillResult {
  readonly acknowledged: number;
  readonly violations: readonly Violation[];
}

const topic = 'CrashDrill';
const bodyBytes = 1024;
/** The number of acknowledgements between two kills is `least`, plus a random number below `random`. */
const acknowledgedBetween = { least: 200, random: 3_000 };

/**
 * Repeatedly kills a broker under load with SIGKILL, at seeded random moments, and restarts it. After each restart,
 * every acknowledged message must be readable once, at its offset and in order. Transactions, timer messages and POP
 * consumers run too if the release supports them, and must all complete in the end.
 */
export async function runCrashDrill(options: CrashDrillOptions): Promise<CrashDrillResult> {
  const { release, moments, seed, profile, evidenceFolder, onMoment } = options;
  const parts = readTopology('nameservers/new-without-controller', 'brokers/fixed-role');
  const topology = { ...parts, brokers: [{ ...parts.brokers[0]!, release, replicas: 1 }] };
  await using cluster = await Cluster.start(topology, {
    ...options,
    config: { broker: { recallMessageEnable: true } },
  });
  const client = labClientOptions(cluster, cluster.addresses('namesrv'), release);
  await using operator = createOperator(client);
  const [server] = cluster.replicas(topology.brokers[0]!.group);
  const address = plannedAddress(server!);
  const isRouted = () =>
    until(
      'the broker has a route',
      () => operator.topicRoute(topic),
      () => true,
      { deadlineMs: profile.deadlines.online },
    );
  await operator.createTopic(address, { topicName: topic, readQueueNums: 4, writeQueueNums: 4, perm: 6 });
  await isRouted();
  await using ledger = createLedger(evidenceFolder);
  await using producer = await startBackgroundProducer({
    client,
    ledger,
    run: String(seed),
    name: 'load',
    topic,
    seed,
    rate: 20_000,
    window: 64,
    bodyBytes,
    pollNameServerInterval: 100,
  });
  const { group } = topology.brokers[0]!;
  const from = { brokerName: group, address, consumer: 'drill' };
  await using pending = await PendingMessageDrill.start({ client, operator, from, release, seed, evidenceFolder });
  const random = seededRandom(seed);
  const reader = new TailReader(operator, address);
  const rounds = new EvidenceRounds();
  let judged = 0;
  for (let moment = 1; moment <= moments; moment++) {
    const enough = producer.acknowledged + acknowledgedBetween.least + random.int(acknowledgedBetween.random);
    const load = { deadlineMs: profile.deadlines.switch, pollMs: 1 };
    await until(
      'the load continues',
      () => producer.acknowledged,
      (acknowledged) => acknowledged >= enough,
      load,
    );
    await cluster.hit(server!, 'killed');
    const answered = ledger.attempts.length;
    await cluster.mend(server!);
    await isRouted();
    ledger.assertWritten();
    const round = rounds.next(ledger.attempts.slice(judged, answered), await reader.readOn());
    judged = answered;
    const violations = checkRound(round);
    onMoment(
      `kill ${moment} after ${enough} acknowledgements: ${violations.length === 0 ? `all of ${answered} attempts accounted for` : violations[0]!.text}`,
    );
    if (violations.length > 0) return { acknowledged: producer.acknowledged, violations };
  }
  await producer.stop();
  const violations = await pending.settle(profile.deadlines.switch);
  const deliversOnce = server!.target.capabilities.includes('no-redelivery');
  return {
    acknowledged: producer.acknowledged,
    violations: violations.filter(({ check }) => deliversOnce || !isDuplicateCheck(check)),
  };
}

/** Reads each queue of one broker incrementally. A message that was readable once is assumed to survive later kills. */
class TailReader {
  readonly #operator: Operator;
  readonly #address: string;
  readonly #next = new Map<number, number>();

  constructor(operator: Operator, address: string) {
    this.#operator = operator;
    this.#address = address;
  }

  async readOn(): Promise<readonly Delivery[]> {
    const rows: Delivery[] = [];
    for (const { queue, minOffset, maxOffset } of await this.#operator.topicStats(this.#address, topic)) {
      const from = { consumer: 'drill', brokerName: queue.brokerName, address: this.#address };
      const fromOffset = this.#next.get(queue.queueId) ?? minOffset;
      const range = { topic, queueId: queue.queueId, fromOffset, toOffset: maxOffset };
      for await (const messages of this.#operator.readQueue(this.#address, range)) {
        for (const message of messages) {
          rows.push(deliveryOf(message, from));
          this.#next.set(queue.queueId, message.queueOffset + 1);
        }
      }
    }
    return rows;
  }
}
