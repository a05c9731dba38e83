import { type Action, splitActionsByCase, type FaultOperation } from './action.ts';
import type { Schedule } from './schedule.ts';
import { isUpgrade } from './upgrade.ts';

export const maxShrinkCandidates = 60;

/** For each group, the groups with fewer servers, smallest first. Groups that are not listed cannot be shrunk. */
export const smallerGroups: Readonly<Record<string, readonly string[]>> = {
  '3 replicas under three controllers': [
    '2 replicas under an embedded controller',
    'a group under one controller',
    '3 replicas under an embedded controller',
    'a group under three controllers',
  ],
  'a group under three controllers': ['2 replicas under an embedded controller', 'a group under one controller'],
  'a group under one controller': ['2 replicas under an embedded controller'],
  '3 replicas under an embedded controller': ['2 replicas under an embedded controller'],
};

/** One way to shrink a schedule, by simplifying or removing a range of its parts. */
interface ShrinkStrategy {
  parts(schedule: Schedule): number;
  without(schedule: Schedule, from: number, count: number): Schedule;
}

/** The ways to shrink a schedule, ordered by how much time each saves in later runs. */
const ways: readonly ShrinkStrategy[] = [
  {
    parts: ({ pending }) => (pending === undefined ? 0 : 1),
    without: ({ pending: _pending, ...plain }) => plain,
  },
  {
    parts: ({ from }) => (from === undefined ? 0 : 1),
    without: ({ from: _from, actions, ...rest }) => ({
      ...rest,
      actions: actions.filter((action) => !isUpgrade(action)),
    }),
  },
  {
    parts: ({ hasLearner }) => (hasLearner ? 1 : 0),
    without: ({ hasLearner: _hasLearner, ...plain }) => plain,
  },
  {
    parts: ({ hasOldStores }) => (hasOldStores ? 1 : 0),
    without: ({ hasOldStores: _hasOldStores, ...fresh }) => fresh,
  },
  {
    parts: ({ actions }) => splitActionsByCase(actions).slice(1).length,
    without: (schedule, from, count) => ({
      ...schedule,
      actions: splitActionsByCase(schedule.actions).toSpliced(from, count).flat(),
    }),
  },
  {
    parts: ({ actions }) => actions.length,
    without: (schedule, from, count) => ({ ...schedule, actions: schedule.actions.toSpliced(from, count) }),
  },
  ofActions((action) => ({ ...action, at: null })),
  ofSettings('settings'),
  ofSettings('controllers'),
  ofFaults(({ who }) => ({ who: who.slice(0, 1) })),
  ofFaults(({ who }) => ({ who: who.slice(-1) })),
  ofFaults(() => ({ fault: 'killed' })),
];

/**
 * Returns copies of a schedule with only its last case, its last two cases and its last four. Only copies that are
 * shorter than the schedule are included.
 */
export function scheduleTails(schedule: Schedule): Schedule[] {
  const cases = splitActionsByCase(schedule.actions);
  return [1, 2, 4]
    .filter((count) => count < cases.length)
    .map((count) => Object.assign({}, schedule, { actions: cases.slice(-count).flat() }));
}

interface Limits {
  readonly atOnce?: number;
  /** The maximum number of schedules to try. After that, the smallest one so far is the result. */
  readonly most?: number;
}

/**
 * Finds the smallest schedule that still reproduces the violation. It tries simpler traffic, no upgrade, fewer actions
 * and triggers, default settings, fewer servers, and kills in place of rarer faults.
 * @param showing runs schedules and returns the first that reproduces the violation; it never gets the same schedule
 * twice
 */
export async function shrinkSchedule(
  schedule: Schedule,
  showing: (schedules: readonly Schedule[]) => Promise<Schedule | undefined>,
  { atOnce = 1, most = maxShrinkCandidates }: Limits = {},
): Promise<Schedule> {
  const known = new Set([JSON.stringify(schedule)]);
  let smallest = schedule;
  const isNew = (smaller: Schedule) => {
    const text = JSON.stringify(smaller);
    if (known.has(text) || known.size > most) return false;
    known.add(text);
    return true;
  };
  /** Adopts the first candidate that reproduces the violation. Returns its index, or -1. */
  const take = async (smaller: readonly Schedule[]) => {
    const some = smaller.filter(isNew);
    const shown = some.length === 0 ? undefined : await showing(some);
    smallest = shown ?? smallest;
    return shown === undefined ? -1 : smaller.indexOf(shown);
  };
  for (let before: Schedule | null = null; before !== smallest;) {
    before = smallest;
    // Try removing all parts at once, then each half, each quarter, and finally each single part.
    for (const way of ways)
      for (let count = way.parts(smallest); count > 0; count = count === 1 ? 0 : Math.ceil(count / 2))
        for (let from = 0; from < way.parts(smallest);) {
          const starts = Array.from({ length: atOnce }, (_, i) => from + i * count);
          const some = starts.filter((start) => start < way.parts(smallest));
          const taken = await take(some.map((start) => way.without(smallest, start, count)));
          from = some[taken] ?? from + atOnce * count;
        }
    const ofGroup = (group: string) => Object.assign({}, smallest, { group });
    const groups = (smallerGroups[smallest.group] ?? []).map(ofGroup);
    while (groups.length > 0 && (await take(groups.splice(0, atOnce))) === -1);
  }
  return smallest;
}

function ofSettings(of: 'settings' | 'controllers'): ShrinkStrategy {
  return {
    parts: ({ [of]: settings = {} }) => Object.keys(settings).length,
    without: (schedule, from, count) => ({
      ...schedule,
      [of]: Object.fromEntries(Object.entries(schedule[of] ?? {}).toSpliced(from, count)),
    }),
  };
}

/**
 * Returns a way to shrink a schedule by applying `simpler` to its actions. Actions that `simpler` would not change do
 * not count as parts.
 */
function ofActions(simpler: (action: Action) => Action): ShrinkStrategy {
  const canBe = (action: Action) => JSON.stringify(simpler(action)) !== JSON.stringify(action);
  return {
    parts: ({ actions }) => actions.filter(canBe).length,
    without(schedule, from, count) {
      const chosen = schedule.actions.filter(canBe).slice(from, from + count);
      return {
        ...schedule,
        actions: schedule.actions.map((action) => (chosen.includes(action) ? simpler(action) : action)),
      };
    },
  };
}

function ofFaults(simpler: (fault: FaultOperation) => Partial<FaultOperation>): ShrinkStrategy {
  return ofActions((action) => (action.kind === 'fault' ? { ...action, ...simpler(action) } : action));
}
