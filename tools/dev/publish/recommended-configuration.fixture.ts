// Starts the files that docs/concepts.md prints, without changing a byte, and checks what the page says of them.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import getPort from 'get-port';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import type { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { brokerAddressInRoute } from '../../../reference-impl/client/queues.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { createProcess, type LabProcess } from '../../lab/machine/processes.ts';
import type { Target } from '../../lab/targets/target.ts';
import { drainBrokerAs } from '../../lab/traffic/drain.ts';
import { recommendedSampleFiles } from './recommended-configuration.ts';

const namesrvAddress = '127.0.0.1:9876';
const controllerAddress = '127.0.0.1:9877';
const brokerAddresses = ['127.0.0.1:10911', '127.0.0.1:11911'];
const ports = [9876, 9877, 10_909, 10_911, 10_912, 11_909, 11_911, 11_912];
const group = 'broker-a';
/** Every broker has a topic with the name of its group. */
const queue = { topic: group, brokerName: group, queueId: 0 };
const deadline = { deadlineMs: 120_000, pollMs: 500 };

/** The reason to skip the test, if another server has a port of the files. The test must not talk to that server. */
export async function takenPort(): Promise<string | false> {
  for (const port of ports)
    if ((await getPort({ port })) !== port) return `port ${port} is in use: stop the server that listens there`;
  return false;
}

export async function assertPrintedFilesWork(target: Target): Promise<void> {
  await target.prepare();
  await using held = new AsyncDisposableStack();
  const folder = held.use(await temporaryFolder());
  const processes = recommendedSampleFiles.map((printed) => held.use(processOf(target, printed, folder.path)));
  const operator = held.use(
    createOperator({ namesrvAddrs: [namesrvAddress], release: 'new', log: silentLog, addressBook: directAddressBook }),
  );
  const [namesrv, ...brokers] = processes;
  await namesrv!.start();
  await until(
    'the controller leads',
    () => operator.controllerMetadata(controllerAddress),
    ({ isLeader }) => isLeader,
    deadline,
  );
  for (const broker of brokers) await broker.start();

  const { masterAddress } = await awaitBothInSync(operator);
  const slaveAddress = brokerAddresses.find((address) => address !== masterAddress)!;
  const master = brokers[brokerAddresses.indexOf(masterAddress)]!;
  const slave = brokers[brokerAddresses.indexOf(slaveAddress)]!;
  const send = async (address: string, body: string) =>
    (await operator.send(address, 'printed', queue, { body: Buffer.from(body) })).outcome.kind;
  const awaitSendOk = (address: string, body: string) =>
    until(
      `${address} acknowledges`,
      () => send(address, body),
      (kind) => kind === 'SEND_OK',
      deadline,
    );
  await awaitSendOk(masterAddress, 'first');

  slave.pause();
  // The master and the client both give up after 3 s, so either timeout can come first.
  const stalled = await send(masterAddress, 'while the slave is paused').catch((error: SwitchlabError) => error.code);
  assert.match(stalled, /^(FLUSH_SLAVE_TIMEOUT|REMOTING_TIMEOUT)$/);
  slave.resume();
  await awaitSendOk(masterAddress, 'after the pause');
  await awaitBothInSync(operator);

  const bodies = Array.from({ length: 100 }, (_, i) => `message ${i}`);
  for (const body of bodies) await awaitSendOk(masterAddress, body);
  await master.kill();
  const listedMaster = async () => brokerAddressInRoute(await operator.topicRoute(group), group, 0);
  await until('the slave is master', listedMaster, (address) => address === slaveAddress, deadline);
  await awaitSendOk(slaveAddress, 'with one copy');
  const from = { topic: group, brokerName: group, address: slaveAddress, consumer: 'printed' };
  const read = () => drainBrokerAs(({ body }) => body.toString(), operator, from);
  const served = await until('the last message is served', read, (all) => all.includes('with one copy'), deadline);
  assert.deepEqual(
    bodies.filter((body) => !served.includes(body)),
    [],
  );
}

async function awaitBothInSync(operator: Operator): Promise<{ masterAddress: string }> {
  const poll = async () => (await operator.syncStateSet(controllerAddress, [group])).get(group);
  const record = await until('both brokers are in sync', poll, (seen) => seen?.inSyncReplicas.length === 2, deadline);
  return { masterAddress: record!.masterAddress! };
}

/** A server gets a copy of its file, because RocketMQ may rewrite it. */
function processOf(
  target: Target,
  { role, file }: (typeof recommendedSampleFiles)[number],
  parent: string,
): LabProcess {
  const { name, base } = path.parse(file);
  const folder = path.join(parent, name);
  const configFile = path.join(folder, base);
  mkdirSync(folder);
  copyFileSync(path.join(projectRoot, file), configFile);
  const launch = target.launch({ role, folder, configFile, hosts: {}, dials: {}, tls: [] });
  for (const [needed, text] of Object.entries(launch.files)) writeFileSync(needed, text);
  return createProcess({
    ...launch,
    name,
    workingFolder: folder,
    logFile: path.join(folder, 'output.log'),
    isReady: () => Promise.resolve(true),
    note: () => undefined,
  });
}
