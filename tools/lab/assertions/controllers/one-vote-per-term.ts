import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { DLedgerCode } from '../../../../reference-impl/remoting/codes.ts';
import { createRemotingServer } from '../../../../reference-impl/remoting/server.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { NotYet, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

interface VoteRequest {
  /** The sender. `remoteId` is the receiver, and `leaderId` the candidate. */
  readonly localId: string;
  readonly remoteId: string;
  readonly leaderId: string;
  readonly term: number;
}

/**
 * Asserts that a candidate, which has voted for itself, grants no second vote in its term. The lab impersonates a
 * stopped controller, captures the candidate's vote request, and requests its vote in the same term.
 */
export async function assertOneVotePerTerm(trial: Trial, server: PlannedServer): Promise<void> {
  const absent = controllerToImpersonate(trial);
  const { host, port } = parseAddress(absent.ports[0].listens);
  const listener = createRemotingServer({ release: 'new', log: silentLog, bindAddress: host, port });
  let received: VoteRequest | null = null;
  // Send no response, like a controller that is down.
  listener.handle(DLedgerCode.VOTE, ({ body }) => void (received = JSON.parse(String(body)) as VoteRequest));
  await listener.start();
  try {
    const poll = async () => {
      if (received === null) throw new NotYet(`${server.name} has not requested a vote.`);
      const { localId: candidate, remoteId: voter } = received;
      const request = { ...received, localId: voter, remoteId: candidate, leaderId: voter };
      const { body } = await trial.ask(server, { code: DLedgerCode.VOTE, body: Buffer.from(JSON.stringify(request)) });
      return { term: request.term, ...(JSON.parse(String(body)) as { readonly voteResult: string }) };
    };
    // Keep polling on any other result, which means that the term has changed or that the controller still knows a
    // leader.
    const isDecided = ({ voteResult }: { voteResult: string }) =>
      ['ACCEPT', 'REJECT_ALREADY_VOTED'].includes(voteResult);
    const { term, voteResult } = await until(
      `${server.name} is asked for its vote`,
      poll,
      isDecided,
      { ...trial.within('switch'), expected: `${server.name} grants or refuses a second vote in its own term` },
      (seen) => `it answered ${seen.voteResult} in term ${seen.term}`,
    );
    const text = `${server.name} requested votes in term ${term}, and answered ${voteResult} to another candidate's vote request`;
    trial.history.assertProbe('second-vote', voteResult === 'ACCEPT' ? [{ controller: server.name, term }] : []);
    trial.observe('vote', voteResult, text);
  } finally {
    await listener.stop();
  }
}

/**
 * Picks a stopped controller to impersonate, if possible not the last leader. That leader's followers have voted for
 * it, and may repeat their vote as long as they stay in its term.
 */
function controllerToImpersonate({ cluster, controllers }: Trial): PlannedServer {
  // Exclude paused controllers, because they still hold their port.
  const stopped = controllers.filter(({ name }) => !['running', 'paused'].includes(cluster.process(name).state));
  if (stopped.length === 0)
    throw new ScenarioError('This step needs a controller that is down: add "And 2 controllers are killed".');
  const leader = cluster.observer.history.findLast((event) => event.kind === 'record')?.controller;
  return stopped.find(({ name }) => name !== leader) ?? stopped[0]!;
}
