import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import { ConfFile, type ConfFileFacts } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { accountsFileReader } from '../../../model/deployment/auxiliary-files/accounts.ts';
import type { AuxiliaryFile } from '../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { Workload } from '../../../model/deployment/platforms/workload.ts';
import type { BrokerStore } from '../../../model/deployment/store/store-facts.ts';

/** The settings of a test file. Null removes a key that the fixture sets by default. */
export type Keys = Readonly<Record<string, string | number | boolean | null>>;

export interface Facts extends Partial<Pick<ConfFileFacts, 'store' | 'controllerStore' | 'host' | 'from'>> {
  readonly version?: string;
  /** Treats the version as not given by the user, which suppresses its known issues. */
  readonly assumed?: boolean;
  /** Extra lines, appended after those from the keys. */
  readonly more?: ConfFileFacts['pairs'];
}

export function file(path: string, role: Role, keys: Keys, facts: Facts = {}): ConfFile {
  const { version, assumed, more = [], ...others } = facts;
  const set = Object.entries(keys).filter(([, value]) => value !== null);
  const pairs = set.map(([key, value], i) => ({ key, value: String(value), line: i + 1 })).concat(more);
  const known = { version: version ?? '5.3.3', versionGiven: version !== undefined && !assumed };
  return new ConfFile({ path, role, pairs, host: null, ...known, ...others });
}

/** A broker's file with these raw bytes, given as Latin-1 characters. */
export function brokerFileOfBytes(bytes: string, facts: Facts = {}, path = 'b.conf'): ConfFile {
  return file(path, 'broker', {}, { ...facts, more: parseProperties(bytes, path) });
}

export function brokerFileOfText(text: string, facts: Facts = {}, path = 'b.conf'): ConfFile {
  return brokerFileOfBytes(Buffer.from(text).toString('latin1'), facts, path);
}

export const addresses = '10.0.0.1:9878;10.0.0.2:9878;10.0.0.3:9878';
export const peers = 'n0-10.0.0.1:9878;n1-10.0.0.2:9878;n2-10.0.0.3:9878';

export const controllerKeys = (number = 0): Keys => ({
  controllerDLegerGroup: 'mq',
  controllerDLegerPeers: peers,
  controllerDLegerSelfId: `n${number}`,
  controllerStorePath: '/data/controller',
});

/** Controller 0, 1 or 2 of three on 10.0.0.1 to 10.0.0.3. */
export function controller(number = 0, keys: Keys = {}, facts: Facts = {}): ConfFile {
  return file(`controller-${number}.conf`, 'controller', { ...controllerKeys(number), ...keys }, facts);
}

export function namesrv(keys: Keys = {}, facts: Facts = {}): ConfFile {
  return file('namesrv.conf', 'namesrv', { listenPort: 9876, ...keys }, facts);
}

/** The first of three jRaft controllers, with consistent lists. */
export function jRaft(keys: Keys = {}): ConfFile {
  return file('controller-0.conf', 'controller', {
    controllerType: 'jRaft',
    jRaftGroupId: 'mq',
    jRaftServerId: '10.0.0.1:9880',
    jRaftInitConf: '10.0.0.1:9880,10.0.0.2:9880,10.0.0.3:9880',
    jRaftControllerRPCAddr: addresses.replaceAll(';', ','),
    controllerStorePath: '/data/jRaftController',
    ...keys,
  });
}

/** A valid controller-mode replica of broker-a, on 10.0.1.1, 10.0.1.2 and so on. */
export function broker(number = 0, keys: Keys = {}, facts: Facts = {}): ConfFile {
  const host = `10.0.1.${number + 1}`;
  const usual = {
    brokerClusterName: 'production',
    brokerName: 'broker-a',
    brokerIP1: host,
    brokerIP2: host,
    namesrvAddr: '10.0.0.9:9876',
    storePathRootDir: '/data/store',
    enableControllerMode: true,
    controllerAddr: addresses,
    allAckInSyncStateSet: true,
    flushDiskType: 'SYNC_FLUSH',
  };
  return file(`broker-${number}.conf`, 'broker', { ...usual, ...keys }, facts);
}

/** A valid fixed-role replica of broker-a. Number 0 is the master. */
export function fixedBroker(number = 0, keys: Keys = {}, facts: Facts = {}): ConfFile {
  const off = { enableControllerMode: null, controllerAddr: null, allAckInSyncStateSet: null };
  const role = { brokerRole: number === 0 ? 'ASYNC_MASTER' : 'SLAVE', brokerId: number, slaveReadEnable: true };
  return broker(number, { ...off, ...role, ...keys }, facts);
}

export function onHostNetwork({ facts }: ConfFile, more: Partial<Workload> = {}): ConfFile {
  const workload: Workload = {
    path: 'compose.yaml',
    line: 1,
    kind: 'compose',
    name: facts.path,
    role: 'broker',
    replicas: 1,
    ports: [],
    mounts: [],
    environment: [],
    command: null,
    onHostNetwork: true,
    ...more,
  };
  return new ConfFile({ ...facts, workload });
}

/** A valid member of a three-member DLedger group: n0 on 10.0.1.1, and so on. */
export function dledgerBroker(number = 0, keys: Keys = {}, facts: Facts = {}): ConfFile {
  const members = [0, 1, 2].map((i) => `n${i}-10.0.1.${i + 1}:40911`).join(';');
  const dledger = { enableDLegerCommitLog: true, dLegerGroup: 'a', dLegerPeers: members, dLegerSelfId: `n${number}` };
  return fixedBroker(number, { brokerRole: null, brokerId: null, flushDiskType: null, ...dledger, ...keys }, facts);
}

export const dledgerGroup = (keys: Keys = {}) => [0, 1, 2].map((number) => dledgerBroker(number, keys));

export function store(facts: Partial<BrokerStore>): BrokerStore {
  return {
    path: 'store',
    identity: null,
    epochs: [],
    epochDamage: null,
    damagedTables: [],
    hasTopicAttributes: false,
    dledgerFolder: null,
    sizes: {},
    hasRocksDbQueues: false,
    ...facts,
  };
}

export function accountsFile(text: string, path = 'plain_acl.yml'): AuxiliaryFile {
  return accountsFileReader.read([{ path, text }], {
    text: () => null,
    pairs: () => null,
    names: () => [],
    given: [],
    owner: () => 'unknown',
  }).auxiliaryFiles![0]!;
}

/** A test case: the `bad` cluster yields exactly `finds`, and the similar `nearMiss` yields nothing. */
export interface RuleTestCase {
  readonly finds: readonly string[];
  readonly bad: readonly ConfFile[];
  readonly nearMiss: readonly ConfFile[];
  readonly probes?: readonly string[];
  readonly beside?: readonly [bad: readonly AuxiliaryFile[], nearMiss: readonly AuxiliaryFile[]];
  readonly running?: readonly [bad: Snapshot, nearMiss: Snapshot];
  /** The user's own files, to compare with the live snapshots. */
  readonly kept?: readonly ConfFile[];
}

export const usualCluster = [controller(), broker(0), broker(1)];
export const withController = (other: ConfFile) => [other, broker(0), broker(1)];
export const withBroker = (other: ConfFile, ...more: ConfFile[]) => [controller(), other, broker(1), ...more];
export const clusterWithBrokerKeys = (keys: Parameters<typeof broker>[1]) => [
  controller(),
  broker(0, keys),
  broker(1, keys),
];

export const embeddedControllerKeys = { enableControllerInNamesrv: true, ...controllerKeys(0) };

export const identity = (id: number) => ({ cluster: 'production', broker: 'broker-a', id });

export const loopbackPeer = 'n0-127.0.0.1:9878';
export const singleMachineCluster = [
  controller(0, { controllerDLegerPeers: loopbackPeer }),
  broker(0, {
    brokerIP1: '127.0.0.1',
    brokerIP2: '127.0.0.1',
    namesrvAddr: '127.0.0.1:9876',
    controllerAddr: '127.0.0.1:9878',
  }),
];

/** The distinct findings for a test cluster, as sorted `rule/case` strings. */
export function findingKindsIn(
  files: readonly ConfFile[],
  probes: readonly string[] = [],
  auxiliaryFiles: readonly AuxiliaryFile[] = [],
  running: Snapshot | null = null,
  kept: readonly ConfFile[] = [],
): string[] {
  const kinds = diagnose(new Deployment(files, probes, [], auxiliaryFiles, running, kept)).map(
    ({ rule, caseName }) => `${rule.id}/${caseName}`,
  );
  return [...new Set(kinds)].toSorted();
}
