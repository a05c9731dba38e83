import { groupBy, type Violation, violationsOf } from '../history/ledger.ts';
import type { Messages } from '../history/messages-reading.ts';

/** Checks that no POP message is redelivered while invisible or after a timely ack. */
export function popLeasesKept({ followUps = [] }: Messages): Violation[] {
  const early: object[] = [];
  const again: object[] = [];
  for (const [key, rows] of groupBy(followUps, (followUp) => followUp.key)) {
    // The latest value applies, because a change can also shorten the invisible time.
    let invisibleUntilMs = 0;
    let isDone = false;
    let isRepeated = false;
    for (const { what, atMs, untilMs = 0 } of rows) {
      isRepeated ||= what === 'repeated';
      if (what === 'repeated') continue;
      if (what === 'given' && isDone) again.push({ key, atMs });
      else if (what === 'given' && atMs < invisibleUntilMs) early.push({ key, atMs, invisibleUntilMs });
      // Each change of invisible time has its own handle, and the message is redelivered once per handle.
      if (what === 'given' && isRepeated) break;
      // An ack after the invisible time does not count: the message may already have been redelivered.
      if (what === 'acknowledged') isDone ||= atMs <= untilMs;
      else invisibleUntilMs = untilMs;
    }
  }
  return [
    ...violationsOf('pop-invisible', early, 'messages were redelivered while they were invisible'),
    ...violationsOf('pop-acknowledged', again, 'messages were redelivered after they had been acknowledged'),
  ];
}
