import { decodeProperties } from '../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { scheduleTopic } from '../../../../reference-impl/store/queues/delay-levels.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { drainBrokerAs } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { createProgramTopic } from './program-topics.ts';
import { type UnidentifiedCopy, toUnidentifiedCopy } from './tap/message-keys.ts';
import type { ProgramTap } from './tap/program-tap.ts';
import { deadLetterPrefix, retryPrefix } from '../../judge/program/traffic.ts';
import type { ProgramObservations } from '../../judge/program/evidence.ts';
import { holdingTopicsOf } from '../../judge/program/storage.ts';

const permRead = 4;

/** Reads every topic of the master in which a message of the program can be. */
export async function readMasterCopies(
  trial: Trial,
  { producers, consumers }: ProgramTap,
): Promise<Pick<ProgramObservations, 'log' | 'unread'>> {
  const { operator, group: brokerName } = trial;
  const { address } = await trial.listedMaster();
  const sends = producers.sends.filter(({ outcome }) => outcome !== 'refused');
  const retrying = consumers.deliveries.filter(({ sentBackMs }) => sentBackMs !== undefined);
  const holding = new Set([...sends.flatMap(holdingTopicsOf), ...retrying.map(() => scheduleTopic)]);
  const others = [
    ...sends.map(({ topic }) => topic),
    ...retrying.flatMap(({ group }) => [retryPrefix + group, deadLetterPrefix + group]),
  ];
  const configs = await operator.topicConfigs(address);
  const read = async (topic: string) => {
    // Create the topic if it is missing or unreadable. A new master can lack a recent topic whose messages it has, and
    // release 4 creates dead-letter topics as write-only.
    if (!holding.has(topic) && ((configs[topic]?.perm ?? 0) & permRead) === 0)
      await createProgramTopic(trial, address, topic);
    return await drainBrokerAs(holding.has(topic) ? heldCopyOf : toUnidentifiedCopy, operator, {
      topic,
      brokerName,
      address,
      consumer: 'verdict',
    });
  };
  const copies: UnidentifiedCopy[][] = [];
  const unread: string[] = [];
  for (const topic of new Set([...holding, ...others])) {
    const topicCopies = await read(topic).catch(ignoreUnlessLabBug);
    if (topicCopies === null) unread.push(topic);
    else copies.push(topicCopies);
  }
  return { log: producers.keys.identified(copies.flat()), unread };
}

function heldCopyOf(message: StoredMessage): UnidentifiedCopy {
  return { ...toUnidentifiedCopy(message), heldFor: decodeProperties(message.properties).get('REAL_TOPIC') };
}
