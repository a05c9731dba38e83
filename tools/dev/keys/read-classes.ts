import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { execa } from 'execa';
import type { ConfigClass } from '../../../reference-impl/config/keys-at.ts';
import { SetupError } from '../../base/errors.ts';
import { requireJava } from '../../lab/targets/java.ts';
import { rocketmqModules } from './fetch-modules.ts';

export interface ConfigKeyInfo {
  /** The Java type name, or `written` for a field that the server writes out but that no key can set. */
  readonly type: string;
  /** The default value, by number of processors. */
  readonly defaults: ReadonlyMap<number, string>;
  /** Whether any code reads the key. Null if no reader was found, but the jars of some modules are missing. */
  readonly isRead: boolean | null;
  /** The constants of an enum key; empty for other types. */
  readonly words: readonly string[];
}
export type ConfigKeysByClass = ReadonlyMap<ConfigClass, ReadonlyMap<string, ConfigKeyInfo>>;

const rocketmq = 'org.apache.rocketmq';
/** The Java names of each class, relative to `org.apache.rocketmq`. Some differ between releases. */
const names: Readonly<Record<ConfigClass, readonly string[]>> = {
  BrokerConfig: ['common.BrokerConfig'],
  NettyServerConfig: ['remoting.netty.NettyServerConfig'],
  NettyClientConfig: ['remoting.netty.NettyClientConfig'],
  MessageStoreConfig: ['store.config.MessageStoreConfig'],
  NamesrvConfig: ['common.namesrv.NamesrvConfig'],
  ControllerConfig: ['common.ControllerConfig'],
  JraftConfig: ['common.JraftConfig'],
  AuthConfig: ['auth.config.AuthConfig'],
  BrokerContainerConfig: ['container.BrokerContainerConfig'],
  ProxyConfig: ['proxy.config.ProxyConfig'],
  TieredMessageStoreConfig: ['tieredstore.MessageStoreConfig', 'tieredstore.common.TieredMessageStoreConfig'],
};

/** Processor counts of two simulated machines. A default that differs between them depends on the processor count. */
export const simulatedCoreCounts = [3, 40] as const;
export const simulatedHome = '/home/u';
const runMs = 600_000;

/**
 * Reads the configuration classes from a folder of jars. Throws `SetupError` if Java is missing or `ReadKeys.java`
 * fails.
 */
export async function readConfigClasses(lib: string): Promise<ConfigKeysByClass> {
  await requireJava();
  const jars = await readdir(lib);
  const isWhole = rocketmqModules.every((module) => jars.some((jar) => jar.startsWith(`rocketmq-${module}-`)));
  const classes = new Map<ConfigClass, Map<string, ConfigKeyInfo>>();
  for (const cores of simulatedCoreCounts) {
    for (const line of (await run(lib, cores)).split('\n')) {
      const [owner, key, type, value, isRead, words, ...more] = line.split('\t');
      // Skip log lines, which RocketMQ's loggers also write to stdout.
      if (words === undefined || more.length > 0) continue;
      const configClass = (Object.keys(names) as ConfigClass[]).find((name) =>
        names[name].some((known) => owner === `${rocketmq}.${known}`),
      )!;
      const keys = classes.get(configClass) ?? new Map<string, ConfigKeyInfo>();
      classes.set(configClass, keys);
      const defaults = new Map(keys.get(key!)?.defaults).set(cores, value!);
      keys.set(key!, {
        type: type!,
        defaults,
        isRead: isRead === 'true' || (isWhole ? false : null),
        words: words === '' ? [] : words.split(','),
      });
    }
  }
  return classes;
}

async function run(lib: string, cores: number): Promise<string> {
  const args = [
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    `-XX:ActiveProcessorCount=${cores}`,
    `-Duser.home=${simulatedHome}`,
    '-cp',
    path.join(lib, '*'),
    path.join(import.meta.dirname, 'ReadKeys.java'),
    lib,
    ...Object.values(names).map((known) => known.map((name) => `${rocketmq}.${name}`).join(',')),
  ];
  const { PATH } = process.env;
  const { failed, stdout, stderr } = await execa('java', args, {
    timeout: runMs,
    env: { PATH },
    extendEnv: false,
    reject: false,
  });
  if (failed) throw new SetupError(`The configuration classes cannot be read:\n${stderr.slice(0, 1000)}`);
  return stdout;
}
