// Defects that are injected from outside the controller code, by altering a disk, request or response. The simulation
// must detect each of them, which shows that its checks work.
import type { DiskDefect } from '../disk.ts';
import type { ControllerConfig } from '../../config/controller.ts';
import { decodeSyncStateSet, encodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import type { PushRequest } from '../../raft/messages.ts';
import type { RaftDriver } from '../../dledger/driver.ts';
import { decodeRequest, encodeRequest, requestCodes } from '../../dledger/wire.ts';
import { type BrokerGroupState, ReplicasInfo } from '../../controller/state/replicas.ts';

interface ControllerDiskDefect extends DiskDefect {
  readonly forgetsVote?: boolean;
}

/** The hooks through which a defect is injected. An absent hook changes nothing. */
export interface ControllerDefect {
  readonly disk?: ControllerDiskDefect;
  readonly config?: Partial<ControllerConfig>;
  readonly replicas?: () => ReplicasInfo;
  /** Alters a request before the controller handles it. */
  readonly request?: (request: RemotingCommand, replicas: ReplicasInfo) => RemotingCommand;
  readonly driver?: (driver: RaftDriver) => void;
}

class FrozenEpochReplicasInfo extends ReplicasInfo {
  override set(brokerName: string): BrokerGroupState | undefined {
    const set = super.set(brokerName);
    return set && { ...set, masterEpoch: Math.min(1, set.masterEpoch) };
  }
}

export const controllerDefects = {
  /** A member loses its vote for the current term in a crash. */
  FORGETS_VOTE: { disk: { forgetsVote: true } },
  /** A member acknowledges entries before they are on disk. */
  ACKNOWLEDGES_BEFORE_PERSISTING: { disk: { liesAboutFlush: true } },
  /** Members vote for candidates whose log is shorter than their own. */
  VOTES_FOR_SHORTER_LOG: {
    request(command) {
      if (command.code !== requestCodes.vote) return command;
      const vote = decodeRequest('vote', command.body);
      const ahead = { ...vote, ledgerEndIndex: Number.MAX_SAFE_INTEGER, ledgerEndTerm: vote.term };
      return { ...command, body: encodeRequest(ahead) };
    },
  },
  /** A follower acknowledges TRUNCATE without truncating. */
  IGNORES_TRUNCATE: {
    request(command) {
      if (command.code !== requestCodes.push) return command;
      const push = decodeRequest('push', command.body);
      if (push.kind !== 'push' || push.type !== 'TRUNCATE') return command;
      return { ...command, body: encodeRequest({ ...push, type: 'COMMIT', entries: [] }) };
    },
  },
  /** Followers apply entries before a majority has them. */
  APPLIES_BEFORE_COMMIT: {
    request(command) {
      if (command.code !== requestCodes.push) return command;
      const push = decodeRequest('push', command.body);
      return { ...command, body: encodeRequest({ ...push, commitIndex: Number.MAX_SAFE_INTEGER } as PushRequest) };
    },
  },
  /** The leader responds before a majority has the event. */
  ANSWERS_BEFORE_COMMIT: {
    driver(driver) {
      const propose = driver.propose.bind(driver);
      driver.propose = (bodies) => {
        propose(bodies).catch(() => {}); // Not waiting for the commit is the injected defect.
        return Promise.resolve();
      };
    },
  },
  /** A leader serves reads without confirming its leadership with a majority. */
  READS_WITHOUT_MAJORITY: { config: { processReadEvent: false } },
  /** The controller grants a broker id that another broker already holds. */
  SHARES_BROKER_ID: {
    request(command, replicas) {
      const { brokerName, appliedBrokerId } = command.extFields ?? {};
      if (command.code !== RequestCode.CONTROLLER_APPLY_BROKER_ID || brokerName === undefined) return command;
      const holder = replicas.set(brokerName)?.brokers.get(Number(appliedBrokerId));
      if (holder === undefined) return command;
      return { ...command, extFields: { ...command.extFields, registerCheckCode: holder.registerCheckCode } };
    },
  },
  /** A broker outside the SyncStateSet can be elected. */
  ELECTS_OUTSIDE_SYNC_STATE_SET: { config: { enableElectUncleanMaster: true } },
  /** Elections after the first do not raise `masterEpoch`. */
  EPOCH_STANDS_STILL: { replicas: () => new FrozenEpochReplicasInfo() },
  /** A SyncStateSet change with a stale epoch is accepted. */
  STALE_SYNC_STATE_SET_EPOCH: {
    request(command, replicas) {
      const set = replicas.set(command.extFields?.brokerName ?? '');
      if (command.code !== RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET || set === undefined) return command;
      const { syncStateSet } = decodeSyncStateSet(command.body);
      return { ...command, body: encodeSyncStateSet({ syncStateSet, syncStateSetEpoch: set.syncStateSetEpoch }) };
    },
  },
  /** A SyncStateSet change from a deposed master is accepted. */
  STALE_MASTER: {
    request(command, replicas) {
      const set = replicas.set(command.extFields?.brokerName ?? '');
      if (command.code !== RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET || !set?.masterBrokerId) return command;
      const { masterBrokerId, masterEpoch, syncStateSetEpoch } = set;
      const wanted = decodeSyncStateSet(command.body);
      if (command.extFields?.masterEpoch === `${masterEpoch}`) return command;
      const syncStateSet = [...new Set([...wanted.syncStateSet, masterBrokerId])];
      const master = { masterBrokerId: `${masterBrokerId}`, masterEpoch: `${masterEpoch}` };
      const body = encodeSyncStateSet({ syncStateSet, syncStateSetEpoch });
      return { ...command, extFields: { ...command.extFields, ...master }, body };
    },
  },
} as const satisfies Record<string, ControllerDefect>;

export type ControllerDefectName = keyof typeof controllerDefects;
