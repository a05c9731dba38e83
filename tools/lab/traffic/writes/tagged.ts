import type { SentMessage } from './send-kind.ts';

/** A tagged message has at least this many bytes of properties, so that a slow link takes a while to copy them. */
export const taggedPropertyBytes = 16_000;
const notes = Object.fromEntries(
  Array.from({ length: taggedPropertyBytes / 1000 }, (_, i) => [`note${i}`, 'x'.repeat(1000)]),
);

/** A message that is read with a subscription to its tag. */
export const tagged: SentMessage = { judgedAs: 'ordinary', direct: { properties: notes } };
