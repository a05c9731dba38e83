// The settings of the sample files in the distribution's `conf` folder. No sample changed between the release that
// introduced it and 5.3.3.
import path from 'node:path';
import { gte, valid } from 'semver';
import { releaseOfImage } from './image.ts';
import type { LocatedSetting } from './workload.ts';

type Settings = Readonly<Record<string, string | number | boolean>>;
type Sample = readonly [name: string, since: string, settings: Settings];

/** The name of `file` below the `conf` folder of Apache's image; null if the path leads elsewhere. */
export function nameInConfFolder(image: string, file: string): string | null {
  const found = /(?:^(?:\.\.?\/)+|^\/(?:home\/rocketmq|opt)\/rocketmq-(?<release>[\d.]+)\/)conf\/(?<name>.+)$/.exec(
    file,
  );
  if (found === null) return null;
  const { release, name } = found.groups!;
  return release === undefined || release === (releaseOfImage(image) ?? release) ? path.posix.normalize(name!) : null;
}

/**
 * Returns the settings of the sample file `file` in Apache's image; null if it is not a known sample. Each setting gets
 * the line number `line`, which is where the file is named.
 */
export function sampleSettings(image: string, file: string, line: number): LocatedSetting[] | null {
  const wanted = nameInConfFolder(image, file);
  const release = releaseOfImage(image);
  const sample = samples.find(([name, since]) => name === wanted && gte(valid(release) ?? since, since));
  if (sample === undefined) return null;
  return Object.entries(sample[2]).map(([key, value]) => ({ key, value: String(value), line }));
}

function broker(brokerName: string, brokerId: number, brokerRole: string): Settings {
  return {
    brokerClusterName: 'DefaultCluster',
    brokerName,
    brokerId,
    deleteWhen: '04',
    fileReservedTime: 48,
    brokerRole,
  };
}

function fixedRole(name: string, role: string): Settings {
  return { ...broker(name, role === 'SLAVE' ? 1 : 0, role), flushDiskType: 'ASYNC_FLUSH' };
}

function localNode(n: number): Settings {
  const store = `/tmp/rmqstore/node0${n}`;
  return {
    listenPort: 30911 + 10 * n,
    namesrvAddr: '127.0.0.1:9876',
    storePathRootDir: store,
    storePathCommitLog: `${store}/commitlog`,
  };
}

const localPeers = (ports: readonly number[]) => ports.map((port, n) => `n${n}-127.0.0.1:${port}`).join(';');

function dledgerBroker(n: number): Settings {
  return {
    ...localNode(n),
    brokerClusterName: 'RaftCluster',
    brokerName: 'RaftNode00',
    enableDLegerCommitLog: true,
    dLegerGroup: 'RaftNode00',
    dLegerPeers: localPeers([40911, 40912, 40913]),
    dLegerSelfId: `n${n}`,
    sendMessageThreadPoolNums: 16,
  };
}

function controllerModeBroker(n: number): Settings {
  return {
    ...broker('broker-a', -1, 'SLAVE'),
    ...localNode(n),
    enableControllerMode: true,
    controllerAddr: '127.0.0.1:9878',
    allAckInSyncStateSet: true,
  };
}

function controller(n: number, members: number): Settings {
  return {
    controllerDLegerGroup: 'group1',
    controllerDLegerPeers: localPeers([9878, 9868, 9858].slice(0, members)),
    controllerDLegerSelfId: `n${n}`,
  };
}

const samples: readonly Sample[] = [
  ['broker.conf', '4.0.0', fixedRole('broker-a', 'ASYNC_MASTER')],
  ...['broker-a', 'broker-b'].flatMap((name): Sample[] => [
    [`2m-noslave/${name}.properties`, '4.2.0', fixedRole(name, 'ASYNC_MASTER')],
    [`2m-2s-async/${name}.properties`, '4.2.0', fixedRole(name, 'ASYNC_MASTER')],
    [`2m-2s-async/${name}-s.properties`, '4.2.0', fixedRole(name, 'SLAVE')],
    [`2m-2s-sync/${name}.properties`, '4.2.0', fixedRole(name, 'SYNC_MASTER')],
    [`2m-2s-sync/${name}-s.properties`, '4.2.0', fixedRole(name, 'SLAVE')],
  ]),
  ['2m-noslave/broker-trace.properties', '4.4.0', fixedRole('broker-trace', 'ASYNC_MASTER')],
  ...[0, 1, 2].flatMap((n): Sample[] => [
    [`dledger/broker-n${n}.conf`, '4.5.1', dledgerBroker(n)],
    [`controller/cluster-3n-independent/controller-n${n}.conf`, '5.0.0', controller(n, 3)],
    [
      `controller/cluster-3n-namesrv-plugin/namesrv-n${n}.conf`,
      '5.0.0',
      { listenPort: 9876 + 10 * n, enableControllerInNamesrv: true, ...controller(n, 3) },
    ],
  ]),
  ['controller/controller-standalone.conf', '5.0.0', controller(0, 1)],
  ['controller/quick-start/namesrv.conf', '5.0.0', { enableControllerInNamesrv: true, ...controller(0, 1) }],
  ...[0, 1].map((n): Sample => [`controller/quick-start/broker-n${n}.conf`, '5.0.0', controllerModeBroker(n)]),
];
