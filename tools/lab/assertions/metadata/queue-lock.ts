import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { topic, type Trial } from '../../trial/trial.ts';
import { assertPreconditionReached } from '../situations.ts';

const consumerGroup = 'GID_orderly';
/** A broker releases a lock this long after its last renewal. */
const lockLifeMs = 60_000;

/** The lock of an orderly consumer on a queue, which no second consumer may get while it lasts. */
export class QueueLockCheck {
  readonly #trial: Trial;
  #lockedMs = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async lock(): Promise<void> {
    const tryLock = () => {
      this.#lockedMs = Date.now();
      return this.#isGranted('owner');
    };
    await until('the master grants the lock', tryLock, Boolean, this.#trial.within('switch'), () => 'it refused');
  }

  async assertSameOwner(): Promise<void> {
    const isStolen = await this.#isGranted('rival');
    assertPreconditionReached(Date.now() - this.#lockedMs < lockLifeMs, 'the lock had expired');
    if (isStolen)
      throw new ConditionFailure('The master gave a second consumer a queue whose lock had not expired.', {
        id: 'queue-lock-kept',
        fields: { grantedTo: 'rival' },
      });
    await this.lock();
  }

  async #isGranted(clientId: string): Promise<boolean> {
    const { operator, group: brokerName } = this.#trial;
    const { address } = await this.#trial.listedMaster();
    const queues = [{ topic, brokerName, queueId: 0 }];
    return (await operator.lockQueues(address, { consumerGroup, clientId, queues })).length > 0;
  }
}
