import path from 'node:path';
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import type { LabProcess } from '../machine/processes.ts';
import type { Role } from '../settings/role.ts';
import type { GroupMode } from '../settings/step-traits.ts';
import type { Target } from '../targets/target.ts';
import { plannedAddress, type PlannedServer } from './plan-servers.ts';
import type { PreparedProcess } from './prepared-process.ts';

/** A server of a running cluster. Its release, mode and address follow its process, because steps change them. */
export class ClusterServer implements PlannedServer {
  readonly name: string;
  readonly role: Role;
  readonly process: string;
  /** The target for which the server was planned. It may begin on another. */
  readonly target: Target;
  readonly member: PlannedServer['member'];
  readonly ports: PlannedServer['ports'];
  readonly jraftAddress?: string;
  readonly prepared: PreparedProcess;
  /** The targets that the server begins on and is meant to end on. */
  plannedTargets: readonly Target[];
  /** Where the server keeps its data, if its settings leave that to a default or give a relative path. */
  storeFolder: string | null = null;
  /** True if the lab or a plan has deleted the server's data. */
  isWiped = false;

  constructor(planned: PlannedServer, prepared: PreparedProcess) {
    this.name = planned.name;
    this.role = planned.role;
    this.process = planned.process;
    this.target = planned.target;
    this.member = planned.member;
    this.ports = planned.ports;
    this.jraftAddress = planned.jraftAddress;
    this.prepared = prepared;
    this.plannedTargets = [prepared.target, planned.target];
  }

  /** False for the controller of a NameServer that does not embed it at present. */
  get exists(): boolean {
    const isEmbedded = this.role === 'controller' && this.name !== this.process;
    return !isEmbedded || isSettingTrue(this.prepared.config.enableControllerInNamesrv);
  }

  get state(): LabProcess['state'] {
    return this.prepared.process.state;
  }

  get isRunning(): boolean {
    return this.state === 'running';
  }

  /** The announced `host:port`. A broker may have moved since it was planned. */
  get address(): string {
    const { listenPort, brokerIP1 } = this.prepared.config;
    const planned = plannedAddress(this);
    if (this.role !== 'broker' || listenPort === undefined || planned.endsWith(`:${listenPort}`)) return planned;
    return `${brokerIP1}:${listenPort}`;
  }

  /** Every target that the server runs at some time. The present one is last. */
  get targets(): Target[] {
    return [...this.plannedTargets, this.prepared.target];
  }

  get mode(): GroupMode {
    return roleModeOf(this.prepared.config);
  }

  /** The settings over time: first those of the configuration file, then the result of each change at run time. */
  get settings(): Settings[] {
    const { config, liveChanges } = this.prepared;
    const hasOwnFolder = this.role === 'controller' && this.storeFolder !== null;
    const versions = [hasOwnFolder ? { ...config, controllerStorePath: this.storeFolder! } : config];
    for (const changes of liveChanges) versions.push({ ...versions.at(-1), ...changes });
    return versions;
  }

  get currentSettings(): Settings {
    return this.settings.at(-1)!;
  }

  /** Where a broker keeps its commit log, in any mode. */
  get logFolders(): string[] {
    const { prepared } = this;
    const storeFolder = this.storeFolder ?? String(prepared.config.storePathRootDir);
    const { enableDLegerCommitLog, storePathDLedgerCommitLog = '', dLegerSelfId } = prepared.config;
    const ofDledger = String(storePathDLedgerCommitLog) || path.join(storeFolder, `dledger-${dLegerSelfId}`, 'data');
    return [
      ...commitLogFolders({ prepared, storeFolder }),
      ...(isSettingTrue(enableDLegerCommitLog) ? [ofDledger] : []),
    ];
  }
}

export function roleModeOf(config: Settings): GroupMode {
  if (isSettingTrue(config.enableControllerMode)) return 'elected';
  return isSettingTrue(config.enableDLegerCommitLog) ? 'dledger' : 'fixed';
}

/** Whether the configuration alone makes a broker the master of its group. */
export function isConfiguredMaster(config: Settings): boolean {
  return roleModeOf(config) === 'fixed' && String(config.brokerRole ?? 'ASYNC_MASTER').endsWith('_MASTER');
}

/** The folders of a plain commit log. `storePathCommitLog` may list several, which the broker uses in rotation. */
export function commitLogFolders({ prepared, storeFolder }: Pick<ClusterServer, 'prepared' | 'storeFolder'>): string[] {
  const { storePathCommitLog } = prepared.config;
  if (storePathCommitLog === undefined) return [path.join(storeFolder!, 'commitlog')];
  return String(storePathCommitLog)
    .split(',')
    .map((log) => path.resolve(prepared.folder, log.trim()));
}
