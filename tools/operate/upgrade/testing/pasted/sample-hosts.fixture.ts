// The four hosts of `configs/samples/systemd-4.9` on loopback addresses, with the controllers of
// `examples/embedded-controllers`. Start scripts take the place of the units, because a test has no systemd.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { writeFiles } from '../containers.fixture.ts';
import { embeddedControllers, presentCluster } from '../windows.fixture.ts';
import type { LoopbackHosts } from './apache-hosts.fixture.ts';
import { type Installer, installReferenceOn, killAll } from './installations.fixture.ts';

export interface SampleHosts extends LoopbackHosts {
  /** The folder with the files of the controllers, to pass with `--add`. */
  readonly added: string;
  readonly controller: string;
  readonly brokers: readonly { readonly group: string; readonly address: string; readonly commitLog: string }[];
}

const hostNumbers = [1, 2, 3, 4];

/** Installs both releases on each host, and starts nothing. Disposal kills the servers that the launchers have started. */
export async function sampleHosts(
  root: string,
  releases: { readonly from: string; readonly to: string },
  install: Installer,
): Promise<SampleHosts> {
  const ports = clusterPorts();
  const pidFile = path.join(root, 'pids');
  writeFileSync(pidFile, '');
  // As 4.9.7, the reference NameServer has no setting that would make it listen on another address.
  const addressOf = (host: number) => (install === installReferenceOn ? '127.0.0.1' : `127.0.0.${30 + host}`);
  const homeOf = (host: number) => path.join(root, `mq${host}`);
  const local = new Map<string, number>();
  for (const host of hostNumbers) {
    const place = { host: addressOf(host), home: homeOf(host), pidFile, unusedPort: await ports.reserve() };
    for (const version of Object.values(releases)) await install(version, place);
    local.set(`${host}:9876`, await ports.reserve());
    local.set(`${host}:9877`, await ports.reserve());
    local.set(`${host}:10911`, await ports.reserveBroker());
  }
  const at = (host: number, port: number) => `${addressOf(host)}:${local.get(`${host}:${port}`)}`;
  const onLoopback = (text: string, host: number) =>
    text
      .replaceAll(/10\.20\.1\.1(\d):(\d+)/g, (_, other, port) => at(Number(other), Number(port)))
      .replaceAll(/10\.20\.1\.1\d/g, addressOf(host))
      .replace(/(?<=^listenPort=)\d+/m, (port) => String(local.get(`${host}:${port}`)))
      .replaceAll('/data/rocketmq', path.join(homeOf(host), 'data'))
      .replace(/^storePathRootDir=/m, `mappedFileSizeCommitLog=${32 * 1024 * 1024}\n$&`);
  const copy = (sample: string, target: string, hasScript: (role: string) => boolean, version: string) => {
    for (const file of globSync('*/*.conf', { cwd: sample })) {
      const host = Number(path.dirname(file).slice('mq'.length));
      const role = path.parse(file).name;
      const folder = path.join(root, target, `mq${host}`);
      // The checks tell the processes of one machine apart by the names of their files.
      const conf = `mq${host}-${role}.conf`;
      const script = `#!/bin/bash
export ROCKETMQ_HOME=${homeOf(host)}/rocketmq-${version}
nohup sh $ROCKETMQ_HOME/bin/mq${role} -c ${folder}/${conf} >> ${homeOf(host)}/${role}.out 2>&1 &
`;
      writeFiles(folder, { [conf]: onLoopback(readFileSync(path.join(sample, file), 'utf8'), host) });
      if (hasScript(role)) writeFiles(folder, { [`start-${role}.sh`]: script });
    }
  };
  copy(presentCluster, 'files', () => true, releases.from);
  copy(embeddedControllers, 'added', (role) => role === 'controller', releases.to);
  const folders = hostNumbers.map((host) => path.join(root, 'files', `mq${host}`));
  const scriptsOf = (role: string, hosts: readonly number[]) =>
    hosts.map((host) => path.join(folders[host - 1]!, `start-${role}.sh`));
  const brokers = hostNumbers.map((host) => ({
    group: host <= 2 ? 'broker-a' : 'broker-b',
    address: at(host, 10911),
    commitLog: path.join(homeOf(host), 'data/store/commitlog'),
  }));
  return {
    folders,
    added: path.join(root, 'added'),
    namesrvAddr: `${at(1, 9876)};${at(3, 9876)}`,
    controller: at(2, 9877),
    startScripts: [...scriptsOf('namesrv', [1, 3]), ...scriptsOf('broker', [1, 3, 2, 4])],
    brokers,
    masters: [brokers[0]!, brokers[2]!],
    [Symbol.asyncDispose]: () => killAll(pidFile, root),
  };
}
