import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import { scenarioWith } from '../../../suite/conformance/scenario.fixture.ts';
import { failedStepWith } from '../../../suite/report/fixture/failed.ts';
import { fixtureReport } from '../../../suite/report/fixture/run.ts';
import type { RunReport, ScenarioResult } from '../../../suite/report/types.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';
import { casesOf, inChild, withAndWithoutJson } from './outputs.fixture.ts';

/** Runs a command that writes a run's reports, and reads them. */
export async function withReports(folder: string, ...args: string[]): Promise<Outputs> {
  const outputs = await inChild(folder, [...args, '--name', 'run', '--output', folder]);
  const read = (file: string) => readFileSync(path.join(folder, 'run', file), 'utf8');
  const json = JSON.parse(read('report.json')) as Outputs['json'];
  return { ...outputs, json, page: read('report.html'), junit: read('junit.xml') };
}

function ownFeature(folder: string, ...steps: string[]): Promise<Outputs> {
  const lines = ['Feature: Mine', 'Scenario: mine', 'Given a group under one controller', ...steps];
  writeFileSync(path.join(folder, 'my.feature'), lines.join('\n'));
  return withReports(folder, 'conformance', 'my.feature', '--no-endings', '--no-confirm');
}

const featureCases = casesOf('conformance', [
  {
    when: 'a scenario passes',
    outcome: 'passed',
    says: /The scenario passed\./,
    isSlow: true,
    run: (folder) => ownFeature(folder, 'Then the group is online'),
  },
  {
    when: 'a step fails',
    outcome: 'failed',
    says: /The scenario failed/,
    isSlow: true,
    run: (folder) => ownFeature(folder, 'Then the group stays offline'),
  },
  {
    when: 'the server supports no scenario',
    outcome: 'undecided',
    says: /Nothing was tested/,
    isSlow: true,
    run: (folder) => withReports(folder, 'conformance', 'jraft-no-majority'),
  },
  {
    when: 'a dry run is sound',
    outcome: 'passed',
    says: /^Result: 1 scenario would run\./m,
    run: () => withAndWithoutJson('conformance.ts', ['learner-default', '--dry-run']),
  },
  {
    when: 'a planted defect is detected',
    outcome: 'passed',
    says: /^noticed +replies-miss/m,
    isSlow: true,
    run: (folder) => planted(folder),
  },
  {
    when: 'a planted defect is missed',
    outcome: 'failed',
    says: /^MISSED +replies-miss/m,
    isSlow: true,
    run: (folder) => planted(folder, 'learner-default'),
  },
  {
    when: 'no scenario can run with a planted defect',
    outcome: 'undecided',
    says: /^inconclusive +replies-miss/m,
    isSlow: true,
    run: (folder) => planted(folder, 'jraft-no-majority'),
  },
]);

function planted(folder: string, ...scenarios: string[]): Promise<Outputs> {
  const defect = ['--planted', 'replies-miss-a-producer-that-reconnected'];
  return inChild(folder, ['conformance', ...scenarios, ...defect, '--no-endings', '--output', folder]);
}

/** Copies the production sample. Without `waitsForSlaves`, it has Apache's default acknowledgement. */
function sample(folder: string, waitsForSlaves: boolean): string[] {
  cpSync(path.join(projectRoot, 'configs/samples/production'), path.join(folder, 'conf'), { recursive: true });
  for (const name of waitsForSlaves ? [] : ['a', 'b', 'c'].flatMap((group) => [`${group}-0`, `${group}-1`])) {
    const file = path.join(folder, `conf/broker-${name}.conf`);
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^allAckInSyncStateSet.*/m, ''));
  }
  return ['conformance', '--cluster', 'conf', '--profile', 'compressed', '--no-confirm'];
}

const withoutClients = ['--without', 'stock-clients'];
const orders = `${shellQuoted(process.execPath)} ${shellQuoted(path.join(projectRoot, 'tools/api/fixture/orders.ts'))}`;

const clusterCases = casesOf('conformance --cluster', [
  {
    when: 'nothing is lost',
    outcome: 'passed',
    says: /In the worst of 1 failure: writes continue, and no acknowledged message is lost/,
    isSlow: true,
    run: (folder) =>
      withReports(
        folder,
        ...sample(folder, true),
        ...withoutClients,
        '--row',
        'master killed',
        '--target',
        'reference',
      ),
  },
  {
    when: 'the settings allow a loss',
    outcome: 'failed',
    says: /In the worst of 1 failure: acknowledged messages are lost/,
    isSlow: true,
    run: (folder) => withReports(folder, ...sample(folder, false), ...withoutClients, '--row', 'master disconnected'),
  },
  {
    when: 'no release is named',
    outcome: 'undecided',
    says: /Undecided, because you named no release/,
    isSlow: true,
    run: (folder) => withReports(folder, ...sample(folder, true), ...withoutClients, '--row', 'master killed'),
  },
]);

const programCases = casesOf('conformance --program', [
  {
    when: 'nothing is lost',
    outcome: 'passed',
    says: /In 1 scenario: every acknowledged message is stored and processed/,
    isSlow: true,
    run: (folder) => withReports(folder, 'conformance', '--program', orders, '--row', 'master killed'),
  },
  {
    when: 'the settings allow a loss',
    outcome: 'failed',
    says: /In 1 scenario: the server loses acknowledged messages/,
    isSlow: true,
    run: (folder) => withReports(folder, ...sample(folder, false), '--program', orders, '--row', 'master disconnected'),
  },
]);

function stored(
  folder: string,
  name: string,
  scenarios: readonly ScenarioResult[],
  more: Partial<RunReport> = {},
): string {
  const place = path.join(folder, name);
  mkdirSync(place);
  writeFileSync(path.join(place, 'report.json'), JSON.stringify({ ...fixtureReport(scenarios, name), ...more }));
  return place;
}

function merge(folder: string, result: ScenarioResult, more: Partial<RunReport> = {}): Promise<Outputs> {
  const shard = stored(folder, 'shard', [result], { shard: { index: 1, of: 1 }, ...more });
  return withReports(folder, 'report', 'merge', shard);
}

const passed = scenarioWith('x');
const knownLoss: ScenarioResult = {
  ...scenarioWith('x', failedStepWith([{ check: 'no-acknowledged-loss', count: 48 }])),
  verdict: 'deviates',
  deviation: 'A master that loses its last slave keeps acknowledging messages.',
  knownIssues: ['lone-master-acknowledges'],
};

const mergeCases = casesOf('report merge', [
  {
    when: 'a known issue has lost messages',
    outcome: 'failed',
    says: /The scenario fails with a known issue\./,
    run: (folder) => merge(folder, knownLoss),
  },
  {
    when: "the user's list has that issue",
    outcome: 'passed',
    says: /The scenario fails as you expect\./,
    run: (folder) =>
      merge(folder, knownLoss, { knownFailing: { file: 'list', lines: { 'lone-master-acknowledges': 1 } } }),
  },
  {
    when: 'a shard was interrupted',
    outcome: 'undecided',
    says: /Incomplete: 1 of 2 scenarios finished\./,
    run: (folder) => merge(folder, passed, { left: 1 }),
  },
]);

function compare(folder: string, before: ScenarioResult, after: ScenarioResult): Promise<Outputs> {
  return withAndWithoutJson('report.ts', ['compare', stored(folder, 'a', [before]), stored(folder, 'b', [after])]);
}

const compareCases = casesOf('report compare', [
  {
    when: 'both runs have the same loss',
    outcome: 'passed',
    says: /^Result: The runs do not differ\./m,
    run: (folder) => compare(folder, knownLoss, knownLoss),
  },
  {
    when: 'only the second run has it',
    outcome: 'failed',
    says: /^Result: The second run is worse/m,
    run: (folder) => compare(folder, passed, knownLoss),
  },
  {
    when: 'the second run is inconclusive',
    outcome: 'undecided',
    says: /^Result: The second run may be worse/m,
    run: (folder) => compare(folder, passed, { ...passed, verdict: 'inconclusive' }),
  },
]);

export const conformanceCases: readonly VerdictCase[] = [
  ...featureCases,
  ...clusterCases,
  ...programCases,
  ...mergeCases,
  ...compareCases,
];
