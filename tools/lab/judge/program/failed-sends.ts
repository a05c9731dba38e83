// Matches a program's failed sends with the retries that the program itself made. A client library treats such a retry
// as a new message.
import { hasFailed, type ProgramMessage } from './storage.ts';

/** Returns the keys of the unacknowledged, abandoned and untraceable messages. `MessageCounts` defines these terms. */
export function classifyFailedSends(messages: readonly ProgramMessage[], endMs: number) {
  const ofProgram = messages.filter(({ isFed }) => !isFed);
  const failed = ofProgram.filter((sent) => hasFailed(sent) && sent.sentMs < endMs);
  const marked = ofProgram
    .filter((sent) => !hasFailed(sent))
    .flatMap((sent) => retryFingerprints(sent).map((mark) => ({ mark, sent })));
  const succeeded = Map.groupBy(marked, ({ mark }) => mark);
  // Ignore any fingerprint that several acknowledged messages share, such as a customer's key or a constant body,
  // because it identifies none of them.
  const shared = new Set(
    [...succeeded]
      .filter(([, all]) => all.filter(({ sent }) => sent.outcome === 'SEND_OK').length > 1)
      .map(([mark]) => mark),
  );
  const abandoned = new Map<string, string>();
  const untraceable: string[] = [];
  for (const message of failed.filter(({ isOneway }) => !isOneway)) {
    const marks = retryFingerprints(message).filter((mark) => !shared.has(mark));
    const isRetried = marks.some((mark) => succeeded.get(mark)?.some(({ sent }) => sent.sentMs >= message.sentMs));
    if (marks.length === 0) untraceable.push(message.key);
    else if (!isRetried) abandoned.set(marks[0]!, message.key);
  }
  return { unacknowledged: failed.map(({ key }) => key), abandoned: [...abandoned.values()], untraceable };
}

/**
 * Returns the fingerprints by which a message's retry is recognized: one of its keys and one of its body. A retry need
 * match only one of them, because the other can change, for example if the body contains a timestamp.
 */
function retryFingerprints({ topic, tags, keysCrc, bodyCrc }: ProgramMessage): string[] {
  return Object.entries({ keysCrc, bodyCrc }).flatMap(([part, crc]) =>
    crc === undefined ? [] : `${topic} ${tags} ${part} ${crc}`,
  );
}
