import { type Violation, violationsFromRows } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';

/** Checks that no POP message is redelivered while invisible or after a timely ack. */
export function checkPopRedeliveries({ followUps = [] }: MessageRows): Violation[] {
  const early: object[] = [];
  const again: object[] = [];
  for (const [key, rows] of Map.groupBy(followUps, (followUp) => followUp.key)) {
    // The end of the message's invisible time. The latest value applies, because a change can also shorten that time.
    let invisibleUntilMs = 0;
    let isDone = false;
    let isRepeated = false;
    for (const { what, atMs, untilMs = 0 } of rows) {
      isRepeated ||= what === 'repeated';
      if (what === 'repeated') continue;
      if (what === 'given' && isDone) again.push({ key, atMs });
      else if (what === 'given' && atMs < invisibleUntilMs) early.push({ key, atMs, invisibleUntilMs });
      // Stop checking a message whose change of invisible time was sent twice. Each change has its own receipt handle,
      // and the message is redelivered once per handle.
      if (what === 'given' && isRepeated) break;
      // An ack after the invisible time does not count: the message may already have been redelivered.
      if (what === 'acknowledged') isDone ||= atMs <= untilMs;
      else invisibleUntilMs = untilMs;
    }
  }
  return [
    ...violationsFromRows('pop-invisible', early, 'messages were redelivered while they were invisible'),
    ...violationsFromRows('pop-acknowledged', again, 'messages were redelivered after they had been acknowledged'),
  ];
}
