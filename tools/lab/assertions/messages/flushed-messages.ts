import { Inconclusive } from '../../../base/errors.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import { topic, type Trial } from '../../trial/trial.ts';
import { acknowledgingBrokerAddress } from '../roles/masters.ts';
import { logFolder } from '../replication/replica-logs.ts';
import { assertPreconditionReached } from '../situations.ts';

export function assertUnflushed(trial: Trial, isExpected: boolean): void {
  const { server } = trial.faults.lostMaster;
  const kept = keysInCommitLog(logFolder(trial, server), topic);
  const acknowledged = trial.traffic.ledger.attempts.filter(
    (attempt) => attempt.outcome === 'SEND_OK' && acknowledgingBrokerAddress(attempt) === server.ports[0].listens,
  );
  const missing = acknowledged.filter(({ key }) => !kept.has(key));
  const others = trial.traffic.ledger.tally.count('SEND_OK') - acknowledged.length;
  const seen = `the commit log of ${server.name} lacks ${missing.length} of ${countWithNoun(acknowledged.length, 'acknowledged message')}${others === 0 ? '' : `, and other replicas acknowledged ${others}`}`;
  trial.observe('unflushed', missing.length, seen);
  if (isExpected) return assertPreconditionReached(missing.length > 0, seen);
  assertPreconditionReached(acknowledged.length > 0, `${server.name} acknowledged nothing`);
  trial.history.assertProbe('flushed-acknowledgements', missing);
}

export function assertDeliveredWereFlushed(trial: Trial): void {
  const { server } = trial.faults.lostMaster;
  const kept = keysInCommitLog(logFolder(trial, server), topic);
  const given = trial.traffic.ledger.deliveries.filter(({ address }) => address === plannedAddress(server));
  if (given.length === 0) throw new Inconclusive(`No consumer read from ${server.name}.`);
  trial.history.assertProbe(
    'flushed-deliveries',
    given.filter(({ key }) => !kept.has(key)),
  );
}
