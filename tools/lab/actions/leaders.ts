import { DLedgerCode } from '../../../reference-impl/remoting/codes.ts';
import { ScenarioError } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { ControllerRecordCheck } from '../assertions/controllers/controller-record.ts';
import { awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitListedAsMaster } from '../assertions/roles/masters.ts';
import { plannedAddress, dledgerAddressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { resolveHostOrSite } from '../trial/areas.ts';
import type { Trial } from '../trial/trial.ts';
import { leadingController, resolveServers } from '../trial/who.ts';

/** Elects a replica in the named host or site, unless the master is there already. */
export async function moveMasterIntoArea(trial: Trial, phrase: string): Promise<void> {
  const { name, servers } = resolveHostOrSite(trial, phrase);
  const master = await trial.master();
  if (servers.includes(master)) return;
  const next = trial.electable.find((replica) => servers.includes(replica));
  if (next === undefined || trial.mode === 'fixed')
    throw new ScenarioError(`${name} has no replica of ${trial.group} that can be elected.`);
  if (trial.mode === 'dledger') {
    if (twinOf(trial, master, servers) !== undefined) return swapInto(trial, phrase, master);
    await transferLeadership(trial, next);
  } else {
    await storeOneMessage(trial);
    await trial.with(ControllerRecordCheck).moveMaster(next);
  }
  await awaitListedAsMaster(trial, next);
  await awaitGroupOnline(trial);
}

/**
 * Makes a replica master as an operator would: by DLedger's leadership transfer, or by the controllers' electMaster.
 */
export async function electAsOperator(trial: Trial, next: PlannedServer): Promise<void> {
  if (trial.mode !== 'dledger') {
    await trial.with(ControllerRecordCheck).moveMaster(next);
    return;
  }
  await transferLeadership(trial, next);
  await awaitListedAsMaster(trial, next);
  await awaitGroupOnline(trial);
}

/**
 * Writes a message so that the current epoch is not empty when the master is moved. An empty epoch triggers a bug of
 * Apache's releases that is rare in production. Every broker has the topic that is named after its group.
 */
async function storeOneMessage(trial: Trial): Promise<void> {
  const queue = { topic: trial.group, brokerName: trial.group, queueId: 0 };
  const message = { body: Buffer.from('before the master is moved') };
  const { outcome } = await trial.operator.send(plannedAddress(await trial.master()), 'placement', queue, message);
  trial.observe('placed', outcome.kind, `a send before the master is moved ended with ${outcome.kind}`);
  await awaitCaughtUp(trial);
}

export async function moveControllerLeaderIntoArea(trial: Trial, phrase: string): Promise<void> {
  swapInto(trial, phrase, await leadingController(trial));
}

/**
 * Puts the leader of a Raft group into a host or site. The lab cannot choose the winner of an election, so this
 * function swaps the leader's placement with that of an identically configured member in that host or site.
 */
function swapInto(trial: Trial, phrase: string, leader: PlannedServer): void {
  const { name, servers } = resolveHostOrSite(trial, phrase);
  const { placement } = trial.cluster;
  if (servers.includes(leader)) return;
  if (trial.faults.all.length > 0 || trial.cluster.links.some(({ fault }) => fault !== 'none'))
    throw new ScenarioError(`This step places the leading ${leader.role}, so it must come before the first fault.`);
  const twin = twinOf(trial, leader, servers);
  if (twin === undefined)
    throw new ScenarioError(`${name} has no ${leader.role} with the same settings as the leading one.`);
  placement.swap(leader.process, twin.process);
  trial.observe('placed', leader.process, `${leader.process} leads, and takes the place of ${twin.process} in ${name}`);
}

function twinOf(
  { cluster: { placement } }: Trial,
  leader: PlannedServer,
  among: readonly PlannedServer[],
): PlannedServer | undefined {
  return among.find(
    ({ process, member }) =>
      member?.group === leader.member?.group && placement.of(process).kind === placement.of(leader.process).kind,
  );
}

const dledgerSuccess = 200;
const termsMax = 100;

/**
 * Asks the leader of a DLedger group to transfer leadership to `next`. The request must name the current term, which no
 * response reveals, so every term is tried in turn.
 */
async function transferLeadership(trial: Trial, next: PlannedServer): Promise<void> {
  const idOf = ({ member }: PlannedServer) => `n${member!.index}`;
  const transfer = async () => {
    const leader = await trial.master();
    const request = { group: trial.group, remoteId: idOf(leader), transferId: idOf(leader), transfereeId: idOf(next) };
    if (leader === next) return true;
    for (let term = 0; term < termsMax; term++) {
      const body = Buffer.from(JSON.stringify({ ...request, term }));
      const response = await trial.ask(
        leader,
        { code: DLedgerCode.LEADERSHIP_TRANSFER, body },
        dledgerAddressOf(leader),
      );
      if ((JSON.parse(response.body?.toString() ?? '{}') as { code?: number }).code === dledgerSuccess) return true;
    }
    return false;
  };
  await until(
    `${next.name} takes over as leader`,
    transfer,
    Boolean,
    trial.within('switch'),
    () => 'the leader refused',
  );
}

/**
 * Waits until the server that `who` names, such as the master, is in the named host or site. This function moves no
 * server.
 */
export async function awaitRoleInArea(trial: Trial, who: string, phrase: string): Promise<void> {
  const { name, servers } = resolveHostOrSite(trial, phrase);
  await until(
    `${who} is in ${name}`,
    async () => (await resolveServers(trial, who))[0]!,
    (server) => servers.includes(server),
    trial.within('switch'),
    (server) => `it was ${server.name}, on host ${trial.cluster.placement.of(server.process).host}`,
  );
}
