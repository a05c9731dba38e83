// Defects that are injected from outside the broker code, by altering a store, role, request or disk. The simulation
// must detect each of them, which shows that its checks work.
import { decodeSyncStateSet, encodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand, RequestInit } from '../../remoting/types.ts';
import { applicationDefects } from './applications/defects.ts';
import { type InvokingClient, type ReplicaDefect, withOverrides } from './defect.ts';

export const replicaDefects = {
  ...applicationDefects,
  /** A send is acknowledged before every in-sync replica has the message. */
  ACKNOWLEDGES_EARLY: { acknowledgedBy: (role) => withOverrides(role, { replicatedOffset: () => Infinity }) },
  /** A deposed master acknowledges its pending sends once its log reaches their offsets again. */
  ACKNOWLEDGES_FOR_FORMER_ROLE: {
    acknowledgedBy: (role) =>
      withOverrides(role, {
        name: () => 'SYNC_MASTER' as const,
        masterEpoch: () => 1,
        fenced: () => false,
        replicatedOffset: () => (role.name === 'SLAVE' ? Infinity : role.replicatedOffset),
      }),
  },
  /** Consumers see messages before they are replicated. */
  SHOWS_UNREPLICATED: {
    store: (store) =>
      withOverrides(store, { setConfirmOffset: () => () => store.setConfirmOffset(store.writtenOffset) }),
  },
  /** A slave does not truncate the tail that its master lacks. */
  KEEPS_TAIL: { store: (store) => withOverrides(store, { truncateTo: () => () => {} }) },
  /** A slave reports offsets before it has written them. */
  REPORTS_UNWRITTEN: {
    store(store) {
      const listeners: (() => void)[] = [];
      const tellAtOnce = () => {
        for (const listener of listeners) listener();
      };
      return withOverrides(store, {
        safeOffset: () => store.maxPhyOffset,
        onProgress: () => (listener: () => void) => {
          listeners.push(listener);
          store.onProgress(listener);
        },
        appendRaw: () => (offset: number, data: Uint8Array) => {
          store.appendRaw(offset, data);
          tellAtOnce();
        },
      });
    },
  },
  /** A replication frame spans two epochs. */
  FRAME_SPANS_EPOCHS: {
    store: (store) => withOverrides(store, { readRaw: () => (offset: number) => store.readRaw(offset, 700) }),
  },
  /** Every replica is proposed for the SyncStateSet, even if it has not caught up. */
  JOINS_BEFORE_CAUGHT_UP: {
    client: (client, fullBrokerIds) =>
      withAlteredProposals(client, (request, send) => {
        const { syncStateSet, syncStateSetEpoch } = decodeSyncStateSet(Buffer.from(request.body!));
        const all = [...new Set([...syncStateSet, ...fullBrokerIds()])];
        return send({ ...request, body: encodeSyncStateSet({ syncStateSet: all, syncStateSetEpoch }) });
      }),
  },
  /** A master shrinks the SyncStateSet to itself before the controller has agreed. */
  SHRINKS_ALONE: {
    client: (client) =>
      withAlteredProposals(client, (request, send) => {
        const { syncStateSet, syncStateSetEpoch } = decodeSyncStateSet(Buffer.from(request.body!));
        const answer = send(request);
        if (syncStateSet.length > 1) return answer;
        answer.catch(() => {}); // Not waiting for the response is the injected defect.
        const body = encodeSyncStateSet({ syncStateSet, syncStateSetEpoch: syncStateSetEpoch + 1 });
        return Promise.resolve({ code: ResponseCode.SUCCESS, extFields: {}, body } as unknown as RemotingCommand);
      }),
  },
  /** A crash loses the epoch file, and with it the newest epoch. */
  FORGETS_EPOCH: { disk: { loses: /epochFileCheckpoint$/ } },
  /** Flushes report completion before the data is durable. */
  FLUSHES_LATER: { settings: { losesPower: true, flushDiskType: 'SYNC_FLUSH' }, disk: { liesAboutFlush: true } },
} as const satisfies Record<string, ReplicaDefect>;

export type ReplicaDefectName = keyof typeof replicaDefects;

/** Wraps a client so that its CONTROLLER_ALTER_SYNC_STATE_SET requests go through `alter`. */
function withAlteredProposals(
  client: InvokingClient,
  alter: (request: RequestInit, send: (request: RequestInit) => Promise<RemotingCommand>) => Promise<RemotingCommand>,
): InvokingClient {
  return {
    invokeOneway: (address, request, timeoutMs) => client.invokeOneway(address, request, timeoutMs),
    invoke: (address, request, timeoutMs) => {
      const send = (changed: RequestInit) => client.invoke(address, changed, timeoutMs);
      return request.code === RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET ? alter(request, send) : send(request);
    },
  };
}
