// Compares the output of each check with the runbook's expectation, as an operator would.
import { setTimeout as delay } from 'node:timers/promises';

/** The servers of one broker group, by address, and a way to run the printed command against them. */
export interface CheckContext {
  readonly group: string;
  readonly release: string;
  readonly master: string;
  readonly slave: string;
  /** The running controllers. */
  readonly controllers: readonly string[];
  /**
   * Runs the command and returns its standard output; null if the command failed.
   * @param address replaces the broker or controller in the command. Default: the slave, or the last controller
   * @param run `again`: a second run, after the first; `noted`: the run in the first state of the cluster
   */
  readonly run: (address?: string, run?: 'again' | 'noted') => Promise<string | null>;
  /** Lists a folder of the master's store. */
  readonly listStore: (folder: string) => string[];
}

interface Expectation {
  /** The commands whose output `isMet` can interpret. */
  readonly commands: readonly string[];
  readonly isMet: (console: CheckContext) => Promise<boolean>;
}

export const testUserName = 'billing';

const brokerStatus = 'brokerStatus -b {broker}';
const consumeStats = 'brokerConsumeStats -b {broker}';
const clusterList = 'clusterList -n {namesrv}';
const metadata = 'getControllerMetaData -a {controller}';
const syncStateSet = 'getSyncStateSet -a {controller} -b {group}';

const rowsOf = (output: string | null) => (output ?? '').split('\n').map((line) => line.trim().split(/\s+/));
const field = (output: string | null, name: string) =>
  rowsOf(output)
    .find(([first]) => first === name)
    ?.at(-1);
const logEnd = (output: string | null) => Number(field(output, 'commitLogMaxOffset'));
const isAddress = (text: string | undefined) => /:\d+$/.test(text ?? '');

/** The Consumer Offset of each row of `brokerConsumeStats`, by topic, group and queue. */
function consumerOffsets(output: string | null): Map<string, number> {
  const rows = rowsOf(output).filter((row) => /^\d+$/.test(row[5] ?? ''));
  return new Map(rows.map(([topic, group, , queue, , offset]) => [`${topic} ${group} ${queue}`, Number(offset)]));
}

function hasOffsetsOf(wanted: string | null, output: string | null): boolean {
  const expected = consumerOffsets(wanted);
  const actual = consumerOffsets(output);
  return expected.size > 0 && [...expected].every(([queue, offset]) => (actual.get(queue) ?? -1) >= offset);
}

const listed = async ({ group, run }: CheckContext) => rowsOf(await run()).filter(([, name]) => name === group);

async function responds({ run, release }: CheckContext): Promise<boolean> {
  const output = await run();
  if (output?.includes('#Cluster Name') || output?.includes('#ControllerGroup')) return true;
  return field(output, 'brokerVersionDesc') === `V${release.replaceAll('.', '_')}`;
}

/**
 * Replaces the runbook's minute. It is longer than a send that times out, and than two transaction checks of the tuned
 * profile.
 */
const quietMs = 8000;

async function isNotWritten({ run, master }: CheckContext): Promise<boolean> {
  const status = await run(master);
  await delay(quietMs);
  return logEnd(status) === logEnd(await run(master, 'again'));
}

async function holdsNothingBack(context: CheckContext): Promise<boolean> {
  const status = await context.run(context.master);
  const isDelivered = (queueId: string) =>
    /^(\d+),\1$/.test(field(status, `scheduleMessageOffset_${Number(queueId) + 1}`) ?? '');
  return (await isNotWritten(context)) && context.listStore('consumequeue/SCHEDULE_TOPIC_XXXX').every(isDelivered);
}

export const expectations = {
  serves: { commands: [brokerStatus, metadata, clusterList], isMet: responds },
  'another serves': { commands: [metadata, clusterList], isMet: responds },
  online: {
    commands: [clusterList],
    async isMet(console) {
      const ids = new Map((await listed(console)).map(([, , id, address]) => [address, id]));
      return ids.get(console.master) === '0' && ids.has(console.slave);
    },
  },
  acknowledged: {
    commands: [clusterList],
    isMet: async (console) => (await listed(console)).some((row) => Number.parseFloat(row[5]!) > 0),
  },
  'writes forbidden': {
    commands: ['topicRoute -n {namesrv} -t SELF_TEST_TOPIC'],
    isMet: async ({ run, group }) => new RegExp(`"brokerName":"${group}",\\s*"perm":4`).test((await run()) ?? ''),
  },
  'not written': { commands: [brokerStatus], isMet: isNotWritten },
  aligned: {
    commands: [brokerStatus],
    isMet: async ({ run, master, slave }) => logEnd(await run(master)) === logEnd(await run(slave)),
  },
  'caught up': {
    commands: [brokerStatus],
    isMet: async ({ run, master, slave }) => logEnd(await run(master)) <= logEnd(await run(slave)),
  },
  'queues built': {
    commands: [brokerStatus],
    isMet: async ({ run, master, slave }) =>
      logEnd(await run(master)) <= logEnd(await run(slave)) && field(await run(slave), 'dispatchBehindBytes') === '0',
  },
  'nothing pending': { commands: [brokerStatus], isMet: holdsNothingBack },
  drained: {
    commands: [consumeStats],
    isMet: async ({ run, master, slave }) =>
      [await run(master), await run(slave)].every((output) => /^Diff Total: 0$/m.test(output ?? '')),
  },
  'offsets copied': {
    commands: [consumeStats],
    isMet: async ({ run, master, slave }) => hasOffsetsOf(await run(master), await run(slave)),
  },
  'offsets kept': {
    commands: [consumeStats],
    isMet: async ({ run, master }) => hasOffsetsOf(await run(master, 'noted'), await run(master)),
  },
  elected: { commands: [syncStateSet], isMet: async ({ run, master }) => field(await run(), '#MasterAddr') === master },
  'master elected': {
    commands: [syncStateSet],
    isMet: async ({ run }) => isAddress(field(await run(), '#MasterAddr')),
  },
  'in the SyncStateSet': {
    commands: [syncStateSet],
    isMet: async ({ run, slave }) =>
      ((await run()) ?? '')
        .split('\n')
        .some((line) => line.startsWith('InSyncReplica') && line.includes(slave) && line.includes('alive=true')),
  },
  'group unknown': { commands: [syncStateSet], isMet: async ({ run }) => (await run())?.includes('Replica') === false },
  led: {
    commands: [metadata],
    async isMet({ run, controllers }) {
      const outputs = await Promise.all(controllers.map((address) => run(address)));
      const [leader, ...others] = new Set(outputs.map((output) => field(output, '#ControllerLeaderAddress')));
      return others.length === 0 && controllers.includes(leader!);
    },
  },
  'accounts accepted': {
    commands: ['listUser -b {broker}'],
    isMet: async ({ run, master }) => field(await run(master), testUserName) !== undefined,
  },
  'permission listed': {
    commands: ['listAcl -b {broker}'],
    isMet: async ({ run, master }) =>
      rowsOf(await run(master)).some((row) => row[0] === `User:${testUserName}` && /\bGet\b/.test(row.join(' '))),
  },
} satisfies Record<string, Expectation>;

export type Claim = keyof typeof expectations;
