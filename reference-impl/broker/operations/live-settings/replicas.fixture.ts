import { once } from 'node:events';
import { connect } from 'node:net';
import { encodeClassicReport } from '../../../ha/classic-frames.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { sendFields, until } from '../../test-broker.fixture.ts';
import { answersWithin, type LiveSettingsBroker, type SettingProbe, type SettingCase } from './setting-case.fixture.ts';

// Cases for sends that wait for slaves, and for replication to a fake slave that stores nothing.

/** The size of a transfer header: offset i64, size i32. */
const headerBytes = 12;

/** Connects a fake slave that requests the whole log, and waits for the first frame. */
async function slaveOf({ address }: LiveSettingsBroker) {
  const [host, port] = address.split(':');
  const socket = connect(Number(port) + 1, host);
  /** The body size of each frame. 0 is a heartbeat. */
  const frames: number[] = [];
  let received = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    while (received.length >= headerBytes) {
      const size = received.readInt32BE(8);
      if (received.length < headerBytes + size) return;
      frames.push(size);
      received = received.subarray(headerBytes + size);
    }
  });
  await once(socket, 'connect');
  socket.write(encodeClassicReport(0));
  await until(
    () => frames.length > 0,
    () => 'no frame',
  );
  return { socket, frames, [Symbol.dispose]: () => void socket.destroy() };
}

/** Observes a caught-up slave's connection for ten seconds, and until the next message arrives. */
async function tenSeconds(lab: LiveSettingsBroker) {
  using slave = await slaveOf(lab);
  const { socket, frames } = slave;
  const logEnd = async () => {
    const { table } = JSON.parse(String((await lab.ask(RequestCode.GET_BROKER_RUNTIME_INFO)).body)) as {
      table: { commitLogMaxOffset: string };
    };
    return Number(table.commitLogMaxOffset);
  };
  const has = () => frames.reduce((sum, size) => sum + size, 0);
  const describe = () => `has ${has()}`;
  let end = await logEnd();
  await until(() => has() === end, describe);
  const seen = frames.length;
  for (let i = 0; i < 10; i++) lab.clock.advance(1000);
  await lab.send('T');
  end = await logEnd();
  await until(() => socket.closed || has() === end, describe);
  return { heartbeats: frames.slice(seen).filter((size) => size === 0).length, isClosed: socket.closed };
}
const heartbeats: SettingProbe = async (lab) => (await tenSeconds(lab)).heartbeats;
const isClosed: SettingProbe = async (lab) => (await tenSeconds(lab)).isClosed;

const firstFrame: SettingProbe = async (lab) => {
  using slave = await slaveOf(lab);
  return Math.min(slave.frames[0]!, 500);
};
const inSync: SettingProbe = async (lab) => {
  using _slave = await slaveOf(lab);
  const { body } = await lab.ask(RequestCode.GET_BROKER_HA_STATUS);
  return (JSON.parse(String(body)) as { inSyncSlaveNums: number }).inSyncSlaveNums;
};

const send: SettingProbe = async (lab) => (await lab.send('T')).code;
/** Probe: the response code of a send, with the clock advanced five seconds while it is pending. */
export const delayedSendProbe: SettingProbe = async (lab) => {
  const sent = lab.send('T');
  await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'Ten', queueId: '0' });
  lab.clock.advance(5000);
  return (await sent).code;
};
const isSentInASecond: SettingProbe = (lab) =>
  answersWithin(lab, 1000, RequestCode.SEND_MESSAGE_V2, sendFields('T', '', {}), 'b');
/** Probe: whether a send completes without waiting for a slave that acknowledges nothing. */
const isSentAtOnce: SettingProbe = async (lab) => {
  using _slave = await slaveOf(lab);
  return answersWithin(lab, 0, RequestCode.SEND_MESSAGE_V2, sendFields('T', '', {}), 'b');
};

const alone = 'brokerRole=SYNC_MASTER\ninSyncReplicas=2';

export const replicaRows: readonly SettingCase[] = [
  { set: 'brokerRole=SLAVE', look: send, before: 0, now: 2 },
  { at: 'old', set: 'brokerRole=SLAVE', look: send, before: 0, now: 14 },
  { at: 'old', set: 'brokerRole=SYNC_MASTER', look: send, before: 0, now: 11 },
  { given: 'brokerRole=SYNC_MASTER', set: 'inSyncReplicas=2', look: delayedSendProbe, before: 0, now: 12 },
  { given: alone, set: 'slaveTimeout=500', look: isSentInASecond, before: false, now: true },
  { at: 'acting', given: alone, set: 'enableAutoInSyncReplicas=true', look: send, before: 1, now: 0 },
  {
    at: 'acting',
    given: `${alone}\nenableAutoInSyncReplicas=true`,
    set: 'minInSyncReplicas=2',
    look: send,
    before: 0,
    now: 1,
  },
  {
    at: 'old',
    given: 'brokerRole=SYNC_MASTER',
    set: 'haSlaveFallbehindMax=1',
    look: isSentAtOnce,
    before: false,
    now: true,
  },
  { set: 'haMaxGapNotInSync=1', look: inSync, before: 1, now: 0 },
  { set: 'haTransferBatchSize=100', look: firstFrame, before: 500, now: 100 },
  { given: 'haFlowControlEnable=true', set: 'maxHaTransferByteInSecond=100', look: firstFrame, before: 500, now: 100 },
  { given: 'maxHaTransferByteInSecond=100', set: 'haFlowControlEnable=true', look: firstFrame, before: 500, now: 100 },
  { set: 'haSendHeartbeatInterval=1000', look: heartbeats, before: 1, now: 10 },
  { set: 'haHousekeepingInterval=3000', look: isClosed, before: false, now: true },
];
