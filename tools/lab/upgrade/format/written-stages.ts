// Turns the entries of a plan file into stages.
import { SetupError } from '../../../base/errors.ts';
import { groupConsecutive } from '../../../base/runs.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import type { Role } from '../../settings/role.ts';
import type { PlanStage, PlanStep } from '../plan.ts';
import { type StepSelector, type StageSelector, rolesOfSelector, stageSelectors, isForOneServer } from './selectors.ts';
import type { WrittenPlan, WrittenStage } from './plan-schema.ts';
import { type NameableServer, selectorWords, resolveSelections } from './server-names.ts';
import { expandWrittenStep, withErrorLocation } from './written-steps.ts';

export interface PlanSource {
  /** Returns the file and line of a value. It parses the file again, so it is called only for a message. */
  readonly locate: (keys: readonly PropertyKey[]) => string;
  readonly include: (name: string, place: () => string) => readonly PlanStage[];
  readonly servers: readonly NameableServer[] | undefined;
}

type BlockEntry = WrittenStage['steps'][number];

/**
 * The maximum number of steps in a plan. Steps are counted as written, including those of included plans, and before
 * they are repeated for servers or groups.
 */
const planStepsMax = 2_000;

const titles: Readonly<Record<Role, string>> = { namesrv: 'NameServers', controller: 'Controllers', broker: 'Brokers' };
const titleOf = (selector: StepSelector | StageSelector) => titles[rolesOfSelector(selector)[0]!];

/** Converts a parsed plan file into stages. Throws `SetupError` with the line of any mistake. */
export function stagesFromWrittenPlan(plan: WrittenPlan, source: PlanSource): PlanStage[] {
  const stages: PlanStage[] = [];
  let loose: PlanStep[] = [];
  let count = 0;
  const countSteps = (steps: number, place: () => string) => {
    count += steps;
    if (count > planStepsMax)
      throw new SetupError(
        `${place()} The plan has more than 2,000 steps here, with those that it includes. Repeat steps with "for", or split the plan.`,
      );
  };
  const add = (added: readonly PlanStage[], place: () => string) => {
    countSteps(added.flatMap(({ steps }) => steps).length, place);
    stages.push(...looseStages(loose), ...added);
    loose = [];
  };
  for (const [i, entry] of plan.steps.entries()) {
    const place = () => source.locate(['steps', i]);
    if (typeof entry === 'string' || (entry.include ?? entry.for ?? entry.steps ?? entry.title) === undefined) {
      const steps = expandWrittenStep(entry, { current: null, previous: loose.at(-1), place, servers: source.servers });
      countSteps(steps.length, place);
      loose.push(...steps);
      continue;
    }
    const { title, for: each, steps, ...rest } = entry;
    if (entry.include !== undefined && Object.keys(entry).length === 1)
      add(source.include(entry.include, place), place);
    else if (each !== undefined && steps !== undefined && Object.keys(rest).length === 0)
      add(blockStages({ title, for: each, steps }, ['steps', i], source), place);
    else
      throw new SetupError(
        `${place()} Write a step, or "include" alone, or "for" with "steps" and an optional "title".`,
      );
  }
  return [...stages, ...looseStages(loose)];
}

/**
 * Groups the steps that are outside any block into stages. Consecutive steps on brokers run for one group after the
 * other. Steps that name their servers run once, as written.
 */
function looseStages(steps: readonly PlanStep[]): PlanStage[] {
  const repeats = ({ on, groups }: PlanStep) => rolesOfSelector(on)[0] === 'broker' && groups === undefined;
  const continues = ([first]: readonly PlanStep[], step: PlanStep) =>
    titleOf(first!.on) === titleOf(step.on) && repeats(first!) === repeats(step);
  return groupConsecutive(steps, continues).map((run) => ({
    title: titleOf(run[0]!.on),
    for: repeats(run[0]!) ? 'each group' : 'once',
    steps: run,
  }));
}

function blockStages(block: WrittenStage, keys: readonly PropertyKey[], source: PlanSource): PlanStage[] {
  const each = stageSelectors.find((selector) => selector === block.for);
  if (each !== undefined) return passStages(block, keys, source, { for: each }, isForOneServer(each) ? 'it' : null);
  return [block.for].flat().flatMap((name) => {
    const place = () => source.locate([...keys, 'for']);
    if (/^each\b/.test(name) || selectorWords.includes(name))
      throw new SetupError(
        `${place()} "for" takes names, or one of these: ${stageSelectors.join('; ')}.${didYouMean(name, stageSelectors)}`,
      );
    const groups = withErrorLocation(place, () => resolveSelections(name, source.servers)).flatMap(
      (named) => named.groups ?? [],
    );
    return passStages(block, keys, source, { for: 'once', groups: groups.length === 0 ? undefined : groups }, name);
  });
}

const isInnerBlock = (entry: BlockEntry) =>
  typeof entry !== 'string' && (entry.for ?? entry.steps ?? entry.title) !== undefined;

/**
 * Converts a block into stages. The result is a single stage, unless the block has inner blocks for the slaves or the
 * master of its group.
 */
function passStages(
  { title, steps: entries }: WrittenStage,
  keys: readonly PropertyKey[],
  source: PlanSource,
  scope: Pick<PlanStage, 'for' | 'groups'>,
  current: string | null,
): PlanStage[] {
  const block = scope.for === 'each group' && entries.some(isInnerBlock) ? Symbol(title) : undefined;
  const numbered = entries.map((entry, i) => ({ entry, keys: [...keys, 'steps', i] }));
  const runs = groupConsecutive(numbered, ([first], { entry }) => !isInnerBlock(first!.entry) && !isInnerBlock(entry));
  return runs.flatMap((run): PlanStage[] => {
    const first = run[0]!;
    if (typeof first.entry !== 'string' && isInnerBlock(first.entry)) {
      const { title: innerTitle, for: each, steps, ...rest } = first.entry;
      const isForGroup = scope.for === 'each group' || scope.groups !== undefined;
      if (each === undefined || steps === undefined || Object.keys(rest).length > 0 || !isForGroup)
        throw new SetupError(
          `${source.locate(first.keys)} An inner block needs "for" and "steps", and a block for groups around it.`,
        );
      const inner = passStages(
        { title: innerTitle, for: each, steps },
        first.keys,
        source,
        { ...scope, for: each },
        'it',
      );
      return inner.map((stage) => Object.assign(stage, { block }));
    }
    const steps: PlanStep[] = [];
    for (const { entry, keys: entryKeys } of run) {
      const place = () => source.locate(entryKeys);
      steps.push(...expandWrittenStep(entry, { current, previous: steps.at(-1), place, servers: source.servers }));
    }
    return [{ ...scope, title: title ?? titleOf(isForOneServer(scope.for) ? scope.for : steps[0]!.on), block, steps }];
  });
}
