import { z } from 'zod';
import { type AddressBook, parseAddress, splitAddresses } from '../../reference-impl/base/address.ts';
import { errorText } from '../../reference-impl/base/errors.ts';
import type { Log } from '../../reference-impl/base/log.ts';
import { createOperator } from '../../reference-impl/client/operator.ts';
import { keepProcessAlive } from './keep-alive.ts';
import { consumeTopic } from './consume.ts';
import {
  abortSignalSchema,
  assertValue,
  optionsSchema,
  countSchema,
  millisecondsSchema,
  scalarSchema,
  settingsSchema,
  describeValue,
  stringSchema,
} from './options.ts';
import type { ConsumePositions } from './offset-tracker.ts';
import { Sender } from './send.ts';
import type { Client, ClientOptions, ConsumeOptions, Message, ReceivedMessage } from './types.ts';

const sendTimeoutMsDefault = 30_000;

const consumeOptions = optionsSchema<ConsumeOptions>({
  group: stringSchema,
  idleMs: millisecondsSchema,
  signal: abortSignalSchema,
});
const topicOptions = optionsSchema<{ queues: number }>({ queues: countSchema });
const any = z.unknown();
/**
 * The schema of a message to send. It also accepts the fields of a received message, so that a received message can be
 * forwarded unchanged.
 */
const messageFields = optionsSchema<Message & ReceivedMessage>({
  body: any,
  tags: scalarSchema,
  keys: scalarSchema,
  properties: settingsSchema,
  queueId: countSchema,
  topic: any,
  text: any,
  msgId: any,
  brokerName: any,
  queueOffset: any,
  storeTimestamp: any,
});

/** The client logs nothing. Problems are reported by the errors that calls throw. */
const silentLogger: Log = { debug() {}, info() {}, warn() {}, error() {}, child: () => silentLogger };

/**
 * Creates a client that connects on first use.
 * @param addressBook maps the addresses that the lab's servers announce to the addresses at which they listen
 */
export function openClient({ namesrvAddr, sendTimeoutMs, account }: ClientOptions, addressBook: AddressBook): Client {
  const timeoutMs = sendTimeoutMs ?? sendTimeoutMsDefault;
  const client = {
    namesrvAddrs: addressesIn(namesrvAddr),
    release: 'new',
    log: silentLogger,
    addressBook,
    unref: true,
    account,
  } as const;
  const operator = createOperator(client);
  const positions: ConsumePositions = new Map();
  const closing = new AbortController();
  const sender = new Sender(operator, timeoutMs, closing.signal);

  async function close(): Promise<void> {
    closing.abort();
    await operator.close();
  }

  return {
    async send(topic, message) {
      assertText('topic', topic);
      return await keepProcessAlive(sender.send(topic, messageOf(message)));
    },
    consume(topic, options) {
      assertText('topic', topic);
      assertValue('consume', options, consumeOptions);
      assertText('group', options.group);
      return consumeTopic({ ...options, topic, client, operator, positions, timeoutMs, closing: closing.signal });
    },
    async createTopic(topic, options = {}) {
      assertText('topic', topic);
      assertValue('createTopic', options, topicOptions);
      await keepProcessAlive(sender.createTopic(topic, options.queues ?? 4));
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

function addressesIn(namesrvAddr: string): string[] {
  const addresses = splitAddresses(namesrvAddr ?? '');
  try {
    if (addresses.length === 0) throw new Error('No address was given.');
    addresses.forEach(parseAddress);
  } catch (thrown) {
    throw new TypeError(`namesrvAddr must be like "127.0.0.1:9876": ${errorText(thrown)}`, { cause: thrown });
  }
  return addresses;
}

function messageOf(given: string | Uint8Array | Message): Message {
  const message = typeof given === 'object' && given !== null && 'body' in given ? given : { body: given };
  assertValue('send', message, messageFields);
  if (typeof message.body === 'string' || ArrayBuffer.isView(message.body)) return message;
  throw new TypeError(`The body of a message must be a string or bytes. Use JSON.stringify to send an object.`);
}

function assertText(what: string, value: unknown): void {
  if (typeof value !== 'string' || value === '')
    throw new TypeError(`The ${what} must be a name, not ${describeValue(value)}.`);
}
