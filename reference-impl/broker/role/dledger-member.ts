import { listenHostFor, parseAddress, splitAddressesUntrimmed } from '../../base/address.ts';
import { steadyClock } from '../../base/clock.ts';
import { seededRandom } from '../../base/random.ts';
import { brokerDLedgerMembers } from '../../config/broker.ts';
import type { DLedgerMembers } from '../../config/members.ts';
import { RaftDriver } from '../../dledger/driver.ts';
import { handleDLedgerAdminRequests } from '../../dledger/client-protocol.ts';
import { handlePeerRequests, createPeerSender, createTransferSender } from '../../dledger/peers.ts';
import { raftHeartbeatOverrideMs, raftTimings } from '../../dledger/timings.ts';
import type { RaftStatus } from '../../raft/node.ts';
import type { RaftOptions } from '../../raft/options.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { createRemotingServer } from '../../remoting/server.ts';
import type { RemotingClient, RemotingServer } from '../../remoting/types.ts';
import type { DLedgerLog } from '../../store/dledger/dledger-log.ts';
import type { RoleDependencies } from './types.ts';

/**
 * Makes the broker's store a member of its DLedger group: serves the DLedger port, runs Raft, and sets the confirm
 * offset.
 */
export class DLedgerMember {
  readonly #dependencies: RoleDependencies;
  readonly #driver: RaftDriver;
  readonly #server: RemotingServer;
  /**
   * A client without TLS, used in release 4.9, whose members never use TLS with each other. A 4.9 group that enforces
   * TLS therefore cannot elect a leader.
   */
  readonly #plainClient: RemotingClient | null;

  constructor(dependencies: RoleDependencies, log: DLedgerLog) {
    const { config, store, release, tls, addressBook } = dependencies;
    const { dLegerGroup, mappedFileSizeCommitLog, serverChannelMaxIdleTimeSeconds: idleSeconds } = config();
    const members = brokerDLedgerMembers(config());
    const timings = raftTimings(raftHeartbeatOverrideMs());
    const raft: RaftOptions = {
      group: dLegerGroup,
      selfId: members.selfId,
      peerIds: [...members.peers.keys()],
      segmentBytes: mappedFileSizeCommitLog,
      timings,
      random: seededRandom(process.pid ^ steadyClock.nowMs()),
      kind: 'COMMIT_LOG',
    };
    const partLog = dependencies.log.child({ part: 'dledger' });
    this.#plainClient =
      release === 'old' && tls?.client ? createRemotingClient({ release, log: partLog, addressBook }) : null;
    const client = this.#plainClient ?? dependencies.client;
    this.#dependencies = dependencies;
    this.#driver = new RaftDriver({
      raft,
      store: log,
      clock: steadyClock,
      log: partLog,
      send: createPeerSender(client, members.peers, timings.requestTimeoutMs, partLog),
      apply() {},
      applied: (index) => store.setConfirmOffset(log.endOf(index)),
      schedule: setImmediate,
      sendTransfer: createTransferSender(client, members.peers, 2 * timings.requestTimeoutMs, partLog),
      preferredLeaderIds: splitAddressesUntrimmed(config().preferredLeaderId),
    });
    log.appendedBy(this.#driver);
    this.#server = createRemotingServer({
      release,
      log: partLog,
      idleSeconds,
      tls: tls?.server,
      ...listening(members, config().bindAddress),
    });
    handlePeerRequests(this.#server, this.#driver);
    handleDLedgerAdminRequests(this.#server, {
      ...members,
      group: dLegerGroup,
      log,
      status: () => this.#driver.status,
    });
  }

  get status(): RaftStatus {
    return this.#driver.status;
  }

  /** Registers a listener for changes of role, leader, term or readiness. */
  onStatus(listener: () => void): void {
    this.#driver.onStatus(listener);
  }

  /** Starts listening and joins the group. Rejects with PORT_IN_USE. */
  async start(): Promise<void> {
    await this.#server.start();
    this.#driver.start();
  }

  async stop(): Promise<void> {
    await this.#server.stop();
    await this.#driver.stop();
    await this.#plainClient?.close();
    this.#dependencies.log.debug({}, 'left the DLedger group');
  }
}

/**
 * Returns the address and port to listen on. Apache's DLedger binds to all interfaces; this server binds to the
 * member's own address, unless `bindAddress` asks for all.
 */
function listening({ selfAddress }: DLedgerMembers, configured: string): { bindAddress: string; port: number } {
  const { host, port } = parseAddress(selfAddress);
  return { bindAddress: configured === '0.0.0.0' ? configured : listenHostFor(host), port };
}
