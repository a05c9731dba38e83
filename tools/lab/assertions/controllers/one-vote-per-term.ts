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
 * Asserts that a candidate votes for at most one controller in its term. The lab impersonates the stopped controllers,
 * captures the candidate's vote request, and requests its vote for each of them in the same term.
 */
export async function assertOneVotePerTerm(trial: Trial, server: PlannedServer): Promise<void> {
  const stopped = stoppedControllers(trial);
  const { host, port } = parseAddress(stopped[0]!.ports[0].listens);
  const listener = createRemotingServer({ release: 'new', log: silentLog, bindAddress: host, port });
  let received: VoteRequest | null = null;
  // Send no response, like a controller that is down.
  listener.handle(DLedgerCode.VOTE, ({ body }) => void (received = JSON.parse(String(body)) as VoteRequest));
  await listener.start();
  try {
    const poll = async () => {
      const captured = received;
      if (captured === null) throw new NotYet(`${server.name} has not requested a vote.`);
      const results: string[] = [];
      for (const rival of stopped) results.push(await requestVote(trial, server, rival, captured));
      return { term: captured.term, results };
    };
    // Keep polling on any other result, which means that the term has changed or that the controller still knows a
    // leader.
    const isDecided = ({ results }: { results: readonly string[] }) =>
      results.every((result) => ['ACCEPT', 'REJECT_ALREADY_VOTED'].includes(result));
    const { term, results } = await until(
      `${server.name} is asked for its vote`,
      poll,
      isDecided,
      { ...trial.within('switch'), expected: `${server.name} grants or refuses a second vote in its own term` },
      (seen) => `it answered ${seen.results.join(' and ')} in term ${seen.term}`,
    );
    // Only the last leader is known to have voted for itself. A follower may have voted for any other controller, even
    // one that lost the election, and may repeat that vote as long as it stays in the term.
    const { lastLeader } = trial.cluster.observer;
    const votes = results.filter((result) => result === 'ACCEPT').length + Number(lastLeader === server.name);
    const text = `${server.name} requested votes in term ${term}, and answered ${results.join(' and ')} to the other candidates`;
    trial.history.assertProbe('second-vote', votes > 1 ? [{ controller: server.name, term }] : []);
    trial.observe('vote', results.join(' '), text);
  } finally {
    await listener.stop();
  }
}

/** Requests the vote of `server` for `rival`, with the term and the log of the server's own request. */
async function requestVote(
  trial: Trial,
  server: PlannedServer,
  rival: PlannedServer,
  captured: VoteRequest,
): Promise<string> {
  const rivalId = String(trial.cluster.configOf(rival).controllerDLegerSelfId);
  const request = { ...captured, localId: rivalId, remoteId: captured.localId, leaderId: rivalId };
  const { body } = await trial.ask(server, { code: DLedgerCode.VOTE, body: Buffer.from(JSON.stringify(request)) });
  return (JSON.parse(String(body)) as { readonly voteResult: string }).voteResult;
}

function stoppedControllers({ cluster, controllers }: Trial): PlannedServer[] {
  // Exclude paused controllers, because they still hold their port.
  const stopped = controllers.filter(({ name }) => !['running', 'paused'].includes(cluster.process(name).state));
  if (stopped.length === 0)
    throw new ScenarioError('This step needs a controller that is down: add "And 2 controllers are killed".');
  return stopped;
}
