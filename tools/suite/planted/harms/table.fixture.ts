// The table of harms by runners. Each cell must make its runner fail with exit code 1, unless it has a reason here.
import type { CheckName } from '../../../lab/judge/checks.ts';
import {
  type Harm,
  altered,
  duplicated,
  firesEarly,
  invented,
  lost,
  neverArrives,
  programStarves,
  reordered,
  topicVanishes,
  undelivered,
} from './message-harms.fixture.ts';
import type { RunnerName } from './runners.fixture.ts';
import {
  consumptionStops,
  logsDiverge,
  neverRejoins,
  noFailover,
  offsetVanishes,
  outsiderElected,
  queuesDiverge,
  twoMasters,
  writesStop,
} from './group-harms.fixture.ts';

/** Each harm, and the checks of which one must report it. */
export const harms = {
  'a message is lost': [lost, 'no-acknowledged-loss'],
  'a message is altered': [altered, 'contents'],
  'a message is invented': [invented, 'nothing-invented'],
  'a message is stored twice': [duplicated, 'exactly-once'],
  'messages are reordered': [reordered, 'one-value-per-place', 'order-within-queue'],
  'a stored message is never delivered': [undelivered, 'no-skip', 'one-value-per-place'],
  'a timer never fires': [neverArrives('timer'), 'timer-delivered', 'waiting'],
  'a timer fires early': [firesEarly, 'timer-not-early'],
  'a committed transaction never arrives': [neverArrives('transaction'), 'committed-delivered'],
  'a retry never arrives': [neverArrives('retry'), 'retry-delivered'],
  'a POP message never arrives': [neverArrives('pop'), 'pop-delivered'],
  'logs diverge': [logsDiverge, 'replica-log'],
  'queues diverge': [queuesDiverge, 'replica-queues'],
  'an epoch has two masters': [twoMasters, 'one-master-per-epoch'],
  'an outsider is elected': [outsiderElected, 'clean-election'],
  'a topic vanishes': [topicVanishes, 'no-acknowledged-loss'],
  'an offset vanishes': [offsetVanishes, 'operator-changes', 'group-progress'],
  'no failover happens': [noFailover, 'failover'],
  'a slave never rejoins': [neverRejoins, 'rejoin'],
  'writes stop': [writesStop, 'write-progress'],
  'consumption stops': [
    (readings) => consumptionStops(readings) ?? programStarves(readings),
    'consumer-progress',
    'one-value-per-place',
  ],
} satisfies Record<string, readonly [Harm, ...CheckName[]]>;
export type HarmName = keyof typeof harms;

const held: readonly HarmName[] = [
  'a timer never fires',
  'a committed transaction never arrives',
  'a retry never arrives',
  'a POP message never arrives',
];
const because = (reason: string, ...names: readonly HarmName[]) =>
  Object.fromEntries(names.map((name) => [name, reason]));
const noRetries = because('its consumers fail no message, except with POP', 'a retry never arrives');
const tooEarly = because('the master fails before its slaves must have copied an offset', 'an offset vanishes');

/** The harms that cannot occur in a runner, and why. */
export const inapplicable: Readonly<Record<RunnerName, Partial<Record<HarmName, string>>>> = {
  scenario: {},
  'matrix cell': because('a cell sends only ordinary and delayed messages', ...held.slice(1)),
  rehearsal: {},
  'trial election and rollback': {},
  '--cluster': noRetries,
  '--program': tooEarly,
  search: {},
  'simulated search': {},
};
