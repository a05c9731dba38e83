import type { AddressBook } from '../base/address.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { createRemotingClient } from '../remoting/client.ts';
import type { Account, ClientTls, RemotingCommand, RequestInit } from '../remoting/types.ts';
import { type AccountCalls, createAccountCalls } from './account-calls.ts';
import { type BrokerCalls, createBrokerCalls } from './broker-calls.ts';
import { callTimeoutMs } from './call.ts';
import { type ConfigCalls, createConfigCalls } from './config-calls.ts';
import { type ControllerCalls, createControllerCalls } from './controller-calls.ts';
import { createGroupCalls, type GroupCalls } from './group-calls.ts';
import { createNamesrvCalls, type NamesrvCalls } from './namesrv-calls.ts';
import { createOffsetCalls, type OffsetCalls } from './offset-calls.ts';
import { createNamesrvAdminCalls, type NamesrvAdminCalls } from './namesrv-admin-calls.ts';
import { createPopCalls, type PopCalls } from './pop-calls.ts';
import { createSendCalls, type SendCalls } from './send-calls.ts';
import { createUserCalls, type UserCalls } from './user-calls.ts';

export interface BaseClientOptions {
  /** `host:port` addresses, tried in order until one responds. */
  readonly namesrvAddrs: readonly string[];
  /** The release whose version number the frames carry. */
  readonly release: Release;
  readonly log: Log;
  readonly addressBook: AddressBook;
  /** This option and the next three are described in `RemotingClientOptions`. */
  readonly unref?: boolean;
  readonly account?: Account | null;
  readonly localAddress?: string;
  readonly tls?: ClientTls | null;
}

/** An admin client with all the requests that tools need, like `DefaultMQAdminExt`. */
export interface Operator
  extends NamesrvCalls,
    NamesrvAdminCalls,
    BrokerCalls,
    GroupCalls,
    OffsetCalls,
    SendCalls,
    PopCalls,
    ControllerCalls,
    ConfigCalls,
    AccountCalls,
    UserCalls,
    AsyncDisposable {
  /** Sends any request, and returns the response regardless of its code. */
  ask(address: string, request: RequestInit): Promise<RemotingCommand>;
  close(): Promise<void>;
}

/** Creates an admin client. It connects lazily, on the first call. */
export function createOperator({ namesrvAddrs, ...client }: BaseClientOptions): Operator {
  const { release } = client;
  const remoting = createRemotingClient(client);
  const close = () => remoting.close();
  return {
    ...createNamesrvCalls(remoting, namesrvAddrs),
    ...createNamesrvAdminCalls(remoting),
    ...createBrokerCalls(remoting),
    ...createGroupCalls(remoting, release),
    ...createOffsetCalls(remoting),
    ...createSendCalls(remoting, release),
    ...createPopCalls(remoting),
    ...createControllerCalls(remoting),
    ...createConfigCalls(remoting),
    ...createAccountCalls(remoting),
    ...createUserCalls(remoting),
    ask: (address, request) => remoting.invoke(address, request, callTimeoutMs),
    close,
    [Symbol.asyncDispose]: close,
  };
}
