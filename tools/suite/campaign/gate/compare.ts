// Decides whether a build is worse than its baseline. The decision uses neither logs nor the list of known issues.
//
// Attempt 0 of each case serves only to choose the suspect symptoms. The suspects are then tested on later attempts
// with new seeds, so that the choice does not bias the test. The significance level is divided among the suspects and
// the repeated tests of each suspect (Bonferroni's correction).
import { rankSumPValue, type SymptomSamples } from './rank-test.ts';
import { isEqualRun, isFarWorse, isOrdinarySymptom, type RunObservation } from './symptoms.ts';

export interface ObservedBuild {
  /**
   * Runs the given attempts of each case, skipping any that have run before. Starts no further runs once `stop` is
   * aborted.
   */
  observe(cases: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void>;
  observed(name: string, attempt: number): RunObservation | undefined;
}

export type BuildAndBaseline<One = ObservedBuild> = Readonly<Record<keyof SymptomSamples, One>>;

/** A symptom in one case, or pooled over several. */
interface Suspect {
  readonly symptom: string;
  readonly cases: readonly string[];
}

export interface SymptomDifference extends Suspect {
  readonly attempts: readonly number[];
  /** The symptom's counts on both builds, with one entry for each case. */
  readonly samples: readonly SymptomSamples[];
  /** The p-value: the probability that two equal builds would show a difference this large. */
  readonly chance: number;
}

/** A suspect that is neither confirmed nor dropped. */
export interface OpenSuspect {
  readonly difference: SymptomDifference;
  /** The index of its next stage in `testStages`. */
  readonly stage: number;
  /** The p-value that confirms it. The round that found the suspect fixes this share of the level. */
  readonly threshold: number;
}

export interface BuildComparison {
  /** The differences in which the build is confirmed to be worse, with the strongest evidence first. */
  readonly worse: readonly SymptomDifference[];
  /** The differences that were still far worse after the last seed, but are not statistically significant. */
  readonly undecided: readonly SymptomDifference[];
  readonly suspects: number;
}

/**
 * The stages at which suspects are tested. Each stage has a number of seeds, and the p-value above which a suspect is
 * dropped. Dropping a suspect cannot cause a false alarm. A symptom that appears only on the build, in a fifth of its
 * runs so far, stays below these p-values.
 */
const testStages = [
  [2, 1],
  [5, 0.8],
  [8, 0.5],
  [10, 0.5],
  [12, 0.25],
  [16, 0.12],
  [32, 0.03],
  [64, 0.002],
] as const;
/** A suspect whose symptom does not recur on the build is dropped after this many seeds. */
const absentSeeds = 5;
/**
 * The baseline attempts that are used to screen suspects. The extra runs rule out most chance differences, and cost
 * nothing once they are cached.
 */
export const screeningAttempts = [0, -1, -2];

/** A suspect with less `evidencePerRun` is weak. A symptom in every third run of the build alone has about this much. */
const strongEvidenceMin = 3;

interface CompareOptions {
  /** How many suspects are examined at a time. */
  readonly width?: number;
  /** The number of times that the caller will call `compareBuilds`, with more cases each time. */
  readonly rounds?: number;
  /**
   * False if further cases will follow. The cases so far were selected by looking at the baseline's runs, which would
   * bias a test on those same runs.
   */
  readonly isWhole?: boolean;
  /**
   * Runs of the baseline, used to break ties: among equally strong suspects, a symptom that few of these runs have is
   * examined first.
   */
  readonly usual?: readonly RunObservation[];
  /** The open suspects of earlier rounds. The comparison adds its suspects, and removes those that it decides. */
  readonly open?: OpenSuspect[];
  /** If true, weak suspects stay in `open`, because a further case may show a regression with fewer runs. */
  readonly postponesWeak?: boolean;
}

/**
 * Compares the builds on cases whose attempt 0 has run on both. Examines the strongest suspects first, and stops as
 * soon as one is confirmed.
 * @param level the maximum probability of a false alarm, over all rounds together
 */
export async function compareBuilds(
  allCases: readonly string[],
  builds: BuildAndBaseline,
  level: number,
  { width = 1, rounds = 1, isWhole = true, usual = [], open = [], postponesWeak = false }: CompareOptions = {},
): Promise<BuildComparison> {
  const cases = allCases.filter(
    (name) => !isEqualRun(builds.build.observed(name, 0)!, builds.baseline.observed(name, 0)!),
  );
  const symptomsOf = (name: string) => Object.keys(builds.build.observed(name, 0)!.symptoms);
  // First test each symptom pooled over all cases, because a symptom that is rare in each case shows only there. The
  // full set of cases involves no selection, so attempt 0 can be used.
  const overall = [...new Set(isWhole ? cases.flatMap(symptomsOf) : [])].map((symptom) =>
    differenceOf({ symptom, cases }, [0], builds),
  );
  const worse = overall.filter((comparison) => matters(comparison) && comparison.chance <= level / 2 / overall.length);
  if (worse.length > 0) return { worse: worse.sort(byChance), undecided: [], suspects: 0 };
  const suspects = await suspectsIn(cases, builds);
  const countIn = ({ symptom }: Suspect) => usual.filter(({ symptoms }) => symptom in symptoms).length;
  const byPromise = (a: SymptomDifference, b: SymptomDifference) =>
    evidencePerRun(b) - evidencePerRun(a) ||
    countIn(a) - countIn(b) ||
    a.cases.length - b.cases.length ||
    byChance(a, b);
  const share = level / 2 / rounds / suspects.length / testStages.length;
  open.push(...suspects.map((difference) => ({ difference, stage: 0, threshold: share })));
  const isDue = ({ difference }: OpenSuspect) => !postponesWeak || evidencePerRun(difference) >= strongEvidenceMin;
  const undecided: SymptomDifference[] = [];
  const confirmed = new AbortController();
  const advance = async ({ difference, stage, threshold }: OpenSuspect) => {
    const next = await testSuspectAtStage(difference, testStages[stage]!, builds, confirmed.signal);
    if (next === undefined) return;
    if (matters(next) && next.chance <= threshold) {
      worse.push(next);
      confirmed.abort();
    } else if (stage === testStages.length - 1) undecided.push(next);
    else open.push({ difference: next, stage: stage + 1, threshold });
  };
  // A suspect that has appeared with every new seed gets all the workers, because it will probably be confirmed and end
  // the comparison.
  let favorite: Promise<void> | undefined;
  const examine = async () => {
    while (open.some(isDue) && !confirmed.signal.aborted) {
      if (favorite !== undefined) {
        await favorite;
        continue;
      }
      const strongest = open.sort((a, b) => byPromise(a.difference, b.difference)).shift()!;
      const testing = advance(strongest);
      if (strongest.stage > 0 && isUnanimous(strongest.difference))
        favorite = testing.finally(() => (favorite = undefined));
      await (favorite ?? testing);
    }
  };
  await Promise.all(Array.from({ length: width }, examine));
  return { worse, undecided, suspects: suspects.length };
}

/**
 * Runs a suspect's cases with the seeds of one stage, and returns the updated difference. Returns undefined if the
 * suspect is dropped.
 */
async function testSuspectAtStage(
  suspect: SymptomDifference,
  [seeds, promising]: (typeof testStages)[number],
  builds: BuildAndBaseline,
  stop: AbortSignal,
): Promise<SymptomDifference | undefined> {
  const { cases, symptom } = suspect;
  const attempts = Array.from({ length: seeds }, (_, i) => i + 1);
  await builds.build.observe(cases, attempts, stop);
  if (stop.aborted) return undefined;
  if (!cases.some((name) => countsOf(builds.build, name, symptom, attempts).some(Boolean)))
    return seeds < absentSeeds ? { ...suspect, chance: 1 } : undefined;
  await builds.baseline.observe(cases, attempts, stop);
  if (stop.aborted) return undefined;
  const difference = differenceOf(suspect, attempts, builds);
  // With very few seeds, also compare with the baseline's screening runs. Otherwise one chance occurrence on the
  // baseline would clear a symptom that the build always has.
  const isOpen = matters(difference) || (seeds < absentSeeds && exceedsScreening(difference, builds));
  return isOpen && difference.chance <= promising + 1e-9 ? difference : undefined;
}

async function suspectsIn(cases: readonly string[], builds: BuildAndBaseline): Promise<SymptomDifference[]> {
  const first = cases
    .flatMap((name) =>
      Object.keys(builds.build.observed(name, 0)!.symptoms).map((symptom) =>
        differenceOf({ symptom, cases: [name] }, [0], builds),
      ),
    )
    .filter((comparison) => matters(comparison) || !isOrdinarySymptom(comparison.symptom));
  await builds.baseline.observe(casesOf(first), screeningAttempts);
  const single = first.filter((comparison) => exceedsScreening(comparison, builds));
  const pooled = [...Map.groupBy(single, ({ symptom }) => symptom)].flatMap(([symptom, same]) =>
    same.length > 1 ? differenceOf({ symptom, cases: casesOf(same) }, [0], builds) : [],
  );
  return [...single, ...pooled];
}

/**
 * Like `matters`, but also counts the baseline's screening runs. Those runs only help to choose suspects, and never
 * enter the statistical test.
 */
function exceedsScreening(
  { symptom, cases, attempts, samples }: SymptomDifference,
  { baseline }: BuildAndBaseline,
): boolean {
  const all = [...new Set([...screeningAttempts, ...attempts])];
  return isFarWorse(
    symptom,
    cases.map((name, i) => ({ build: samples[i]!.build, baseline: countsOf(baseline, name, symptom, all) })),
  );
}

function differenceOf(
  { symptom, cases }: Suspect,
  attempts: readonly number[],
  { build, baseline }: BuildAndBaseline,
): SymptomDifference {
  const samples = cases.map((name) => ({
    build: countsOf(build, name, symptom, attempts),
    baseline: countsOf(baseline, name, symptom, attempts),
  }));
  return { symptom, cases, attempts, samples, chance: rankSumPValue(samples) };
}

function countsOf(build: ObservedBuild, name: string, symptom: string, attempts: readonly number[]): number[] {
  return attempts.map((attempt) => build.observed(name, attempt)!.symptoms[symptom] ?? 0);
}

const matters = ({ symptom, samples }: SymptomDifference) => isFarWorse(symptom, samples);
const isUnanimous = ({ samples }: SymptomDifference) =>
  samples.every(({ build, baseline }) => Math.min(...build) > Math.max(...baseline));
const casesOf = (suspects: readonly Suspect[]) => [...new Set(suspects.flatMap(({ cases }) => cases))];
/**
 * Measures how much evidence a suspect has produced per run so far. A low value marks a suspect that is costly to
 * confirm, such as a pool of one affected case and many chance occurrences.
 */
const evidencePerRun = ({ chance, cases, attempts }: SymptomDifference) =>
  Math.round((-10 * Math.log2(chance)) / cases.length / attempts.length);
const byChance = (a: SymptomDifference, b: SymptomDifference) => a.chance - b.chance;
