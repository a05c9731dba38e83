import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { getBrokerConsumeStats } from '../../remoting/commands/offsets/get-broker-consume-stats.ts';
import { getConsumeStats } from '../../remoting/commands/offsets/get-consume-stats.ts';
import { getTopicStatsInfo } from '../../remoting/commands/admin/get-topic-stats-info.ts';
import { queryTopicConsumeByWho } from '../../remoting/commands/offsets/query-topic-consume-by-who.ts';
import { queryTopicsByConsumer } from '../../remoting/commands/offsets/query-topics-by-consumer.ts';
import { viewBrokerStatsData } from '../../remoting/commands/admin/view-broker-stats-data.ts';
import { JavaDouble } from '../../base/fastjson-writer.ts';
import { decodeHeader, textOrNullLiteral, required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import type { StatsWindow } from '../stats/stats-item.ts';
import { jsonResponse, topicNotExistResponse } from '../answers.ts';
import { computeConsumeStats, brokerMessageQueue } from './consume-stats.ts';
import { queryConsumeTimeSpan } from './consume-time-span.ts';

export function statisticsHandlers(broker: Broker): RequestHandlersByCode {
  const shared: RequestHandlersByCode = {
    [RequestCode.GET_TOPIC_STATS_INFO]: ({ extFields }) => topicStats(broker, extFields),
    [RequestCode.GET_CONSUME_STATS]: ({ extFields }) => groupStats(broker, extFields),
    [RequestCode.GET_BROKER_CONSUME_STATS]: ({ extFields }) => brokerStats(broker, extFields),
    [RequestCode.QUERY_TOPIC_CONSUME_BY_WHO]: ({ extFields }) => consumersOf(broker, extFields),
    [RequestCode.QUERY_CONSUME_TIME_SPAN]: ({ extFields }) => queryConsumeTimeSpan(broker, extFields),
    [RequestCode.VIEW_BROKER_STATS_DATA]: ({ extFields }) => statsData(broker, extFields),
  };
  if (broker.release === 'old') return shared;
  return { ...shared, [RequestCode.QUERY_TOPICS_BY_CONSUMER]: ({ extFields }) => topicsOf(broker, extFields) };
}

function topicStats(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const { store, topics, stats, release } = broker;
  const name = required(decodeHeader(getTopicStatsInfo.request, extFields).topic, 'topic');
  const topic = topics.get(name);
  if (topic === undefined) return topicNotExistResponse(name);
  const offsetTable = new Map<object, object>();
  const count = release === 'old' ? topic.writeQueueNums : Math.max(topic.readQueueNums, topic.writeQueueNums);
  for (let queueId = 0; queueId < count; queueId++) {
    const maxOffset = Math.max(0, store.maxOffsetInQueue(name, queueId));
    const minOffset = Math.max(0, store.minOffsetInQueue(name, queueId));
    const lastUpdateTimestamp = maxOffset > 0 ? Math.max(0, store.storeTimestampAt(name, queueId, maxOffset - 1)) : 0;
    offsetTable.set(brokerMessageQueue(broker, name, queueId), { lastUpdateTimestamp, maxOffset, minOffset });
  }
  if (release === 'old') return jsonResponse({ offsetTable });
  const topicPutTps = new JavaDouble(stats.item('TOPIC_PUT_NUMS', name)?.snapshot('statsMinute').tps ?? 0);
  return jsonResponse({ offsetTable, topicPutTps });
}

function groupStats(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const { offsets, release, topics } = broker;
  const header = decodeHeader(getConsumeStats.request, extFields);
  const group = required(header.consumerGroup, 'consumerGroup');
  const listed = release === 'new' && header.topicList ? header.topicList.split(';') : [];
  const asked = header.topic ? [header.topic] : offsets.topicsOf(group);
  // Omit the topics that an online group does not subscribe to, unless `topicList` names them.
  const reported = listed.length > 0 ? listed : asked.filter((topic) => !broker.clients.isUnsubscribed(group, topic));
  const known = reported.filter((topic) => topics.get(topic) !== undefined);
  return jsonResponse(computeConsumeStats(broker, group, known));
}

function brokerStats(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const header = decodeHeader(getBrokerConsumeStats.request, extFields);
  const { groups, offsets, topics, release, address } = broker;
  let totalDiff = 0;
  let totalInflightDiff = 0;
  const consumeStatsList = Array.from(groups.all(), ({ groupName }) => {
    const known = offsets.topicsOf(groupName).flatMap((topic) => topics.get(topic) ?? []);
    const wanted = known.filter(
      ({ order, topicName }) =>
        (header.isOrder !== true || order) && !broker.clients.isUnsubscribed(groupName, topicName),
    );
    const list = wanted.map((topic) => computeConsumeStats(broker, groupName, [topic.topicName], true));
    for (const { offsetTable } of list) {
      for (const { brokerOffset, consumerOffset, pullOffset = consumerOffset } of offsetTable.values()) {
        totalDiff += brokerOffset - consumerOffset;
        totalInflightDiff += pullOffset - consumerOffset;
      }
    }
    return { [groupName]: list };
  });
  const shared = { brokerAddr: address, consumeStatsList, totalDiff };
  return jsonResponse(release === 'old' ? shared : { ...shared, totalInflightDiff });
}

function topicsOf({ config, offsets }: Broker, extFields: ExtFields | null): ResponseInit {
  const group = required(decodeHeader(queryTopicsByConsumer.request, extFields).group, 'group');
  return jsonResponse({ brokerAddr: `${config.brokerIP1}:${config.listenPort}`, topicList: offsets.topicsOf(group) });
}

/**
 * Lists the groups that subscribe to a topic or have offsets in it. Apache RocketMQ 5.3.3 has a bug that makes it list
 * the topic's name in place of the online groups; this broker does not copy the bug.
 */
function consumersOf(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const topic = required(decodeHeader(queryTopicConsumeByWho.request, extFields).topic, 'topic');
  const subscribers = [...broker.clients.consumers.all()].filter((group) => group.subscriptions.has(topic));
  const online = subscribers.map((group) => group.groupName);
  return jsonResponse({ groupList: [...new Set([...online, ...broker.offsets.groupsOf(topic)])] });
}

function statsData(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const header = decodeHeader(viewBrokerStatsData.request, extFields);
  const name = textOrNullLiteral(header.statsName);
  const key = textOrNullLiteral(header.statsKey);
  const item = broker.stats.item(name, key);
  if (item === undefined) {
    return { code: ResponseCode.SYSTEM_ERROR, remark: `The stats <${name}> <${key}> not exist` };
  }
  const window = (which: StatsWindow) => {
    const { avgpt, sum, tps } = item.snapshot(which);
    return { avgpt: new JavaDouble(avgpt), sum, tps: new JavaDouble(tps) };
  };
  return jsonResponse({
    statsDay: window('statsDay'),
    statsHour: window('statsHour'),
    statsMinute: window('statsMinute'),
  });
}
