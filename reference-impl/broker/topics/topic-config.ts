import type { Release } from '../../base/release.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import type { QueueType } from '../../store/types.ts';

export const Perm = { INHERIT: 1, WRITE: 2, READ: 4 } as const;

export const ReadWrite = Perm.READ | Perm.WRITE;

export function newTopicConfig(
  topicName: string,
  queues: number,
  perm: number = ReadWrite,
  topicSysFlag = 0,
): TopicConfig {
  return {
    topicName,
    readQueueNums: queues,
    writeQueueNums: queues,
    perm,
    topicFilterType: 'SINGLE_TAG',
    topicSysFlag,
    order: false,
    attributes: new Map(),
  };
}

export function queueTypeOf(topic: TopicConfig | undefined): QueueType | null {
  if (topic === undefined) return null;
  return topic.attributes.get('queue.type') === 'BatchCQ' ? 'BatchCQ' : 'SimpleCQ';
}

/** Whether a topic is compacted, in which case its messages must have a key. */
export function isCompacted({ attributes }: TopicConfig): boolean {
  return attributes.size > 0 && attributes.get('cleanup.policy') === 'COMPACTION';
}

/** Mimics `TopicConfig.toString`, which some remarks include. */
export function topicConfigText(topic: TopicConfig, release: Release): string {
  const attributes = Array.from(topic.attributes, ([key, text]) => `${key}=${text}`);
  const tail = release === 'old' ? '' : `, attributes={${attributes.join(', ')}}`;
  return (
    `TopicConfig [topicName=${topic.topicName}, readQueueNums=${topic.readQueueNums}, ` +
    `writeQueueNums=${topic.writeQueueNums}, perm=${permText(topic.perm)}, topicFilterType=${topic.topicFilterType}, ` +
    `topicSysFlag=${topic.topicSysFlag}, order=${topic.order}${tail}]`
  );
}

function permText(perm: number): string {
  return `${perm & Perm.READ ? 'R' : '-'}${perm & Perm.WRITE ? 'W' : '-'}${perm & Perm.INHERIT ? 'X' : '-'}`;
}
