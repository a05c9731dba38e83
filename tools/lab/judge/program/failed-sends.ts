// Matches a program's failed sends with its own retries, which are new messages to a client library.
import { hasFailed, type Message } from './storage.ts';

/** The lists hold keys, and have the meaning of the counts in `MessageCounts`. */
export function failedSends(messages: readonly Message[], endMs: number) {
  const ofProgram = messages.filter(({ isFed }) => !isFed);
  const failed = ofProgram.filter((sent) => hasFailed(sent) && sent.sentMs < endMs);
  const marked = ofProgram
    .filter((sent) => !hasFailed(sent))
    .flatMap((sent) => marksOf(sent).map((mark) => ({ mark, sent })));
  const succeeded = Map.groupBy(marked, ({ mark }) => mark);
  // A mark that several acknowledged messages share, such as a customer's key or a constant body, identifies none of
  // them.
  const shared = new Set(
    [...succeeded]
      .filter(([, all]) => all.filter(({ sent }) => sent.outcome === 'SEND_OK').length > 1)
      .map(([mark]) => mark),
  );
  const abandoned = new Map<string, string>();
  const untraceable: string[] = [];
  for (const message of failed.filter(({ isOneway }) => !isOneway)) {
    const marks = marksOf(message).filter((mark) => !shared.has(mark));
    const isRetried = marks.some((mark) => succeeded.get(mark)?.some(({ sent }) => sent.sentMs >= message.sentMs));
    if (marks.length === 0) untraceable.push(message.key);
    else if (!isRetried) abandoned.set(marks[0]!, message.key);
  }
  return { unacknowledged: failed.map(({ key }) => key), abandoned: [...abandoned.values()], untraceable };
}

/** A retry has the keys or the body of the failed message. The other can be new, as a timestamp in the body is. */
function marksOf({ topic, tags, keysCrc, bodyCrc }: Message): string[] {
  return Object.entries({ keysCrc, bodyCrc }).flatMap(([part, crc]) =>
    crc === undefined ? [] : `${topic} ${tags} ${part} ${crc}`,
  );
}
