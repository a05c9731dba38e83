import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { test } from 'node:test';
import type { MessageStore } from '../store/types.ts';
import { LinkSocket } from './link-socket.ts';
import { HaListener } from './listener.ts';
import { LogSender } from './log-sender.ts';
import type { HaServer, HaSocket } from './network.ts';
import { haOptions } from './replica.fixture.ts';

const nothing = () => {};

test('a log read error closes the connection without crashing the broker', () => {
  const calls = { setNoDelay: nothing, cork: nothing, uncork: nothing, write: nothing, destroy: nothing };
  const socket = Object.assign(new EventEmitter(), { writableLength: 0 }, calls) as unknown as HaSocket;
  const link = new LinkSocket(socket, haOptions(''), { data() {}, heartbeat() {}, drained() {}, closed() {} });
  const readRaw = () => {
    throw new Error('EIO: i/o error, read');
  };
  const store = { minPhyOffset: 0, writtenOffset: 10, readRaw } as unknown as MessageStore;
  const frames = { endAt: () => Infinity, header: () => Buffer.alloc(0) };
  new LogSender(store, link, haOptions(''), frames, 0).pump();
  assert.ok(link.closed);
});

test('repeated accept errors do not crash the broker', async () => {
  const server = Object.assign(new EventEmitter(), { listen: () => server.emit('listening') });
  const network = { connect: () => assert.fail(), createServer: () => server as unknown as HaServer };
  await new HaListener({ ...haOptions(''), network }, nothing).start();
  for (let i = 0; i < 2; i++) server.emit('error', new Error('accept EMFILE'));
});
