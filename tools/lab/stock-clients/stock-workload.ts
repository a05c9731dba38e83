import path from 'node:path';
import { checkTopicMessages } from '../assertions/messages/topic-check.ts';
import { checkNoUnsentMessages } from '../judge/invariants/messages.ts';
import { type SendAttempt, type Violation, keysOf, keyRows } from '../judge/history/ledger.ts';
import { faultText, type InjectedFault } from '../cluster/fault-list.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { isAcknowledgedByOtherBroker } from '../assertions/roles/masters.ts';
import { writeRecovery } from '../run/recovery.ts';
import { drainTopic } from '../traffic/drain.ts';
import type { MessageSource } from '../trial/message-source.ts';
import type { Trial } from '../trial/trial.ts';
import { ConditionFailure, ScenarioError } from '../../base/errors.ts';
import { assertNoViolations } from '../run/violations.ts';
import { ClientPair, type ClientPairOptions } from './client-pair.ts';
import { checkClientRun, duplicateCount } from '../judge/invariants/stock-clients.ts';
import { recoveryTimes } from './recovery-times.ts';
import { prepareStockClient } from './stock-client.ts';
import { createStockTopic, stockTopic } from './stock-topic.ts';
import { arrivalEvidence } from '../judge/history/messages-reading.ts';
import type { LossTolerance } from '../judge/history/reading.ts';

type Clients = Pick<ClientPairOptions, 'client' | 'endpoint' | 'messages' | 'perSecond'>;

/**
 * The number of messages and the send rate. At this rate, a fault at the halfway point is followed by at least a second
 * of sending, however fast the broker is.
 */
const load = { messages: 10_000, perSecond: 4_000 };
/** Matches the error of the Java and Go clients when no NameServer knows the topic. */
const noRoute = /route info/i;

/** Runs a stock producer and a stock consumer against the group of a trial, and checks their messages. */
export class StockWorkload implements MessageSource, AsyncDisposable {
  readonly #trial: Trial;
  #isChecked = false;
  #work: (Clients & { readonly pair: ClientPair }) | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Creates the topic, and returns the clients, which have not started yet. */
  async open(clients: Clients): Promise<ClientPair> {
    await awaitGroupOnline(this.#trial);
    await createStockTopic(this.#trial);
    return this.#prepare(clients);
  }

  async runHalf(clientName: string): Promise<void> {
    await this.#start(clientName);
    await this.#running.pair.produced(load.messages / 2);
  }

  async runAll(clientName: string): Promise<void> {
    await this.#start(clientName);
    await this.awaitEnd();
  }

  async awaitEnd(): Promise<void> {
    await this.#running.pair.finished();
  }

  async assertNoRoute(clientName: string): Promise<void> {
    const pair = this.#prepare({ ...load, client: await prepareStockClient(clientName) });
    const { outcome, code, remark } = await pair.firstSend();
    const text = `a send of ${clientName} ended with ${outcome}, ${remark ?? `code ${code}`}`;
    this.#trial.observe('no route', outcome === 'refused', text);
    if (outcome !== 'refused' || !noRoute.test(remark ?? '')) throw new ConditionFailure(`Expected no route; ${text}`);
  }

  /**
   * Asserts that the remaining messages are acknowledged without intervention, and records the client's recovery time.
   * @param lost the fault of the master, or the time at which the Proxy was killed
   */
  async assertRecovers(lost: InjectedFault | { readonly atMs: number }): Promise<void> {
    const { client, pair, endpoint } = this.#running;
    await pair.finished();
    const { attempts, deliveries } = pair.ledger;
    // The Proxy does not report which broker stored a message, so through the Proxy any successful send that began
    // after the fault counts as recovered.
    const isRecovered = (attempt: SendAttempt) =>
      endpoint === undefined && 'server' in lost
        ? isAcknowledgedByOtherBroker(attempt, lost.server)
        : attempt.outcome === 'SEND_OK' && attempt.sentMs > lost.atMs;
    const times = recoveryTimes({ attempts, deliveries, lostAtMs: lost.atMs, isRecovered });
    const { name, version, routePollMs } = client;
    const { evidenceFolder, observe } = this.#trial.options;
    if ('server' in lost)
      writeRecovery({ client: name, version, fault: faultText(lost), ...times, routePollMs }, evidenceFolder);
    const text = `${name}: first send acknowledged ${times.sendMs} ms after the fault, first delivery after ${times.deliveryMs} ms`;
    observe('recovery', times.sendMs, text);
  }

  /**
   * Asserts that every acknowledged message was delivered and is on the master, at its offset and in order.
   * @param lostAtMs when the group lost its master. If null, failed sends and duplicates are violations too.
   */
  async assertNoLoss(lostAtMs: number | null): Promise<void> {
    const { operator, options } = this.#trial;
    const { pair, messages, endpoint } = this.#running;
    const { attempts, deliveries } = pair.ledger;
    const log = await drainTopic(operator, stockTopic.topicName, 'verdict');
    const text = `${messages} messages in ${attempts.length} sends; ${log.length} readable, ${deliveries.length} delivered, ${duplicateCount(deliveries)} of them duplicates`;
    options.observe('ledger', messages, text);
    this.#isChecked = true;
    const stored = keysOf(log);
    const lost = [
      arrivalEvidence(attempts, keyRows(stored)),
      arrivalEvidence(
        attempts.filter(({ key }) => stored.has(key)),
        keyRows(keysOf(deliveries)),
      ),
    ].flatMap((read) => this.#trial.history.record({ ...read, wait: 'full' }).violations);
    // The Proxy reports no queues or offsets, so only the keys of its messages can be checked.
    const others =
      endpoint === undefined
        ? checkClientRun({ attempts, deliveries, log, lostAtMs })
        : checkNoUnsentMessages(attempts, [...deliveries, ...log]);
    assertNoViolations([...lost, ...others], options.evidenceFolder);
  }

  get hasUnchecked(): boolean {
    return !this.#isChecked && (this.#work?.pair.ledger.tally.count('SEND_OK') ?? 0) > 0;
  }

  async checkRemaining(isHealthy: boolean, tolerance?: LossTolerance): Promise<readonly Violation[]> {
    this.#isChecked = true;
    await this.#running.pair[Symbol.asyncDispose]();
    return await checkTopicMessages(this.#trial, stockTopic.topicName, this.#running.pair.ledger.attempts, isHealthy, {
      tolerance,
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#work?.pair[Symbol.asyncDispose]();
  }

  async #start(clientName: string): Promise<void> {
    const pair = await this.open({ ...load, client: await prepareStockClient(clientName) });
    await pair.start();
  }

  #prepare(clients: Clients): ClientPair {
    const { cluster, hasTraffic } = this.#trial;
    const { evidenceFolder } = this.#trial.options;
    const { topicName: topic } = stockTopic;
    // Use a subfolder if the lab's own clients already write the scenario's ledger.
    const folder = hasTraffic ? path.join(evidenceFolder, 'stock-client') : evidenceFolder;
    const pair = new ClientPair({ cluster, topic, folder, ...clients });
    this.#work = { ...clients, pair };
    return pair;
  }

  get #running() {
    if (this.#work === null) throw new ScenarioError('This step needs a stock client, but no earlier step starts one.');
    return this.#work;
  }
}
