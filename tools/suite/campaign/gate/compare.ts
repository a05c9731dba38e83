// Decides whether a build is worse than its baseline. It reads no log, and knows no issue.
//
// Attempt 0 of each case only chooses the suspects. They are tested on later attempts, whose seeds are new, so that the
// choice does not bias the test. Its level is divided among the suspects and the looks at them (Bonferroni's
// correction).
import { chanceOfRanks, type Samples } from './rank-test.ts';
import { isEqualRun, isFarWorse, isOrdinary, type Observation } from './symptoms.ts';

export interface ObservedBuild {
  /** Runs each of these attempts of each case, unless it has run before. After `stop`, it begins no further one. */
  observe(cases: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void>;
  observed(name: string, attempt: number): Observation | undefined;
}

export type Builds<One = ObservedBuild> = Readonly<Record<keyof Samples, One>>;

/** A symptom in one case, or pooled over several. */
interface Suspect {
  readonly symptom: string;
  readonly cases: readonly string[];
}

export interface Difference extends Suspect {
  readonly attempts: readonly number[];
  /** For each case. */
  readonly samples: readonly Samples[];
  /** Of such a difference between equal builds. */
  readonly chance: number;
}

export interface Comparison {
  /** The strongest evidence first. */
  readonly worse: readonly Difference[];
  /** Still far worse after the last seed, but within what chance allows. */
  readonly undecided: readonly Difference[];
  readonly suspects: number;
}

/**
 * The numbers of seeds after which the suspects are tested, each with the chance above which one is dropped. Dropping
 * cannot cause a false alarm. A symptom that only the build has, in a fifth of its runs so far, stays below these
 * chances.
 */
const looks = [
  [2, 1],
  [5, 0.8],
  [8, 0.5],
  [10, 0.5],
  [12, 0.25],
  [16, 0.12],
  [32, 0.03],
  [64, 0.002],
] as const;
/** A symptom that the build does not show again gets this many seeds. */
const absentSeeds = 5;
/** Further runs of the baseline clear most accidents, and cost nothing once they are cached. */
const screeningAttempts = [0, -1, -2];

interface CompareOptions {
  /** How many suspects are examined at a time. */
  readonly width?: number;
  /** How often the caller compares, with more cases each time. */
  readonly rounds?: number;
  /**
   * False if further cases follow. Those so far were chosen by the baseline's runs, which would bias a test of these
   * runs.
   */
  readonly isWhole?: boolean;
  /** Runs of the baseline. Among equally strong suspects, a symptom that few of them have is examined first. */
  readonly usual?: readonly Observation[];
}

/**
 * Compares cases whose attempt 0 has run on both builds. It examines the strongest suspects first, and ends once one is
 * confirmed.
 * @param level the greatest probability of a false alarm, in all rounds together
 */
export async function compareBuilds(
  allCases: readonly string[],
  builds: Builds,
  level: number,
  { width = 1, rounds = 1, isWhole = true, usual = [] }: CompareOptions = {},
): Promise<Comparison> {
  const cases = allCases.filter(
    (name) => !isEqualRun(builds.build.observed(name, 0)!, builds.baseline.observed(name, 0)!),
  );
  const symptomsOf = (name: string) => Object.keys(builds.build.observed(name, 0)!.symptoms);
  // A symptom that is rare in each case shows only in the whole, which nobody has chosen.
  const overall = [...new Set(isWhole ? cases.flatMap(symptomsOf) : [])].map((symptom) =>
    differenceOf({ symptom, cases }, [0], builds),
  );
  const worse = overall.filter((comparison) => matters(comparison) && comparison.chance <= level / 2 / overall.length);
  if (worse.length > 0) return { worse: worse.sort(byChance), undecided: [], suspects: 0 };
  const suspects = await suspectsIn(cases, builds);
  const countIn = ({ symptom }: Suspect) => usual.filter(({ symptoms }) => symptom in symptoms).length;
  const byPromise = (a: Difference, b: Difference) =>
    yieldOf(b) - yieldOf(a) || countIn(a) - countIn(b) || a.cases.length - b.cases.length || byChance(a, b);
  const open = suspects.map((difference) => ({ difference, look: 0 }));
  const undecided: Difference[] = [];
  const confirmed = new AbortController();
  const advance = async (difference: Difference, look: number) => {
    const next = await lookAt(difference, looks[look]!, builds, confirmed.signal);
    if (next === undefined) return;
    if (matters(next) && next.chance <= level / 2 / rounds / suspects.length / looks.length) {
      worse.push(next);
      confirmed.abort();
    } else if (look === looks.length - 1) undecided.push(next);
    else open.push({ difference: next, look: look + 1 });
  };
  // A suspect that every new seed has shown gets all workers, because it will probably end the run.
  let favorite: Promise<void> | undefined;
  const examine = async () => {
    while (open.length > 0 && !confirmed.signal.aborted) {
      if (favorite !== undefined) {
        await favorite;
        continue;
      }
      const { difference, look } = open.sort((a, b) => byPromise(a.difference, b.difference)).shift()!;
      const looking = advance(difference, look);
      if (look > 0 && isUnanimous(difference)) favorite = looking.finally(() => (favorite = undefined));
      await (favorite ?? looking);
    }
  };
  await Promise.all(Array.from({ length: width }, examine));
  return { worse, undecided, suspects: suspects.length };
}

/** Returns undefined for a suspect that is dropped. */
async function lookAt(
  suspect: Difference,
  [seeds, promising]: (typeof looks)[number],
  builds: Builds,
  stop: AbortSignal,
): Promise<Difference | undefined> {
  const { cases, symptom } = suspect;
  const attempts = Array.from({ length: seeds }, (_, i) => i + 1);
  await builds.build.observe(cases, attempts, stop);
  if (stop.aborted) return undefined;
  if (!cases.some((name) => countsOf(builds.build, name, symptom, attempts).some(Boolean)))
    return seeds < absentSeeds ? { ...suspect, chance: 1 } : undefined;
  await builds.baseline.observe(cases, attempts, stop);
  if (stop.aborted) return undefined;
  const difference = differenceOf(suspect, attempts, builds);
  // Among very few seeds, one accident of the baseline would clear a symptom that the build always has.
  const isOpen = matters(difference) || (seeds < absentSeeds && exceedsScreening(difference, builds));
  return isOpen && difference.chance <= promising + 1e-9 ? difference : undefined;
}

async function suspectsIn(cases: readonly string[], builds: Builds): Promise<Difference[]> {
  const first = cases
    .flatMap((name) =>
      Object.keys(builds.build.observed(name, 0)!.symptoms).map((symptom) =>
        differenceOf({ symptom, cases: [name] }, [0], builds),
      ),
    )
    .filter((comparison) => matters(comparison) || !isOrdinary(comparison.symptom));
  await builds.baseline.observe(casesOf(first), screeningAttempts);
  const single = first.filter((comparison) => exceedsScreening(comparison, builds));
  const pooled = [...Map.groupBy(single, ({ symptom }) => symptom)].flatMap(([symptom, same]) =>
    same.length > 1 ? differenceOf({ symptom, cases: casesOf(same) }, [0], builds) : [],
  );
  return [...single, ...pooled];
}

/** Like `matters`, but with the baseline's screening runs too. They only choose suspects, and never enter the test. */
function exceedsScreening({ symptom, cases, attempts, samples }: Difference, { baseline }: Builds): boolean {
  const all = [...new Set([...screeningAttempts, ...attempts])];
  return isFarWorse(
    symptom,
    cases.map((name, i) => ({ build: samples[i]!.build, baseline: countsOf(baseline, name, symptom, all) })),
  );
}

function differenceOf(
  { symptom, cases }: Suspect,
  attempts: readonly number[],
  { build, baseline }: Builds,
): Difference {
  const samples = cases.map((name) => ({
    build: countsOf(build, name, symptom, attempts),
    baseline: countsOf(baseline, name, symptom, attempts),
  }));
  return { symptom, cases, attempts, samples, chance: chanceOfRanks(samples) };
}

function countsOf(build: ObservedBuild, name: string, symptom: string, attempts: readonly number[]): number[] {
  return attempts.map((attempt) => build.observed(name, attempt)!.symptoms[symptom] ?? 0);
}

const matters = ({ symptom, samples }: Difference) => isFarWorse(symptom, samples);
const isUnanimous = ({ samples }: Difference) =>
  samples.every(({ build, baseline }) => Math.min(...build) > Math.max(...baseline));
const casesOf = (suspects: readonly Suspect[]) => [...new Set(suspects.flatMap(({ cases }) => cases))];
/** The evidence that each run has given so far. A pool of one harmed case and many accidents is costly to confirm. */
const yieldOf = ({ chance, cases, attempts }: Difference) =>
  Math.round((-10 * Math.log2(chance)) / cases.length / attempts.length);
const byChance = (a: Difference, b: Difference) => a.chance - b.chance;
