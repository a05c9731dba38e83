import { errorText } from '../../base/errors.ts';
import { parseFields } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { type Broker, isSlave } from '../broker.ts';

const requestTimeoutMs = 3000;

/**
 * Merges the consumer offsets of the slaves into a returning master. This must finish before the master serves, because
 * the slaves then copy its offsets.
 */
export async function mergeOffsetsFromSlaves(broker: Broker): Promise<void> {
  const { acting, address, remotingClient, log } = broker;
  if (!acting.isPossible || isSlave(broker)) return;
  const members = [...((await acting.members())?.values() ?? [])].filter((member) => member !== address);
  for (const member of members) {
    try {
      const answer = await remotingClient.invoke(
        member,
        { code: RequestCode.GET_ALL_CONSUMER_OFFSET },
        requestTimeoutMs,
      );
      mergeOffsetTable(broker, parseFields(answer.body, 'offsets').offsetTable);
    } catch (thrown) {
      log.warn({ member, reason: errorText(thrown) }, 'consumer offsets of a slave could not be taken over');
    }
  }
}

/**
 * Merges a slave's offset table into this broker's. For each queue it keeps the larger offset, which is the newer one
 * because offsets cannot be reset on a slave.
 */
function mergeOffsetTable({ offsets }: Broker, table: unknown): void {
  for (const [key, queues] of Object.entries((table ?? {}) as Record<string, Record<string, unknown>>)) {
    const at = key.indexOf('@');
    const topic = key.slice(0, at);
    const group = key.slice(at + 1);
    for (const [id, offset] of Object.entries(queues)) {
      const queueId = Number(id);
      if (Number(offset) > offsets.query(group, topic, queueId)) offsets.commit(group, topic, queueId, Number(offset));
    }
  }
}
