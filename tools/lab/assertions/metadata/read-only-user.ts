import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { newAccount } from '../../access/account.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { drainBroker } from '../../traffic/drain.ts';
import { topic, type Trial } from '../../trial/trial.ts';

/** A consumer group that the user must not be allowed to use, since that would take other consumers' messages. */
const groupOfOthers = 'GID_of_others';
export const readOnlyUserName = 'reader';

/**
 * A user who may read the topic but not send to it. It is created on every broker, because brokers do not replicate
 * users.
 */
export class ReadOnlyUser {
  readonly #trial: Trial;
  readonly #account = { ...newAccount(), accessKey: readOnlyUserName };

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async create(): Promise<void> {
    const { operator } = this.#trial;
    const { accessKey: username, secretKey: password } = this.#account;
    const entries = [
      { resource: `Topic:${topic}`, actions: ['Sub', 'Get'], decision: 'Allow' },
      { resource: `Group:${TOOLS_CONSUMER}`, actions: ['Sub'], decision: 'Allow' },
    ];
    for (const address of this.#trial.running.map(plannedAddress)) {
      await operator.createUser(address, { username, password });
      await operator.createAcl(address, { subject: `User:${username}`, policies: [{ entries }] });
    }
  }

  /** Asserts that this master enforces the user's permissions. */
  async assertKnownTo(server: PlannedServer): Promise<void> {
    const address = plannedAddress(server);
    await using reader = createOperator({
      ...labClientOptions(this.#trial.cluster, [], 'new'),
      account: this.#account,
    });
    const from = { topic, brokerName: this.#trial.group, address, consumer: 'reader' };
    const poll = async () => (await drainBroker(reader, from)).length;
    const read = await until(
      'the user can read',
      poll,
      (count) => count > 0,
      this.#trial.within('switch'),
      () => `${server.name} returned no message`,
    );
    await this.#assertCannotSend(reader, server);
    await assertCannotTakePart(reader, server);
    this.#trial.observe('user', read, `the user read ${read} messages from ${server.name}, and could not send`);
  }

  async #assertCannotSend(reader: Operator, server: PlannedServer): Promise<void> {
    const queue = { topic, brokerName: this.#trial.group, queueId: 0 };
    const { outcome } = await reader.send(plannedAddress(server), 'PID_reader', queue, {
      body: Buffer.from('not allowed'),
    });
    if (outcome.kind === 'refused' && outcome.code === ResponseCode.NO_PERMISSION) return;
    throw new ConditionFailure(
      `${server.name} should refuse the user's sends, but responded with ${outcome.kind} (${outcome.code}, ${outcome.remark}).`,
    );
  }
}

async function assertCannotTakePart(reader: Operator, server: PlannedServer): Promise<void> {
  const place = { consumerGroup: groupOfOthers, topic, queueId: 0, queueOffset: 0 };
  const code = await reader.pull(plannedAddress(server), { ...place, maxMsgNums: 1, suspendTimeoutMillis: 0 }).then(
    () => ResponseCode.SUCCESS,
    (thrown: unknown) => refusalCode(thrown) ?? Promise.reject(thrown),
  );
  if (code !== ResponseCode.NO_PERMISSION)
    throw new ConditionFailure(
      `${server.name} should refuse a user who reads with another user's consumer group, but responded with code ${code}.`,
    );
}
