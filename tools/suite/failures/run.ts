// The folder of a run with `--cluster` also has:
//
//   topology-<group>.yaml, failures.feature    what is run; both can be edited and run again
//   failure-plan.json                          a `FailurePlan`, from which a resumed run makes the table too
//   failures.md, failures.json                 the table
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { stringify } from 'yaml';
import type { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { displayPath, resolveUserPath } from '../../base/paths/user-folder.ts';
import { listText } from '../../base/text/list.ts';
import { oneLine } from '../../base/text/one-line.ts';
import type { HeldFolder } from '../../lab/machine/held-folder.ts';
import { readOutage } from '../../lab/run/outage.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { holdRunFolder } from '../conformance/finish.ts';
import type { ConformanceRequest } from '../conformance/request.ts';
import { inputsOf, runNameOf } from '../conformance/run.ts';
import { reportTitle } from '../report/text/report-name.ts';
import type { RunReport } from '../report/types.ts';
import { type FailureCase, failureCases, topologyOfGroup } from './cases.ts';
import { featureOf, topologyFile } from './feature.ts';
import { type ClusterInput, readInputCluster, withProfile } from './input.ts';
import { rowOf } from './rows.ts';
import { withoutSecrets } from './secrets.ts';
import { type FailureTable, renderMarkdown, renderTable } from './table.ts';

interface FailurePlan {
  readonly cluster: string;
  readonly cases: readonly FailureCase[];
  readonly notes: readonly string[];
}

const planFile = 'failure-plan.json';
/** With real timeouts, a cluster of Switchlab's own server mostly waits. */
const waitingClusters = Math.min(9, 3 * availableParallelism());

/** Writes the scenarios for a user's cluster into a new run folder, and returns the request that runs them. Throws `SetupError`. */
export async function prepareFailureRun(
  asked: ConformanceRequest,
  input: ClusterInput,
  held: AsyncDisposableStack,
): Promise<{ readonly request: ConformanceRequest; readonly folder: HeldFolder }> {
  const targets = parseTargets(asked.target, null, asked.roles);
  const profile = readProfile(asked.profile ?? 'documented');
  const read = withoutSecrets(readInputCluster(input, targets.of('broker', 'new').rocketmq));
  const topology = withProfile(read.topology, profile);
  const cases = failureCases(topology);
  const isOwnServer = targets.all.every(({ isReference }) => isReference);
  const request: ConformanceRequest = {
    ...asked,
    name: runNameOf(asked, targets, Date.now()),
    profile: profile.name,
    // A cluster with three controllers has seven JVMs or more.
    parallel: asked.parallel ?? (isOwnServer ? waitingClusters : Math.ceil(availableParallelism() / 2)),
    skipsEndings: true,
    isGenerated: true,
  };
  const folder = held.use(await holdRunFolder(request.name!, [...inputsOf(request), resolveUserPath(input.path)]));
  const write = (name: string, text: string) => writeFileSync(path.join(folder.path, name), text);
  const tested = new Set(cases.map(({ group }) => group));
  for (const group of tested)
    write(topologyFile(group), stringify(topologyOfGroup(topology, group), { aliasDuplicateObjects: false }));
  write('failures.feature', featureOf(cases));
  const others = topology.brokers.map(({ group }) => group).filter((group) => !tested.has(group));
  const notes = [
    Object.keys(profile.keys.broker).length === 0
      ? 'Times were measured with your own timeouts.'
      : `Timeouts were shortened by the profile ${profile.name}, so your cluster takes longer.`,
    'The clients refresh their routes four times a second. A stock client can take up to 30 s longer to find a new master.',
    ...(others.length === 0
      ? []
      : [`Not run, because a tested group has the same settings and placement: ${listText(others)}.`]),
    ...read.notes,
    ...(isOwnServer ? ["This server lacks the bugs of Apache's releases. Test yours with --target."] : []),
  ];
  write(planFile, JSON.stringify({ cluster: oneLine(input.path), cases, notes } satisfies FailurePlan));
  const features = [path.relative(projectRoot, path.join(folder.path, 'failures.feature'))];
  return { request: { ...request, features }, folder };
}

/** Writes and prints the table. Returns whether every cell is known. */
export function reportFailures(report: RunReport, runFolder: string, print: (text: string) => void): boolean {
  const { cluster, cases, notes } = JSON.parse(readFileSync(path.join(runFolder, planFile), 'utf8')) as FailurePlan;
  const rows = cases.map((failure) => {
    const result = report.scenarios.find(({ name }) => name === failure.title);
    return rowOf(failure, result, result?.evidence ? readOutage(path.join(runFolder, result.evidence)) : null);
  });
  const table: FailureTable = { cluster, server: reportTitle(report), rows, notes };
  const page = path.join(runFolder, 'failures.md');
  writeFileSync(page, renderMarkdown(table));
  writeFileSync(path.join(runFolder, 'failures.json'), `${JSON.stringify({ version: 1, ...table }, null, 1)}\n`);
  print(`\n${renderTable(table)}\ntable: ${displayPath(page)}`);
  return rows.every(({ writesContinue, loss }) => writesContinue !== 'unknown' && loss !== 'unknown');
}
