// Describes how each message was lost, from the timeline and the messages that survive around it.
import { type LossTrait, lossTraitNames } from '../../base/failure.ts';
import { LossAllowances, replicationLagMs } from './allowance.ts';
import { windowCoversSend } from './dropped-copies.ts';
import { faultPeriods } from './history/fault-periods.ts';
import { type SendReceipt, physicalOffsetOf, storingBrokerName } from './history/ledger.ts';
import { wasInSync, masterTerms, controllerRecordsOfGroup, masterTermIndexAt } from './history/master-terms.ts';
import type { GroupEvidence } from './history/reading.ts';
import type { MessageStatus } from './message-status.ts';

/** How long after a fault a master may still be without its slaves and controllers. */
const aftermathMs = 5_000;

/**
 * Returns the traits of each lost message, by key, such as whether it was at the end of its master's log.
 * @param lost the lost messages, each of which must have its `send` set
 */
export function lossTraits(
  lost: readonly MessageStatus[],
  survivors: readonly SendReceipt[],
  group: GroupEvidence,
  keptUntilMs: (status: MessageStatus) => number,
): Map<string, LossTrait[]> {
  const ofGroups = Map.groupBy(lost, ({ send }) => send!.brokerName);
  return new Map(
    [...ofGroups].flatMap(([name, ofGroup]) => {
      const traitsOf = traitsAmong(
        survivors.filter(({ brokerName }) => brokerName === name),
        { ...group, name },
      );
      return ofGroup.map((message) => [
        message.key,
        traitsOf(message.send!, keptUntilMs(message)).concat(message.traits ?? []),
      ]);
    }),
  );
}

function traitsAmong(
  survivors: readonly SendReceipt[],
  group: GroupEvidence,
): (send: SendReceipt, keptUntilMs: number) => LossTrait[] {
  const { history, name, brokers } = group;
  const terms = masterTerms(history, name);
  const records = controllerRecordsOfGroup(history, name);
  const faults = faultPeriods(history);
  const bySettings = new LossAllowances({ ...group, tolerance: { of: 'settings' } }, 1, survivors);
  const termOf = (send: SendReceipt) => {
    const broker = storingBrokerName(send, brokers) ?? terms.findLast(({ seenMs }) => seenMs <= send.sentMs)?.broker;
    const index = masterTermIndexAt(terms, broker, send.answeredMs);
    return {
      broker,
      log: `${broker} ${index}`,
      queue: `${broker} ${index} ${send.topic} ${send.queueId}`,
      next: terms[index + 1],
    };
  };
  /** The first and the last surviving offset in the commit log, for each term and for each of its queues. */
  const spans = new Map<string, [number, number]>();
  const spanOf = (place: string): [number, number] => spans.get(place) ?? [Infinity, -Infinity];
  for (const send of survivors) {
    const { log, queue, next } = termOf(send);
    const offset = physicalOffsetOf(send);
    // Skip a survivor that was acknowledged after the next master was seen. It belongs to a later term, which the lab
    // had not seen yet.
    if (offset === Infinity || send.answeredMs > (next?.seenMs ?? Infinity)) continue;
    for (const place of [log, queue])
      spans.set(place, [Math.min(spanOf(place)[0], offset), Math.max(spanOf(place)[1], offset)]);
  }
  const lastEventMs = history.findLast(({ kind }) => kind !== 'record' && kind !== 'route')?.atMs ?? Infinity;
  const isDisturbed = (atMs: number) =>
    faults.some(({ fromMs, untilMs }) => fromMs <= atMs && atMs < untilMs + aftermathMs) ||
    history.some(
      (event) =>
        event.kind === 'process' &&
        event.what.startsWith('SIG') &&
        event.atMs <= atMs &&
        atMs < event.atMs + aftermathMs,
    );
  const isUnflushedBySettings = (broker: string | undefined, send: SendReceipt) =>
    bySettings.periods.some(
      (period) => period.event === 'power-loss' && period.broker === broker && windowCoversSend(period, send),
    );
  // A slave may have reported its last messages before it flushed them, whatever its settings are.
  const isLastBeforePowerLoss = (broker: string, send: SendReceipt) =>
    faults.some(
      ({ servers, fault, fromMs, exitMs }) =>
        fault === 'power-loss' &&
        servers[0] === broker &&
        windowCoversSend({ afterMs: fromMs - replicationLagMs, untilMs: exitMs! }, send),
    );
  return (send, keptUntilMs) => {
    const { broker, log, queue, next } = termOf(send);
    const offset = physicalOffsetOf(send);
    const { answeredMs } = send;
    const has: Partial<Record<LossTrait, boolean>> = {
      tail: offset > spanOf(log)[1],
      edge: offset < spanOf(queue)[0] || offset > spanOf(queue)[1],
      'successor-in-sync':
        next !== undefined &&
        (answeredMs >= next.seenMs || isDisturbed(answeredMs)) &&
        wasInSync(records, next.broker, Math.min(answeredMs, next.seenMs - 1), next.seenMs - 1),
      'copy-discarded': bySettings.wasDiscarded(send, keptUntilMs),
      'erased-on-successor':
        next !== undefined &&
        (isUnflushedBySettings(next.broker, send) || isLastBeforePowerLoss(next.broker, send)) &&
        !isUnflushedBySettings(broker, send),
      'outlived-faults': keptUntilMs !== Infinity && keptUntilMs > lastEventMs,
      'former-master': next !== undefined,
    };
    return lossTraitNames.filter((trait) => has[trait]);
  };
}
