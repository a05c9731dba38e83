import { ConditionFailure, ScenarioError } from '../../../base/errors.ts';
import { secondsText } from '../../../base/text/units.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import type { SendAttempt } from '../../judge/history/ledger.ts';
import { conclusiveStreak } from '../../judge/invariants/sends.ts';
import { clientsName } from '../../cluster/plan-links.ts';
import { faults } from '../../faults/faults.ts';
import { describeSends } from '../../traffic/descriptions.ts';
import { siteArea } from '../../trial/areas.ts';
import type { Trial } from '../../trial/trial.ts';
import { isAcknowledgedByOtherBroker } from '../roles/masters.ts';
import type { TimedEvent } from '../../judge/history/events.ts';

/** The sends of the clients in a site, or of all clients. */
export function sendsFromSite(trial: Trial, site: string | null): readonly SendAttempt[] {
  return trial.traffic.attemptsOf(site === null ? null : clientsName(site));
}

/** Returns the time at which the latest fault of a server or link was injected. */
export function lastFaultMs({ cluster }: Trial): number {
  const isFault = (event: TimedEvent) =>
    event.kind === 'request' ||
    (event.kind === 'fault' && event.what === 'begins') ||
    (event.kind === 'link' && event.what !== 'healed');
  const fault = cluster.observer.history.findLast(isFault);
  if (fault === undefined) throw new ScenarioError('This step refers to a fault, but no earlier step causes one.');
  return fault.atMs;
}

/** Waits until the clients in a site get a series of acknowledgements for new sends. */
export async function awaitSiteWrites(trial: Trial, site: string): Promise<void> {
  const sends = sendsSinceNow(trial, site);
  await until(
    `clients in ${site} can write`,
    sends,
    (all) => all.filter(isAcknowledged).length >= conclusiveStreak,
    { ...trial.within('switch'), id: 'site-writes' },
    (all) => describeSends(all.slice(-conclusiveStreak)),
  );
  trial.observe('writes', true, `clients in ${site} can write`);
}

/** Asserts that the clients in a site send, and get no acknowledgement for longer than a failover takes. */
export async function assertSiteCannotWrite(trial: Trial, site: string): Promise<void> {
  const sends = sendsSinceNow(trial, site);
  const describe = (all: readonly SendAttempt[]) => describeSends(all.slice(-conclusiveStreak));
  await until(`clients in ${site} try to write`, sends, ({ length }) => length > 0, trial.within('switch'), describe);
  const deadline = { ...trial.within('quiet'), id: 'site-cannot-write' };
  await assertHoldsThroughout(
    `clients in ${site} cannot write`,
    sends,
    (all) => !all.some(isAcknowledged),
    deadline,
    describe,
  );
  trial.observe('writes', false, `clients in ${site} cannot write`);
}

/** Asserts a recovery objective: the time from the master's fault to the first acknowledgement by another replica. */
export async function assertFailoverWithin(trial: Trial, limitMs: number): Promise<void> {
  const { server, name, atMs } = trial.faults.lostMaster;
  const { attempts } = trial.traffic.ledger;
  const first = () =>
    attempts.find((row) => row.answeredMs >= atMs && isAcknowledgedByOtherBroker(row, server)) ?? null;
  const expected = `another replica accepts writes within ${limitMs / 1000} s`;
  // Wait beyond the objective, so that a failure says by how much it was missed.
  const deadline = { deadlineMs: limitMs + trial.within('switch').deadlineMs, id: 'recovery-objective', expected };
  const describe = () => `none did: ${describeSends(attempts.slice(-conclusiveStreak))}`;
  const stored = await until('another replica accepts writes', first, (row) => row !== null, deadline, describe);
  const tookMs = stored!.answeredMs - atMs;
  const { keys, name: profile } = trial.options.profile;
  const timeouts = Object.keys(keys.broker).length === 0 ? '' : `, with timeouts shortened by the profile ${profile}`;
  const seen = `the first was acknowledged ${secondsText(tookMs)} after the master ${faults[name].what}${timeouts}`;
  trial.observe('recovery objective', tookMs, `another replica accepts writes: ${seen}`);
  if (tookMs > limitMs)
    throw new ConditionFailure(`Expected that ${expected}, but ${seen}.`, {
      id: 'recovery-objective',
      expected,
      seen,
      isLate: true,
    });
}

function sendsSinceNow(trial: Trial, site: string): () => SendAttempt[] {
  // Validate the site's name: this call throws if the site does not exist.
  siteArea(trial, site);
  const fromMs = Date.now();
  return () => sendsFromSite(trial, site).filter(({ sentMs }) => sentMs >= fromMs);
}

function isAcknowledged({ outcome }: SendAttempt): boolean {
  return outcome === 'SEND_OK';
}
