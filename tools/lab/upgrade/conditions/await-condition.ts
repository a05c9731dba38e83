import type { Profile } from '../../settings/profile.ts';
import type { Condition } from './condition.ts';
import { topic } from '../load/load-topic.ts';
import { checkCondition } from './conditions.ts';
import { isRunning, type Site } from '../site.ts';
import { waitUntilConditionHolds } from './until-holds.ts';
import { readerConsumerGroup } from '../../traffic/traffic.ts';

export async function awaitCondition(
  condition: Condition,
  site: Site,
  groups: readonly string[],
  profile: Profile,
  deadlineMs: number = profile.deadlines.online,
): Promise<void> {
  const members = groups.flatMap((group) => site.replicas(group)).filter(isRunning);
  const load = {
    topics: [topic],
    consumers: [{ topic, consumerGroup: readerConsumerGroup }],
    delayedConsumers: [],
    attempts: [],
    figures: noFigures,
    on: nothing,
    off: nothing,
    giveUp: () => undefined,
  };
  const context = { site, load, members, groups, memory: new Map() };
  await waitUntilConditionHolds(condition, () => checkCondition(condition, context), { deadlineMs });
}

const noFigures = { sent: 0, acknowledged: 0, refused: 0, unknown: 0, delivered: 0 };
const nothing = async () => undefined;
