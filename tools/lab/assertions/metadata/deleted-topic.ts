import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { serverOf } from '../../trial/who.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

/** The audit deletes a topic too, whose name must differ. */
export const deletedTopic = 'SwitchlabRetired';

/**
 * A topic that an operator deletes, as `mqadmin deleteTopic` does. It is not the traffic's, whose messages must all be
 * found.
 */
export class DeletedTopic {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Creates the topic with a message, waits until every replica without a fault has it, and deletes it. */
  async createAndDelete(): Promise<void> {
    const { cluster, faults, group, mode, operator, running } = this.#trial;
    const master = cluster.addressOf(await serverOf(this.#trial, 'the master'));
    const replicas = running.filter((server) => !faults.open.includes(server));
    // With fixed roles, a slave would copy the topic only after a minute.
    const holders = mode === 'fixed' ? replicas.map((replica) => cluster.addressOf(replica)) : [];
    for (const address of new Set([master, ...holders]))
      await operator.createTopic(address, { topicName: deletedTopic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
    const queue = { topic: deletedTopic, brokerName: group, queueId: 0 };
    const { outcome } = await operator.send(master, 'PID_deleted_topic', queue, { body: Buffer.from(deletedTopic) });
    if (outcome.kind === 'refused')
      throw new ConditionFailure(`The master refused a message for ${deletedTopic}: ${outcome.remark}`, {
        isLate: true,
      });
    for (const replica of replicas)
      await until(
        `${replica.name} has the topic ${deletedTopic}`,
        () => this.#isOn(replica),
        Boolean,
        tableCopyDeadline(this.#trial),
        () => 'it lacked it',
      );
    await operator.deleteTopic(master, deletedTopic);
    for (const namesrv of cluster.running('namesrv'))
      await operator.deleteTopicInNamesrv(cluster.addressOf(namesrv), deletedTopic, null);
  }

  async awaitGoneFrom(server: PlannedServer): Promise<void> {
    await until(
      `${server.name} lacks the deleted topic`,
      () => this.#isOn(server),
      (isThere) => !isThere,
      { ...tableCopyDeadline(this.#trial), id: 'topic-deleted' },
      () => `it still had ${deletedTopic}`,
    );
    this.#trial.observe(
      'deleted',
      true,
      `${server.name} no longer lists ${deletedTopic}; its queue files were not checked`,
    );
  }

  async #isOn(server: PlannedServer): Promise<boolean> {
    const { cluster, operator } = this.#trial;
    return deletedTopic in (await operator.topicConfigs(cluster.addressOf(server)));
  }
}
