// How each command is run for the table of harms: for its recording, and with a defect in its server.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { enumerateCases } from '../../campaign/enumerations.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import { startCommand } from '../../../base/command.fixture.ts';
import type { RunReport } from '../../report/types.ts';
import { historyFileName, readHistory } from '../../../lab/run/history-file.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import { violationsInFailure } from '../../../lab/judge/checks.ts';
import { judgeHistory } from '../../../lab/judge/judge.ts';
import { readDurations } from '../../report/scenarios/shards.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

const fixture = (name: string) => path.join(import.meta.dirname, 'fixture', name);
const samples = ['namesrv', 'broker-0', 'broker-1'].map((name) => `configs/samples/${name}.conf`);
const program = `${shellQuoted(process.execPath)} tools/api/fixture/every-kind.ts`;
const killed = ['--row', 'master killed', '--no-confirm'];

export const lastingCase = 'lasting faults: master killed, lasting';

/** The arguments of `switchlab`. Each runs one cluster of the reference server, whose master fails. */
export const commandLines = {
  scenario: ['conformance', fixture('failover.feature'), '--no-confirm', '--no-endings'],
  matrix: [
    'matrix',
    '--no-clients',
    '--no-cache',
    '--shard',
    shardOf('table-controller-mode/old-namesrv-standalone-controller'),
  ],
  rehearsal: ['rehearse', ...samples, '--goal', 'restart', '--from', 'reference:new', '--profile', 'tuned'],
  cluster: [
    'conformance',
    '--cluster',
    fixture('pair.yaml'),
    '--target',
    'reference',
    '--profile',
    'compressed',
    '--without',
    'stock-clients',
    ...killed,
  ],
  program: ['conformance', '--program', program, ...killed],
};

export const simulatedReplay = ['campaign', '--simulated', '--replay', fixture('schedule.json')];

/** A search that has only the case in which the master stays dead. */
export function searchLine(target: string, seconds: number): string[] {
  const ids = enumerateCases(parseTargets(target).new, null).map(({ id }) => id);
  return [
    'campaign',
    '--target',
    target,
    '--shard',
    `${ids.indexOf(lastingCase) + 1}/${ids.length}`,
    '--parallel',
    '1',
    '--for',
    `${seconds}s`,
  ];
}

/** Runs a command whose results go to `<output>/run`. */
export function runCommand(args: readonly string[], output: string, env: Readonly<Record<string, string>> = {}) {
  return startCommand(['tools/cli/switchlab.ts', ...args, '--name', 'run'], {
    env: { ...env, SWITCHLAB_OUTPUT: output },
  });
}

/** The violated checks in the histories below a folder, and the checks and waits that failed in its reports. */
export function failuresIn(output: string): string[] {
  const found = (name: string) => globSync(`**/${name}`, { cwd: output }).map((file) => path.join(output, file));
  const findings = found(historyFileName).flatMap(
    (file) => judgeHistory(readHistory(path.dirname(file)), auditChecks).findings,
  );
  const results = found('report.json').flatMap(
    (file) => (JSON.parse(readFileSync(file, 'utf8')) as RunReport).scenarios,
  );
  return [
    ...findings.map(({ violation }) => violation.check),
    ...results.flatMap(({ failureDetails }) => (failureDetails ? namesOf(failureDetails) : [])),
  ];
}

function namesOf(failure: FailureDetails): string[] {
  return [failure.id ?? [], violationsInFailure(failure).map(({ check }) => check)].flat();
}

/** `matrix` cannot select a cell, but with as many shards as cells, each has one, the longest first. */
function shardOf(id: string): string {
  const cells = Object.entries(readDurations('compressed')).filter(([name]) => /^(table-|rollout\/)/.test(name));
  return `${cells.sort(([, a], [, b]) => b - a).findIndex(([name]) => name === id) + 1}/${cells.length}`;
}
