import { lt } from 'semver';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import type { UnreachableReason } from '../../../../model/cluster/unreachable.ts';
import { nameOf } from './sites.fixture.ts';

export interface Store {
  /** The ids of the messages in the commit log. */
  log: number[];
  isDledger: boolean;
  /** Where the first epoch begins; null without an epoch file. */
  epochStart: number | null;
}

export const emptyStore = (): Store => ({ log: [], isDledger: false, epochStart: null });
export const copyOf = (store: Store): Store => ({ ...store, log: [...store.log] });

export interface Process {
  readonly release: string;
  readonly settings: Map<string, string>;
  readonly mode: 'fixed' | 'elected' | 'dledger';
  readonly bootTick: number;
  /** Null until the controllers or DLedger have given the broker a role. */
  role: 'master' | 'slave' | null;
  isRegistered: boolean;
  /** The master process that it replicates from. */
  source: Process | null;
  /** The last tick at which producers still send to this broker, because they have not refreshed their routes yet. */
  writtenUntilTick: number;
}

/** One server of the model: its files, which an operator changes, and its process, which has read them at its start. */
export class ModelServer {
  readonly name: string;
  readonly role: SiteMember['role'];
  readonly group: string | null;
  readonly address: string;
  readonly controllerAddress: string | null;
  readonly givenFile: ReadonlyMap<string, string>;
  readonly file: Map<string, string>;
  installed: string;
  process: Process | null = null;
  store = emptyStore();
  backup: Store | null = null;
  /** True if the broker has appended delayed messages as a fixed-role master on the new release. */
  hasRunUnswitched = false;
  /**
   * How requests from the operator's machine fail; null if they succeed. Other servers can reach this server either
   * way.
   */
  cutOff: UnreachableReason | null = null;

  constructor(member: SiteMember, release: string) {
    this.name = nameOf(member);
    this.role = member.role;
    this.group = member.group;
    this.installed = release;
    this.address = member.labels.address ?? member.address;
    this.controllerAddress = member.controllerAddress;
    const given = Object.entries(member.settings ?? member.prepared.config);
    this.givenFile = new Map(given.map(([key, value]) => [key, String(value)]));
    this.file = new Map(this.givenFile);
  }

  get hostsController(): boolean {
    return this.role === 'controller' || this.process?.settings.get('enableControllerInNamesrv') === 'true';
  }

  get isWritable(): boolean {
    return this.process?.settings.get('brokerPermission') !== '4';
  }

  get isFrozen(): boolean {
    return this.process?.settings.get('brokerRole') === 'SLAVE' && this.process.role === 'master';
  }

  /**
   * Models `updateBrokerConfig` for `brokerRole`. The file is unchanged, because the operator restores it afterwards.
   */
  setRole(role: string): void {
    this.process?.settings.set('brokerRole', role);
  }

  start(tick: number): void {
    if (this.process !== null) return;
    const isOld = lt(this.installed, '5.0.0');
    // A broker reports its defaults and every key of its file, even one that its release does not know.
    const defaults = {
      brokerPermission: '6',
      brokerId: '0',
      brokerRole: 'ASYNC_MASTER',
      slaveReadEnable: 'false',
      enableDLegerCommitLog: 'false',
    };
    const newer = isOld ? {} : { enableControllerMode: 'false', allAckInSyncStateSet: 'false', inSyncReplicas: '1' };
    const settings = new Map([
      ...Object.entries(this.role === 'broker' ? { ...defaults, ...newer } : {}),
      ...this.file,
    ]);
    const isOn = (key: string) => settings.get(key) === 'true';
    const mode =
      !isOld && isOn('enableControllerMode') ? 'elected' : isOn('enableDLegerCommitLog') ? 'dledger' : 'fixed';
    // A broker exits if its store is in the other format, or if both modes are configured.
    const isForeign = this.store.log.length > 0 && this.store.isDledger !== (mode === 'dledger');
    if (isForeign || (mode === 'elected' && isOn('enableDLegerCommitLog'))) return;
    this.store.isDledger = mode === 'dledger';
    const role = mode !== 'fixed' ? null : settings.get('brokerRole') === 'SLAVE' ? 'slave' : 'master';
    const state = { role, isRegistered: false, source: null, writtenUntilTick: -1 } as const;
    this.process = { release: this.installed, settings, mode, bootTick: tick, ...state };
  }

  /**
   * Models `updateBrokerConfig` for `brokerPermission`, which also writes the value to the file, unless the operator
   * restores that.
   */
  setPermission(value: '4' | '6', tick: number, isKept = true): void {
    if (this.process === null) return;
    if (this.isWritable) this.process.writtenUntilTick = tick + 2;
    this.process.settings.set('brokerPermission', value);
    if (isKept) this.file.set('brokerPermission', value);
  }
}
