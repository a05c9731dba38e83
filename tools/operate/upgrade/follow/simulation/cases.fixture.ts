// The faults of the simulation. Each is injected at every step to which it applies.
import assert from 'node:assert/strict';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { UnreachableReason } from '../../../../model/cluster/unreachable.ts';
import { initialProgress, progressWithDoneSteps, type UpgradeProgress } from '../progress.ts';
import { referenceOf, settlingTicks } from './hazards.fixture.ts';
import { SimulatedRun } from './run.fixture.ts';
import type { ModelServer } from './server.fixture.ts';
import { nameOf, type SimulatedSite } from './sites.fixture.ts';

export interface SimulatedCase {
  readonly name: string;
  /** Whether the case needs the operator's answers, or a manual step that is offered on its own. */
  readonly needsTerminal?: boolean;
  /**
   * Advances the run to the point of the fault, and injects it. The simulated operator then follows the instructions to
   * the end.
   */
  inject(run: SimulatedRun): void;
}

const changesProcess = ({ action }: ScriptStep) => /^(start|stop|forbid writes|allow writes|freeze)$/.test(action.verb);
const usesStore = ({ action }: ScriptStep) => /^(keep|clear|copy|delete|convert)$/.test(action.verb);

const until = (run: SimulatedRun, done: number) => run.obeyUntil(() => run.tracker.done >= done);

export function casesFor(site: SimulatedSite): SimulatedCase[] {
  const atSteps = site.script.flatMap((step) =>
    [...mistakes(step, site), ...rollbacks(step, site), ...incidents(step, site)].map((candidate) =>
      Object.assign(candidate, { name: `step ${step.number} (${step.action.verb}): ${candidate.name}` }),
    ),
  );
  return [
    { name: 'no fault', inject: () => undefined },
    { name: 'no traffic', inject: ({ cluster }) => void (cluster.hasTraffic = false) },
    ...atSteps,
  ];
}

/**
 * Whether a later restart of the server reveals that this edit is missing. For other edits, a false confirmation is
 * undetectable.
 */
function leavesTrace({ action, members, number }: ScriptStep, { script }: SimulatedSite): boolean {
  const [member] = members;
  if (
    !script
      .slice(number)
      .some(
        (later) => later.action.verb === 'start' && later.after.includes('serves') && later.members.includes(member!),
      )
  )
    return false;
  if (action.verb === 'upgrade') return member!.role !== 'controller';
  return (
    action.verb === 'set' &&
    member!.role === 'broker' &&
    Object.values(action.of).some((value) => !/{/.test(`${value}`))
  );
}

function mistakes(step: ScriptStep, site: SimulatedSite): SimulatedCase[] {
  const { number } = step;
  const later = site.script.slice(number);
  const next = later.find(changesProcess);
  const at = (name: string, done: number, work: (run: SimulatedRun) => void, needsTerminal = false): SimulatedCase => ({
    name,
    needsTerminal,
    inject(run) {
      until(run, done);
      run.blunder(() => work(run));
      // If `follow` has already exited, wait one more tick, so that the servers are up when it is run again.
      run.idle(run.tracker.isOver ? 2 : 1);
    },
  });
  const goOn = (run: SimulatedRun) => {
    for (const step of later.slice(0, later.indexOf(next!) + 1)) run.type(step);
  };
  const isVisible = changesProcess(step) || leavesTrace(step, site);
  const isEdit = !changesProcess(step);
  // An edit that is meant for a later restart stays invisible until an earlier restart has applied it.
  const isReadEarly =
    isEdit &&
    site.script
      .slice(0, number)
      .some(
        (otherStep) =>
          otherStep.action.verb === 'start' && step.members.some((member) => otherStep.members.includes(member)),
      );
  const cases = [
    next && at('skipped', number - 1, goOn, !isVisible || !leavesTraces(site, next)),
    isEdit && isVisible && at('confirmed, but not done', 0, (run) => (run.forgets = number)),
    number > 1 && at('run one step early', number - 2, (run) => run.type(step), !leavesTraces(site, step)),
    number > 2 &&
      !usesStore(step) &&
      !isReadEarly &&
      at('run before all others', 0, (run) => run.type(step), !leavesTraces(site, step)),
    at('run twice', number, (run) => run.type(step)),
    next && !usesStore(step) && at('run again after a later step', next.number, (run) => run.type(step)),
    isVisible &&
      step.rollback !== null &&
      at('undone', number, (run) => run.type(step, true), isEdit || !leavesTraces(site, step)),
    ...stoppedAfter(step, site).map(({ name, steps }) =>
      at(
        `${name} alone is rolled back and started`,
        number,
        (run) => {
          for (const step of steps.toReversed()) run.type(step, true, [name]);
        },
        true,
      ),
    ),
  ];
  return cases.filter((otherCase) => typeof otherCase === 'object');
}

/** The brokers that are stopped after a step and can be rolled back, each with its steps since the stop. */
function stoppedAfter({ number }: ScriptStep, site: SimulatedSite): { name: string; steps: ScriptStep[] }[] {
  const { script, members } = site;
  return members.flatMap((member) => {
    const earlierSteps = script.slice(0, number).filter((step) => step.members.includes(member));
    const last = earlierSteps.findLastIndex(({ action }) => action.verb === 'stop' || action.verb === 'start');
    const steps = earlierSteps.slice(last);
    const isStopped = member.role === 'broker' && earlierSteps[last]?.action.verb === 'stop';
    const shows = steps.length === 1 || script.some((step) => step.members.includes(member) && leavesTrace(step, site));
    return isStopped && shows && steps.every(({ noReturn }) => noReturn === null)
      ? [{ name: nameOf(member), steps }]
      : [];
  });
}

/** Whether every edit and store operation on the servers of a step can be checked after their restart. */
function leavesTraces(site: SimulatedSite, { members }: Pick<ScriptStep, 'members'>): boolean {
  const isWork = (step: ScriptStep) => !changesProcess(step) && step.members.some((member) => members.includes(member));
  return site.script.filter(isWork).every((step) => /wait|check/.test(step.action.verb) || leavesTrace(step, site));
}

function rollbacks(step: ScriptStep, { script }: SimulatedSite): SimulatedCase[] {
  if (script.slice(0, step.number).some(({ noReturn, harm }) => noReturn !== null || harm !== null)) return [];
  const stage =
    script.findLast((otherStep) => otherStep.number < step.number && otherStep.stage !== step.stage)?.number ?? 0;
  const attempt = (first: number, isWatched: boolean): SimulatedCase => ({
    name: `rolled back to step ${first} ${isWatched ? 'while follow runs' : 'as --back says'}, and tried again`,
    needsTerminal: !changesProcess(step),
    inject(run) {
      until(run, step.number);
      const done = run.rollBack(first, isWatched);
      if (first === 1) run.assertRolledBack();
      if (done !== null) run.startFollow(progressWithDoneSteps(run.tracker.progress, done));
      else if (!isWatched) run.startFollow();
    },
  });
  return [...new Set([1, stage + 1])].flatMap((first) => [attempt(first, false), attempt(first, true)]);
}

const failures: readonly UnreachableReason[] = [
  { kind: 'timeout' },
  { kind: 'no-route', detail: 'connect EHOSTUNREACH' },
];
/** The length of an outage. It exceeds the time that `follow` waits before it gives advice. */
const outageTicks = 15;

function incidents(step: ScriptStep, site: SimulatedSite): SimulatedCase[] {
  const { members, runbook, script } = site;
  /**
   * Kills servers. Those outside the runbook restart by themselves, because `follow` gives no instructions for them.
   */
  const kill = (run: SimulatedRun, servers: readonly ModelServer[]) => {
    for (const server of servers.filter(({ process }) => process !== null)) {
      server.process = null;
      if (!runbook.servers.some(({ name }) => name === server.name))
        run.after(outageTicks, () => run.cluster.start(server));
    }
  };
  // A moved controller keeps its address, so `follow` cannot detect the move and must be resumed with `--done`.
  const resumed = (progress: UpgradeProgress, done: number) =>
    site.plan.start.controllersMove ? progressWithDoneSteps(progress, done) : progress;
  const groups = [...new Set(members.flatMap(({ group }) => group ?? []))];
  const events: [name: string, happen: (run: SimulatedRun) => void, needsTerminal?: boolean][] = [
    ['follow is restarted', (run) => run.startFollow()],
    [
      'follow is restarted without its record',
      (run) => run.startFollow(resumed(initialProgress, run.tracker.done)),
      true,
    ],
  ];
  for (const member of members)
    for (const failure of failures) {
      const name = nameOf(member);
      events.push([
        `${name} is unreachable (${failure.kind})`,
        (run) => {
          run.cluster.server(name).cutOff = failure;
          run.after(outageTicks, () => (run.cluster.server(name).cutOff = null));
        },
        // A NameServer or controller that is briefly unreachable when its restart is due looks like a restarted
        // container.
        failure.kind === 'no-route' && member.role !== 'broker' && !leavesTraces(site, { members: [member] }),
      ]);
    }
  for (const group of groups)
    events.push(
      [`the master of ${group} fails`, (run) => kill(run, run.cluster.mastersOf(group))],
      [`a delayed message falls due in ${group}`, (run) => run.after(1, () => run.cluster.appendOwnMessage(group))],
    );
  if (members.some(({ controllerAddress }) => controllerAddress !== null))
    events.push(
      [
        'the controllers are down',
        (run) =>
          kill(
            run,
            run.cluster.servers.filter((server) => server.hostsController),
          ),
      ],
      [
        'the controllers have no leader',
        (run) => {
          run.cluster.isLeaderless = true;
          run.after(outageTicks, () => (run.cluster.isLeaderless = false));
        },
      ],
    );
  const moments = {
    before: (run: SimulatedRun) => run.tracker.done >= step.number - 1,
    ...(changesProcess(step) && { 'just after': (run: SimulatedRun) => run.hasDone(step) }),
  };
  const timed = Object.entries(moments).flatMap(([moment, isDue]) =>
    events.map(
      ([name, happen, needsTerminal = false]): SimulatedCase => ({
        name: `${moment} it, ${name}`,
        // Without a terminal, follow exits when only manual steps remain.
        needsTerminal: needsTerminal || !script.slice(step.number - 1).some(changesProcess),
        inject(run) {
          run.obeyUntil(() => isDue(run));
          happen(run);
          run.idle(1);
        },
      }),
    ),
  );
  const unwatched: SimulatedCase = {
    name: 'it and the next four steps are run while follow is not running',
    needsTerminal: true,
    inject(run) {
      until(run, step.number - 1);
      for (const otherStep of script.slice(step.number - 1, step.number + 4)) {
        run.type(otherStep);
        run.idle(settlingTicks);
      }
      run.startFollow(resumed(run.tracker.progress, Math.min(step.number + 4, script.length)));
    },
  };
  return [...timed, unwatched];
}

export interface Outcome {
  readonly cases: number;
  /** The cases in which the mistake itself destroyed messages, before `follow` could see it. */
  readonly destructive: readonly string[];
  readonly failures: readonly { readonly name: string; readonly reason: string; readonly transcript: string }[];
}

/** Runs the selected cases of a site, each with a terminal and, if it can, without one. */
export function simulate(site: SimulatedSite, isSelected: (name: string) => boolean = () => true): Outcome {
  const reference = referenceOf(site);
  if (reference.losesMessages && !site.script.some(({ harm }) => harm !== null))
    throw new Error(`The plan ${site.plan.name} loses messages in the model without any fault.`);
  const outcome = { cases: 0, destructive: [] as string[], failures: [] as Outcome['failures'][number][] };
  for (const candidate of casesFor(site))
    for (const isInteractive of candidate.needsTerminal ? [true] : [true, false]) {
      const name = `${candidate.name}${isInteractive ? '' : ', without a terminal'}`;
      if (!isSelected(name)) continue;
      const run = new SimulatedRun(site, reference, isInteractive);
      outcome.cases++;
      try {
        candidate.inject(run);
        run.obeyUntil();
        run.assertComplete();
        if (run.destroyed.size > 0) outcome.destructive.push(name);
      } catch (thrown) {
        outcome.failures.push({ name, reason: (thrown as Error).message, transcript: run.transcript.join('\n') });
      }
    }
  return outcome;
}

export function assertNoFailure({ cases, failures: [first, ...others] }: Outcome): void {
  assert.ok(cases > 0);
  if (first === undefined) return;
  const more = others.map(({ name }) => `\n  ${name}`).join('');
  assert.fail(`${first.name}: ${first.reason}\n${first.transcript}${more && `\nThese cases fail too:${more}`}`);
}
