import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { ConditionFailure, ScenarioError } from '../../../base/errors.ts';
import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import { singleQueueTopic } from '../../assertions/replication/copied-queue.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { ensureTopicOnBroker } from '../../traffic/provide-topic.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { levelDelayMs } from './level-delay.ts';
import { keyAndAlteration, retryKeyOf } from '../../traffic/deliveries.ts';
import { arrivalEvidence } from '../../judge/history/messages-reading.ts';
import { sendMessageBack } from '../../traffic/writes/send-back.ts';

const consumerGroup = 'GID_switchlab_sent_back';
const retryTopic = `%RETRY%${consumerGroup}`;
/** The delay level of a first retry by Apache's consumers. */
const firstRetryLevel = 3;

/**
 * Acts as a consumer that fails to process the direct messages one by one, and sends each back to its broker for a
 * retry.
 */
export class SentBackMessages implements MessageSource {
  hasUnchecked = false;
  readonly #trial: Trial;
  readonly #accepted: { readonly key: string }[] = [];
  #consumed = 0;
  #subscribedAt: PlannedServer | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Sends the next direct message back to the broker. A refusal or a timeout is not an error, because a real consumer
   * would then keep the message itself.
   */
  async sendBackNext(server: PlannedServer): Promise<void> {
    // While replication stalls, a master may not confirm an operator's request.
    if (server !== this.#subscribedAt) await this.#subscribe(server);
    const message = (await this.#read(server, singleQueueTopic))[this.#consumed++];
    if (message === undefined) throw new ScenarioError(`${server.name} has no further direct message to send back.`);
    const failed = { consumerGroup, physicalOffset: message.physicalOffset, delayLevel: firstRetryLevel };
    const key = retryKeyOf(message);
    const { outcome } = await sendMessageBack(this.#trial.operator, plannedAddress(server), { ...failed, key });
    if (outcome !== 'SEND_OK') return;
    this.#accepted.push({ key });
    noteAcknowledged(this.#trial.options.evidenceFolder, key);
    this.hasUnchecked = true;
  }

  async assertRedeliveredBy(server: PlannedServer): Promise<void> {
    if (this.#accepted.length === 0)
      throw new ConditionFailure('No broker accepted a message that was sent back.', { isLate: true });
    assertNoViolations(await this.#lossesAt(server), this.#trial.options.evidenceFolder);
  }

  async checkRemaining(isHealthy: boolean): Promise<readonly Violation[]> {
    return isHealthy ? await this.#lossesAt(await this.#trial.master()) : [];
  }

  async #lossesAt(server: PlannedServer): Promise<readonly Violation[]> {
    this.hasUnchecked = false;
    await this.#subscribe(server);
    const read = async () => {
      const served = (await this.#read(server, retryTopic)).map((message) =>
        Object.assign(keyAndAlteration(message), { key: retryKeyOf(message) }),
      );
      return arrivalEvidence(this.#accepted, served, 'retry');
    };
    const deadline = this.#trial.within('switch');
    const deadlineMs = deadline.deadlineMs + levelDelayMs(this.#trial, server, firstRetryLevel);
    const condition = `${server.name} redelivers the messages that were sent back`;
    return await this.#trial.history.awaitMessages(condition, read, { ...deadline, deadlineMs });
  }

  /**
   * Creates the retry topic and the subscription group, as a consumer's heartbeat would. A new master may not have
   * copied them yet.
   */
  async #subscribe(server: PlannedServer): Promise<void> {
    const { operator } = this.#trial;
    const config = { topicName: retryTopic, readQueueNums: 1, writeQueueNums: 1, perm: 6 };
    await ensureTopicOnBroker(operator, plannedAddress(server), config, this.#trial.within('switch'));
    await operator.createSubscriptionGroup(plannedAddress(server), {
      ...subscriptionGroupDefaults,
      groupName: consumerGroup,
    });
    this.#subscribedAt = server;
  }

  async #read(server: PlannedServer, topic: string): Promise<StoredMessage[]> {
    const { operator } = this.#trial;
    const toOffset = await operator.maxOffset(plannedAddress(server), topic, 0);
    const range = { topic, queueId: 0, fromOffset: 0, toOffset };
    const messages: StoredMessage[] = [];
    for await (const batch of operator.readQueue(plannedAddress(server), range)) messages.push(...batch);
    return messages;
  }
}
