// In addition to the usual files, the folder of a run with `--cluster` or `--program` contains:
//
//   topology-<group>.yaml, failures.feature    what is run; both can be edited and run again
//   failure-plan.json                          a `FailurePlan`, which lets a resumed run build the table
//   failures.md, failures.json                 the table
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { stringify } from 'yaml';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { listText } from '../../base/text/list.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { LockedResultFolder } from '../../lab/machine/held-folder.ts';
import { readOutage } from '../../lab/run/outage.ts';
import { readProgramResult } from '../../lab/run/program-result.ts';
import type { ProgramResult } from '../../lab/judge/program/result.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { Topology } from '../../lab/settings/topology.ts';
import { maskSecretsInCommand } from '../../lab/stock-clients/program-secrets.ts';
import { judgeProgram } from '../../lab/judge/program/program-verdict.ts';
import { parseUserProgram } from '../../lab/stock-clients/program/user-program.ts';
import { releaseOfTargetList, parseTargets, type Targets } from '../../lab/targets/targets.ts';
import { readWorkDurations } from '../../lab/targets/work-durations.ts';
import { lockAndEmptyRunFolder } from '../conformance/finish.ts';
import type { ConformanceRequest } from '../conformance/request.ts';
import { needsNewMeasurement } from '../conformance/resume/resume.ts';
import { inputPathsOfRun, runConformance, runNameOf } from '../conformance/run.ts';
import { reportTitle } from '../report/text/report-name.ts';
import { runVerdict } from '../report/run-verdict.ts';
import type { RunReport, FailureTableView, ScenarioResult } from '../report/types.ts';
import { withAllowedLossFailed } from './allowed-loss.ts';
import { type FailureCase, failureCases, topologyForGroupTest } from './cases.ts';
import { hasFinalClientResult } from './client-cells.ts';
import { failureCasesFeature, topologyFile } from './feature.ts';
import type { DryRun } from '../conformance/dry-run.ts';
import { type ClusterInput, readInputCluster, withProfileTimeouts } from './input.ts';
import { programFailures, programFeature, type ProgramLimits, programTopology } from './program-cases.ts';
import { programRowOf, programTableView } from './program-table.ts';
import { migrateFailurePlan } from './migration/plan.ts';
import { buildFailureRow } from './rows.ts';
import { maskClusterSecrets } from './secrets.ts';
import { failureTableView } from './table.ts';
import { stockClientsForFailure, type GroupTraffic, type ExcludedTrafficPart, prepareTraffic } from './traffic.ts';
import { renderMarkdown } from './view.ts';
import { readHistory } from '../../lab/run/history-file.ts';

type PlannedTable = { readonly notes: readonly string[] } & (
  | {
      readonly cluster: string;
      readonly cases: readonly FailureCase[];
      readonly traffic?: Readonly<Record<string, GroupTraffic>>;
    }
  | { readonly program: string; readonly titles: readonly string[] }
);

type FailurePlan = PlannedTable & {
  readonly caveat?: string;
  /** Set if the user's cluster ran on the default target, which says nothing about their release. */
  readonly lacksRelease?: true;
  /** The errors that `doctor` found in the cluster's files. */
  readonly fixFirst: readonly string[];
};

export interface FailureOptions extends ProgramLimits {
  /**
   * The user's cluster. Null if only `--program` was given, in which case the program runs against a default cluster.
   */
  readonly cluster: ClusterInput | null;
  /** The titles of the rows to run. Empty for all. */
  readonly rows: readonly string[];
  readonly isTargetNamed: boolean;
  /** The values of `--without`. */
  readonly without: readonly ExcludedTrafficPart[];
}

interface Generated {
  readonly plan: PlannedTable;
  readonly feature: string;
  readonly groups: readonly string[];
}

const planFile = 'failure-plan.json';
/**
 * The number of parallel clusters of the reference server. Several fit on a core, because they mostly wait for
 * timeouts.
 */
export const waitingClusters = Math.min(9, 3 * availableParallelism());

/**
 * Writes the scenarios for a user's cluster or program into a new run folder, and returns the request that runs them.
 * Throws `SetupError`.
 */
export async function prepareFailureRun(
  asked: ConformanceRequest,
  options: FailureOptions,
  held: AsyncDisposableStack,
): Promise<{ readonly request: ConformanceRequest; readonly folder: LockedResultFolder }> {
  const { cluster: input } = options;
  const { targets, profile, topology, notes, fixFirst } = await clusterOf(asked, input);
  const program = parseUserProgram(asked.client);
  const { plan, feature, groups } =
    program === null
      ? await ofCluster(topology, targets, input!.path, options)
      : ofProgram(topology, program.command, options);
  const isOwnServer = targets.all.every(({ isReference }) => isReference);
  // Limit parallel runs: an Apache cluster with three controllers has at least seven JVMs, and a program may listen on
  // a fixed port.
  const parallel = program !== null ? 1 : isOwnServer ? waitingClusters : Math.ceil(availableParallelism() / 2);
  const request: ConformanceRequest = {
    ...asked,
    name: runNameOf(asked, targets, Date.now()),
    profile: profile.name,
    parallel: asked.parallel ?? parallel,
    // Do not rerun failures of a program: a bug in it would only repeat, and takes a minute to time out.
    confirm: asked.confirm && program === null,
    skipsEndings: true,
    isGenerated: true,
    secondsEach: readWorkDurations(targets.all)[input === null ? 'programRow' : 'clusterRow'],
  };
  const inputs = [...inputPathsOfRun(request), ...(input === null ? [] : [resolveUserPath(input.path)])];
  const folder = held.use(await lockAndEmptyRunFolder(request.name!, inputs));
  const write = (name: string, text: string) => writeFileSync(path.join(folder.path, name), text);
  // For a program, start only the first broker group, because the checks of the program read only one master's log.
  const started = program === null ? topology : { ...topology, brokers: topology.brokers.slice(0, 1) };
  for (const group of groups)
    write(topologyFile(group), stringify(topologyForGroupTest(started, group), { aliasDuplicateObjects: false }));
  write('failures.feature', feature);
  const timeouts =
    Object.keys(profile.keys.broker).length > 0
      ? `Timeouts were shortened by --profile ${profile.name}, so your cluster takes longer.`
      : `Times were measured with ${input === null ? "RocketMQ's default" : 'your own'} timeouts.`;
  const caveat = isOwnServer
    ? "This server lacks the bugs of Apache's releases. Name your release with --target, such as --target 5.5.1."
    : undefined;
  const lacksRelease = (program === null && !options.isTargetNamed) || undefined;
  const allNotes = [timeouts, ...plan.notes, ...notes];
  write(planFile, JSON.stringify({ ...plan, notes: allNotes, caveat, lacksRelease, fixFirst } satisfies FailurePlan));
  const features = [path.relative(projectRoot, path.join(folder.path, 'failures.feature'))];
  return { request: { ...request, features }, folder };
}

/** Runs the rows of a table. Those that were measured on an overloaded machine are repeated alone. */
export async function runFailureRows(
  request: ConformanceRequest,
  surroundings: Parameters<typeof runConformance>[1],
): Promise<RunReport> {
  const report = await runConformance(request, surroundings);
  if (surroundings.stop.aborted || !report.scenarios.some(needsNewMeasurement)) return report;
  surroundings.screen.say('The machine was overloaded during some measurements. They are repeated one at a time.');
  return await runConformance({ ...request, parallel: 1 }, { ...surroundings, resumes: true });
}

/**
 * Returns the result of a dry run: the rows that would be measured, and how the test cluster would differ from the
 * user's files.
 */
export async function dryRunFailureTable(asked: ConformanceRequest, options: FailureOptions): Promise<DryRun> {
  const { topology, notes, fixFirst } = await clusterOf(asked, options.cluster);
  const rows =
    parseUserProgram(asked.client) === null ? failureCases(topology).map(({ title }) => title) : programRows(topology);
  return { scenarios: selected(rows, options.rows).map((name) => ({ name })), notes: [...fixFirst, ...notes] };
}

async function clusterOf(asked: ConformanceRequest, input: ClusterInput | null) {
  const targets = parseTargets(asked.target, null, asked.roles);
  const profile = readProfile(asked.profile ?? (input === null ? targets.defaultProfile : 'documented'));
  if (input === null)
    return { targets, profile, topology: withProfileTimeouts(programTopology, profile), notes: [], fixFirst: [] };
  const release = targets.of('broker', releaseOfTargetList(asked.roles?.broker ?? asked.target)).rocketmq;
  const read = await readInputCluster(input, release);
  const { topology, notes } = maskClusterSecrets(read);
  return { targets, profile, topology: withProfileTimeouts(topology, profile), notes, fixFirst: read.fixFirst };
}

async function ofCluster(
  topology: Topology,
  targets: Targets,
  place: string,
  { rows, without }: FailureOptions,
): Promise<Generated> {
  const all = failureCases(topology);
  const titles = selected(
    all.map(({ title }) => title),
    rows,
  );
  const cases = all.filter(({ title }) => titles.includes(title));
  const others = topology.brokers
    .map(({ group }) => group)
    .filter((group) => all.every((failure) => failure.group !== group));
  const tested = topology.brokers.filter(({ group }) => cases.some((failure) => failure.group === group));
  const traffic: Record<string, GroupTraffic> = {};
  for (const group of tested)
    traffic[group.group] = await prepareTraffic(topology, group, without, targets.of('broker', group.release));
  const notes = [
    "Writes are those of the lab's producers, which refresh their routes four times a second. A stock client can take up to 30 s longer to find a new master.",
    ...new Set(Object.values(traffic).flatMap((groupTraffic) => groupTraffic.notes)),
    ...(others.length === 0
      ? []
      : [`Not run, because a tested group has the same settings and placement: ${listText(others)}.`]),
  ];
  return {
    plan: { cluster: toPrintableLine(place), cases, traffic, notes },
    feature: failureCasesFeature(cases, traffic),
    groups: tested.map(({ group }) => group),
  };
}

function programRows({ brokers }: Topology): string[] {
  const { group, replicas, roles } = brokers[0]!;
  if (replicas === 1) throw new SetupError(`${group} has one replica, so it cannot fail over. Add a second.`);
  return Object.keys(programFailures).filter((title) => roles === 'elected' || title !== 'planned switch');
}

function ofProgram(topology: Topology, command: string, options: FailureOptions): Generated {
  const { brokers } = topology;
  const { group } = brokers[0]!;
  const titles = selected(programRows(topology), options.rows);
  const notes =
    brokers.length === 1
      ? []
      : [
          `Only the first group, ${group}, was run. In your cluster, producers can turn to other groups that have the topic.`,
        ];
  const program = toPrintableLine(maskSecretsInCommand(command));
  return { plan: { program, titles, notes }, feature: programFeature(titles, group, options), groups: [group] };
}

function selected(titles: readonly string[], wanted: readonly string[]): string[] {
  const unknownTitle = wanted.find((title) => !titles.includes(title));
  if (unknownTitle !== undefined)
    throw new SetupError(
      `There is no row "${toPrintableLine(unknownTitle)}".${didYouMean(unknownTitle, titles)} Rows:\n  ${titles.join('\n  ')}`,
    );
  return titles.filter((title) => wanted.length === 0 || wanted.includes(title));
}

function readFailurePlan(runFolder: string): FailurePlan {
  return migrateFailurePlan(JSON.parse(readFileSync(path.join(runFolder, planFile), 'utf8'))) as FailurePlan;
}

/** Writes the table of a run into its folder, and returns the report with that table and the losses that it shows. */
export function withFailureTable(
  report: RunReport,
  runFolder: string,
  compareWithBaseline: (results: readonly ScenarioResult[]) => readonly ScenarioResult[],
): RunReport {
  const { caveat, lacksRelease, fixFirst, ...plan } = readFailurePlan(runFolder);
  const { values, view, isMeasured } = tableOf(plan, report, runFolder);
  const strandedIn = ({ name }: ScenarioResult) => {
    const row = 'cluster' in values ? values.rows.find(({ failure }) => failure === name) : undefined;
    return row?.loss === 'stranded' ? row.lostMessages! : 0;
  };
  const scenarios = report.scenarios.map((result) => withAllowedLossFailed(result, strandedIn(result)));
  const lacksClients =
    'cluster' in plan && Object.values(plan.traffic ?? {}).some((groupTraffic) => groupTraffic.lacksClients);
  const lacking = lacksClients
    ? ['Some kinds of client were not measured, because this machine cannot run them: see the notes.']
    : [];
  const [answer, ...details] = view.summary;
  const isOnlyOwnServer = lacksRelease && runVerdict({ scenarios }).outcome === 'passed';
  const table: FailureTableView = {
    ...view,
    isHarmless: view.isHarmless && !lacksClients,
    ...((!isMeasured || lacksRelease) && { isIncomplete: true }),
    summary: [isOnlyOwnServer ? `Undecided, because you named no release. ${answer}` : answer!].concat(
      details,
      lacking,
      fixFirst,
      caveat ?? [],
    ),
  };
  const judged = { ...report, table, scenarios: compareWithBaseline(scenarios) };
  const notes = values.notes.concat(fixFirst, caveat ?? []);
  writeFileSync(path.join(runFolder, 'failures.md'), renderMarkdown(table));
  writeFileSync(
    path.join(runFolder, 'failures.json'),
    `${JSON.stringify({ version: 1, outcome: runVerdict(judged).outcome, ...values, notes }, null, 1)}\n`,
  );
  return judged;
}

function tableOf(plan: PlannedTable, report: RunReport, runFolder: string) {
  const { notes } = plan;
  const server = reportTitle({
    ...report,
    roles: Object.fromEntries(Object.entries(report.roles ?? {}).filter(([role]) => role !== 'client')),
  });
  const found = <T>(title: string, read: (folder: string) => T | null) => {
    const result = report.scenarios.find(({ name }) => name === title);
    return [result, result?.evidence ? read(path.join(runFolder, result.evidence)) : null] as const;
  };
  if ('program' in plan) {
    const rows = plan.titles.map((title) => programRowOf(title, ...found(title, judgedProgramResult)));
    const values = { program: plan.program, server, rows, notes };
    const isMeasured = rows.every(({ result }) => result?.messages?.doubts.length === 0 && !result.wasOverloaded);
    return { values, view: programTableView(values), isMeasured };
  }
  const rows = plan.cases.map((failure) =>
    buildFailureRow(
      failure,
      ...found(failure.title, readOutage),
      stockClientsForFailure(failure, plan.traffic?.[failure.group]),
    ),
  );
  const values = { cluster: plan.cluster, server, rows, notes };
  const isMeasured = rows.every(
    ({ writesContinue, loss, clients }) =>
      writesContinue !== 'unknown' && loss !== 'unknown' && clients.every(hasFinalClientResult),
  );
  return { values, view: failureTableView(values), isMeasured };
}

/**
 * Reads a program's result, and recounts its messages from the saved evidence, as the scenario's verdict does. The
 * stored counts are used only if the run has no evidence.
 */
function judgedProgramResult(folder: string): ProgramResult | null {
  const result = readProgramResult(folder);
  const evidence = readHistory(folder).readings.findLast((check) => check.type === 'program-traffic');
  return result && evidence ? { ...result, messages: judgeProgram(evidence).messages } : result;
}
