// The messages that the lab sends to a program that only consumes.
import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import type { BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { createProducer } from '../../../../reference-impl/client/producer.ts';
import { SetupError } from '../../../base/errors.ts';
import { readErrorText } from '../../../base/input/input-file.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { bytesText } from '../../../base/text/units.ts';
import { feedProducerGroup } from './tap/producer-tap.ts';
import type { Subscriptions } from './tap/subscriptions.ts';

export interface Feed {
  readonly topic: string;
  readonly tag: string | undefined;
  readonly body: (n: number) => Buffer;
}

const intervalMs = 50;
const bodyBytesMax = 128 * 1024;

/**
 * Parses a `--feed` value: `topic[:tag]=body` or `topic[:tag]=@file`. In a text body, `{n}` is replaced by the number
 * of the message. Throws `SetupError`.
 */
export function parseFeed(text: string): Feed {
  const [, topic, tag, given] = /^([\w%|-]{1,127})(?::([^=]+))?=(.+)$/s.exec(text) ?? [];
  if (topic === undefined || given === undefined)
    throw new SetupError(`--feed needs a topic and a body, such as 'orders={"id":{n}}' or orders:created=@order.json.`);
  const body = given.startsWith('@') ? readBody(given.slice(1)) : Buffer.from(given);
  return {
    topic,
    tag,
    // A binary body is sent unchanged, even if it happens to contain the placeholder.
    body: (n) => (isUtf8(body) ? Buffer.from(body.toString().replaceAll('{n}', String(n))) : body),
  };
}

/**
 * Starts sending each feed's messages once the program subscribes to its topic. `ProgramTap` records the outcomes of
 * these sends.
 */
export function startFeeds(
  feeds: readonly Feed[],
  subscriptions: Subscriptions,
  client: BaseClientOptions,
): AsyncDisposable {
  const producer = createProducer({
    ...client,
    producerGroup: feedProducerGroup,
    sendMsgTimeout: 3_000,
    pollNameServerInterval: 250,
  });
  let count = 0;
  let round = 0;
  const send = async ({ topic, tag, body }: Feed, turn: number) => {
    const subscribed = subscriptions.tagsOf(topic);
    const queues = subscribed.length === 0 ? [] : await producer.publishQueues(topic);
    if (queues.length === 0) return;
    const n = ++count;
    const tags = tag ?? subscribed[turn % subscribed.length];
    await producer.send(queues[turn % queues.length]!, { body: body(n), keys: `feed-${n}`, tags });
  };
  const timer = setInterval(() => {
    round++;
    for (const feed of feeds) void send(feed, round);
  }, intervalMs);
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(timer);
      await producer.close();
    },
  };
}

function readBody(name: string): Buffer {
  const file = resolveUserPath(name);
  try {
    const stats = statSync(file);
    if (!stats.isFile() || stats.size === 0 || stats.size > bodyBytesMax)
      throw new Error(`it must be a file of 1 byte to ${bytesText(bodyBytesMax)}`);
    return readFileSync(file);
  } catch (thrown) {
    throw new SetupError(`--feed cannot use ${toPrintableLine(name)}: ${readErrorText(thrown)}.`);
  }
}
