import { listText } from '../../../base/text/list.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { parseFeed } from './feed.ts';
import { isSendComplete, type ProgramTraffic } from '../../judge/program/traffic.ts';
import type { UserProgram } from './user-program.ts';

/** The topics of `--feed` to which no consumer has subscribed. */
export function unsubscribedFeedTopics({ feeds }: UserProgram, { subscriptions }: ProgramTraffic): string[] {
  return feeds
    .map((feed) => parseFeed(feed).topic)
    .filter((topic) => subscriptions.every((subscription) => subscription.topic !== topic));
}

/** Explains why a program has no steady traffic. The text completes a sentence that begins with "The program". */
export function describeStartProblem(program: UserProgram, traffic: ProgramTraffic, hasConnected: boolean): string {
  const { sends, subscriptions } = traffic;
  const topics = [...new Set(subscriptions.map(({ topic }) => toPrintableLine(topic)))];
  const consumes = topics.length === 0 ? '' : ` It consumes ${listText(topics)}.`;
  const unused = unsubscribedFeedTopics(program, traffic);
  const last = sends.findLast(({ isFed }) => !isFed);
  const addLoad = 'If it sends when it is called, name a command that calls it with --load.';
  if (!hasConnected)
    return `did not contact the lab's NameServers. It must take their addresses from NAMESRV_ADDR, or from Spring's rocketmq.name-server. A gRPC client needs --grpc.${program.load === undefined ? ` ${addLoad}` : ''}`;
  if (unused.length > 0) return `did not subscribe to ${listText(unused)}, which --feed names.${consumes}`;
  if (last !== undefined && !isSendComplete(last))
    return `got no acknowledgement for its send to ${toPrintableLine(last.topic)}: ${toPrintableLine(last.remark ?? last.outcome)}.`;
  if (last !== undefined) return `stopped sending before any failure. It must send until it is killed. ${addLoad}`;
  if (program.load !== undefined) return 'sent no message. Check that the command of --load reaches it.';
  return `sent no message. ${addLoad}${consumes} If it only consumes, add --feed '${topics[0] ?? 'TOPIC'}=BODY'.`;
}
