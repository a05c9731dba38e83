import path from 'node:path';
import { createAddressBook } from '../../reference-impl/base/address.ts';
import { ClusterProcess } from './cluster-process.ts';
import { assertNodeVersion } from './node-version.ts';
import { openClient } from './open-client.ts';
import type { StartedCluster, StartRequest } from './operations.ts';
import {
  abortSignalSchema,
  assertValue,
  callbackSchema,
  recordSchema,
  optionsSchema,
  settingsSchema,
  describeValue,
  stringSchema,
  stringOrListSchema,
  booleanSchema,
} from './options.ts';
import { assertSurvivesFault } from './survive.ts';
import type { Cluster, Server, StartClusterOptions } from './types.ts';

const startOptions = optionsSchema<StartClusterOptions>({
  topology: stringOrListSchema,
  target: stringSchema,
  guest: stringSchema,
  profile: stringSchema,
  accessControl: booleanSchema,
  failpoints: booleanSchema,
  config: optionsSchema<NonNullable<StartClusterOptions['config']>>({
    namesrv: settingsSchema,
    controller: settingsSchema,
    broker: settingsSchema,
  }),
  configOf: recordSchema(settingsSchema),
  links: booleanSchema,
  listen: stringSchema,
  logFolder: stringSchema,
  log: callbackSchema('console.log'),
  signal: abortSignalSchema,
});

/**
 * Starts a RocketMQ cluster on free ports of this machine, and resolves when every broker has joined its group. The
 * cluster stops when you call `stop`, at the end of the block that declares it with `await using`, or when this process
 * exits for any reason.
 */
export async function startCluster(options: StartClusterOptions = {}): Promise<Cluster> {
  assertNodeVersion();
  assertValue('startCluster', options, startOptions);
  const { log, signal } = options;
  signal?.throwIfAborted();
  const running = new ClusterProcess(log ?? (() => undefined));
  const abort = () => void running.end();
  signal?.addEventListener('abort', abort, { once: true });
  try {
    return clusterOf(running, await running.request('start', requestOf(options)));
  } catch (thrown) {
    await running.end();
    signal?.throwIfAborted();
    throw thrown;
  } finally {
    signal?.removeEventListener('abort', abort);
  }
}

function requestOf(options: StartClusterOptions): StartRequest {
  const { topology, target, guest, profile, accessControl, config, configOf, links, logFolder } = options;
  return {
    topology: [topology ?? 'pair'].flat(),
    target: target ?? 'reference',
    guest: guest ?? null,
    profile: profile ?? null,
    accessControl: accessControl ?? false,
    failpoints: options.failpoints ?? false,
    config: config ?? {},
    configOf: configOf ?? {},
    links: links ?? null,
    listen: options.listen ?? null,
    logFolder: typeof logFolder === 'string' ? path.resolve(logFolder) : null,
  };
}

function clusterOf(running: ClusterProcess, { servers, logFolder, dials, account, quietMs }: StartedCluster): Cluster {
  const addresses = (wanted: Server['role']) =>
    servers
      .filter(({ role }) => role === wanted)
      .map(({ address }) => address)
      .join(';');
  const namesrvAddr = addresses('namesrv');
  const client = openClient({ namesrvAddr, account: account ?? undefined }, createAddressBook(dials));
  let stopping: Promise<void> | null = null;

  async function end(): Promise<void> {
    await client.close();
    // Ignore the error if the child has already exited.
    await running.request('stop').catch(() => undefined);
    await running.end();
  }
  const stop = () => (stopping ??= end());

  async function hit<Lost>(call: string, server: string, fault: string, brokerName?: string): Promise<Lost> {
    assertValue('The fault', fault, stringSchema);
    return (await running.request('hit', requireServerName(call, server), fault, brokerName ?? null)) as Lost;
  }
  const mend = async (call: string, server?: string) =>
    await running.request('mend', server === undefined ? null : requireServerName(call, server));

  return {
    namesrvAddr,
    controllerAddr: addresses('controller'),
    account,
    servers,
    brokers: servers.filter(({ role }) => role === 'broker'),
    logFolder,
    send: (topic, message) => client.send(topic, message),
    consume: (topic, options) => client.consume(topic, options),
    createTopic: (topic, options) => client.createTopic(topic, options),
    online: () => running.request('online'),
    master: (brokerName) => running.request('master', brokerName ?? null),
    syncStateSet: (brokerName) => running.request('syncStateSet', brokerName ?? null),
    hit: (server, fault, brokerName) => hit('hit', server, fault, brokerName),
    mend: (server) => mend('mend', server),
    kill: (server, brokerName) => hit('kill', server, 'killed', brokerName),
    start: (server) => mend('start', server),
    freeze: (server, brokerName) => hit('freeze', server, 'paused', brokerName),
    resume: async (server) => await running.request('resume', requireServerName('resume', server)),
    async cut(first, second) {
      if (second === undefined) throw new TypeError("cut takes two servers: cut('master', 'controller').");
      await running.request('cut', requireServerName('cut', first), requireServerName('cut', second));
    },
    heal: () => running.request('heal'),
    survives: async (fault, options, work) => await assertSurvivesFault(client, quietMs, fault, options, work),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function requireServerName(call: string, server: unknown): string {
  if (typeof server === 'string' && server !== '') return server;
  throw new TypeError(`${call} takes the name of a server, 'master' or a role, not ${describeValue(server)}.`);
}
