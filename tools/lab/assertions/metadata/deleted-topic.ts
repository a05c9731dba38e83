import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { resolveOneServer } from '../../trial/who.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

/** The name of the topic to delete. It must differ from that of the topic which the final audit deletes. */
export const deletedTopicName = 'SwitchlabRetired';

/**
 * Creates a topic and deletes it, as `mqadmin deleteTopic` does. The traffic's topic is not used, because all of its
 * messages must be found later.
 */
export class TopicDeletionCheck {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Creates the topic with a message, waits until every replica without a fault has it, and deletes it. */
  async createAndDelete(): Promise<void> {
    const { cluster, faults, group, mode, operator, running } = this.#trial;
    const master = cluster.addressOf(await resolveOneServer(this.#trial, 'the master'));
    const replicas = running.filter((server) => !faults.open.includes(server));
    // With fixed roles, create the topic on the slaves too, because they would copy it only after a minute.
    const holders = mode === 'fixed' ? replicas.map((replica) => cluster.addressOf(replica)) : [];
    for (const address of new Set([master, ...holders]))
      await operator.createTopic(address, {
        topicName: deletedTopicName,
        readQueueNums: 1,
        writeQueueNums: 1,
        perm: 6,
      });
    const queue = { topic: deletedTopicName, brokerName: group, queueId: 0 };
    const { outcome } = await operator.send(master, 'PID_deleted_topic', queue, {
      body: Buffer.from(deletedTopicName),
    });
    if (outcome.kind === 'refused')
      throw new ConditionFailure(`The master refused a message for ${deletedTopicName}: ${outcome.remark}`, {
        isLate: true,
      });
    for (const replica of replicas)
      await until(
        `${replica.name} has the topic ${deletedTopicName}`,
        () => this.#isOn(replica),
        Boolean,
        tableCopyDeadline(this.#trial),
        () => 'it lacked it',
      );
    await operator.deleteTopic(master, deletedTopicName);
    for (const namesrv of cluster.running('namesrv'))
      await operator.deleteTopicInNamesrv(cluster.addressOf(namesrv), deletedTopicName, null);
  }

  async awaitGoneFrom(server: PlannedServer): Promise<void> {
    await until(
      `${server.name} lacks the deleted topic`,
      () => this.#isOn(server),
      (isThere) => !isThere,
      { ...tableCopyDeadline(this.#trial), id: 'topic-deleted' },
      () => `it still had ${deletedTopicName}`,
    );
    this.#trial.observe(
      'deleted',
      true,
      `${server.name} no longer lists ${deletedTopicName}; its queue files were not checked`,
    );
  }

  async #isOn(server: PlannedServer): Promise<boolean> {
    const { cluster, operator } = this.#trial;
    return deletedTopicName in (await operator.topicConfigs(cluster.addressOf(server)));
  }
}
