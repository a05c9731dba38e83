// Endings take seconds, so a run gives them to a subset of its scenarios that covers every setup and every kind of fault. The plan
// depends only on the selected scenarios, their ids and the seed.
import { createHash } from 'node:crypto';
import { PickleStepType } from '@cucumber/messages';
import { faults } from '../../lab/faults/faults.ts';
import { type AssignedEnding, type Ending, endingNames, locationKey } from '../../lab/settings/endings.ts';
import { pluralVerb } from '../../lab/trial/plural.ts';
import { SetupError } from '../../base/errors.ts';
import type { DefinedScenario } from '../report/scenarios/scenario-ids.ts';
import { withStableKeys } from '../report/scenarios/scenario-names.ts';

const endingTagPrefix = '@ending:';
const faultTexts = [...Object.values(faults).map(({ what }) => what), 'restarts'];

interface Candidate {
  readonly scenario: DefinedScenario;
  readonly ending: Ending;
  readonly rank: number;
  readonly isPinned: boolean;
  readonly traits: ReadonlySet<string>;
}

/**
 * Assigns endings to scenarios, keyed by `locationKey`. A scenario that runs alone always gets one.
 * @param intervals the keys that the profile sets too. They change only timing, so they do not count as traits.
 */
export function planEndings(
  selected: readonly DefinedScenario[],
  seed: number,
  intervals: ReadonlySet<string>,
): Record<string, AssignedEnding> {
  const candidates = withStableKeys(selected)
    .map(([key, scenario]) => candidateOf(key, scenario, seed, intervals))
    .sort((a, b) => a.rank - b.rank);
  const flushed = new Set<string>();
  const assigned = (candidates.length === 1 ? candidates : cover(candidates)).map(({ scenario, ending }) => {
    // Waiting for the flush of consumer offsets takes up to 17 s, so only one scenario of each kind does.
    const trait = `${ending} ${groupKindOf(scenario)} ${faultTraits(scenario).includes('master')}`;
    const awaitsOffsetFlush = !flushed.has(trait);
    flushed.add(trait);
    return [locationKey(scenario), { ending, awaitsOffsetFlush }] as const;
  });
  return Object.fromEntries(assigned);
}

/** Greedy set cover, starting from the scenarios with an `@ending:` tag. */
function cover(candidates: readonly Candidate[]): Candidate[] {
  const chosen = candidates.filter(({ isPinned }) => isPinned);
  let covered = new Set(chosen.flatMap(({ traits }) => [...traits]));
  for (;;) {
    const gains = candidates.map(({ traits }) => traits.difference(covered).size);
    const gain = Math.max(0, ...gains);
    if (gain === 0) return chosen;
    const best = candidates[gains.indexOf(gain)]!;
    chosen.push(best);
    covered = covered.union(best.traits);
  }
}

function candidateOf(key: string, scenario: DefinedScenario, seed: number, intervals: ReadonlySet<string>): Candidate {
  const rank = createHash('sha256').update(`${key} ${seed}`).digest().readUInt32BE();
  const pinned = pinnedEnding(scenario);
  const hit = faultTraits(scenario);
  const isElected = !/classic|old brokers|DLedger/.test(groupKindOf(scenario));
  const possible = endingNames.filter((name) => isElected || name !== 'succession');
  // After a controller fault, the new leader's elections must survive a restart too, and only `succession` tests that.
  const ending = pinned ?? (isElected && hit.includes('controller') ? 'succession' : possible[rank % possible.length]!);
  const setup = [groupKindOf(scenario), ...settingTraits(scenario, intervals)].map((trait) => `${ending} ${trait}`);
  const traits = new Set(hasOwnTraffic(scenario) ? [...setup, ...hit] : []);
  return { scenario, ending, rank, isPinned: pinned !== undefined, traits };
}

function pinnedEnding({ tags, uri, line }: DefinedScenario): Ending | undefined {
  const name = tags.findLast((tag) => tag.startsWith(endingTagPrefix))?.slice(endingTagPrefix.length);
  const ending = endingNames.find((one) => one === name);
  if (name !== undefined && ending === undefined)
    throw new SetupError(`${uri}:${line}: there is no ending "${name}". Use one of: ${endingNames.join(', ')}.`);
  return ending;
}

/** Only scenarios with traffic get an ending. Upgrade scenarios have their own audit. */
function hasOwnTraffic({ steps }: DefinedScenario): boolean {
  return steps.some(({ text }) => /, with traffic$|^producers and consumers (work|start)/.test(text));
}

/**
 * Extracts from the step that starts the cluster the words that determine the replication mode and controller setup.
 */
function groupKindOf({ steps }: DefinedScenario): string {
  const start = steps.find(({ text }) => /, with traffic$|^a group|^\d+ replicas/.test(text))?.text ?? '';
  const words = /\b(old brokers|3 replicas|three|embedded|DLedger|jRaft|RocksDB|implementation)\b|classic|SYNC_MASTER/g;
  return start.match(words)?.join(' ').replace('SYNC_MASTER', 'classic') ?? '';
}

function settingTraits({ steps }: DefinedScenario, intervals: ReadonlySet<string>): string[] {
  const given = steps.filter(({ type }) => type === PickleStepType.CONTEXT);
  const tables = given.flatMap(({ argument }) => argument?.dataTable?.rows ?? []);
  const pairs = [
    ...tables.map(({ cells }) => cells.map(({ value }) => value)),
    ...given.flatMap(({ text }) => Array.from(text.matchAll(/(\w+)=(\S*)/g), (match) => match.slice(1))),
    ...given.filter(({ text }) => text.startsWith('brokers that ')).map(({ text }) => [text]),
  ];
  // Only boolean and enum values are traits: other values take the same code path in the server.
  return pairs
    .filter(([key]) => !intervals.has(key!))
    .map(([key, value = '']) => (/^(true|false|[A-Z_]+)$/.test(value) ? `${key}=${value}` : key!));
}

/** Two traits for each fault in the steps: the affected role, and the role with the fault. */
function faultTraits({ steps }: DefinedScenario): string[] {
  return steps
    .filter(({ type }) => type !== PickleStepType.OUTCOME)
    .flatMap(({ text }) => {
      if (text.startsWith('an operator elects')) return ['election'];
      if (text.startsWith('the network from')) return [text];
      const fault = faultTexts.find((words) => [words, pluralVerb(words)].some((one) => text.includes(` ${one}`)));
      if (fault === undefined) return [];
      const subject = text.split(` ${fault}`)[0]!.split(` ${pluralVerb(fault)}`)[0]!;
      const hit = ['controller', 'NameServer', 'master'].filter((role) => subject.includes(role));
      return (hit.length === 0 ? ['slave'] : hit).flatMap((role) => [role, `${role} ${fault}`]);
    });
}
