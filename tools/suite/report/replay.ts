import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';
import { loadOptionsOf, parseUserProgram } from '../../lab/stock-clients/program/user-program.ts';
import type { RunReport, ScenarioResult } from './types.ts';
import { featureFileText } from './text/feature-file.ts';

/**
 * Returns the command that repeats one scenario. It names the scenario's final restarts with `--ending`, because the
 * planned restarts depend on which other scenarios are selected.
 */
export function replayCommand(
  report: RunReport,
  scenario: Pick<ScenarioResult, 'id' | 'uri' | 'line' | 'plannedEnding'>,
): string {
  return switchlabCommand(
    'conformance',
    `${options({ ...report, ending: scenario.plannedEnding })} ${argumentOf(scenario)}`,
  );
}

function argumentOf({ id, uri, line }: Pick<ScenarioResult, 'id' | 'uri' | 'line'>): string {
  return shellQuoted(id !== undefined && uri.startsWith('features/') ? id : `${featureFileText(uri)}:${line}`);
}

export function replayRunCommand(report: RunReport): string {
  const { shard, selection, failOn, baseline } = report;
  const gate = failOn === undefined ? '' : ` --fail-on ${failOn.join(',')}`;
  const compared = baseline === undefined ? '' : ` --baseline ${shellQuoted(baseline)}`;
  const tags = selection.tags === null ? '' : ` --tags ${shellQuoted(selection.tags)}`;
  const part = shard === null ? '' : ` --shard ${shard.index}/${shard.of}`;
  const features = selection.features.map(featureFileText).map(shellQuoted).join(' ');
  return switchlabCommand('conformance', `${options(report)}${gate}${compared}${tags}${part} ${features}`);
}

/** Returns the command that runs the same selection of scenarios on another target, with that target's defaults. */
export function selectionCommand(
  { selection: { features, tags } }: Pick<RunReport, 'selection'>,
  target: string,
): string {
  const words = [...features.map(featureFileText), '--target', target, ...(tags === null ? [] : ['--tags', tags])];
  return switchlabCommand('conformance', words.map(shellQuoted).join(' '));
}

/** Returns the command that runs some scenarios of a simulated run on real processes. */
export function realProcessesCommand(report: RunReport, scenarios: readonly ScenarioResult[]): string {
  return switchlabCommand(
    'conformance',
    `${options({ ...report, simulated: undefined })} ${scenarios.map(argumentOf).join(' ')}`,
  );
}

function options(report: RunReport): string {
  const { target, guest, roles, labDefect, fixes, knownFailing, skipsEndings, ending, profile, seed } = report;
  const beside = guest === null ? '' : ` --guest ${shellQuoted(guest)}`;
  const ofRoles = Object.entries(roles ?? {}).map(([role, list]) => {
    const program = role === 'client' ? parseUserProgram(list) : null;
    if (program === null) return ` --${role}-target ${shellQuoted(list)}`;
    const load = loadOptionsOf(program).map(([option, value]) => ` ${option} ${shellQuoted(value)}`);
    return ` --program ${shellQuoted(program.command)}${load.join('')}${program.usesGrpc ? ' --grpc' : ''}`;
  });
  const defect = labDefect === undefined ? '' : ` --lab-defect ${labDefect}`;
  const fixed = fixes === undefined ? '' : ` --fixes ${fixes.join(',')}`;
  const expected = knownFailing === undefined ? '' : ` --known-failing ${shellQuoted(knownFailing.file)}`;
  const ends = skipsEndings ? ' --no-endings' : ending === undefined ? '' : ` --ending ${ending}`;
  return `${report.simulated ? '--simulated ' : ''}--target ${shellQuoted(target)}${ofRoles.join('')}${beside}${defect}${fixed}${expected}${ends} --profile ${shellQuoted(profile)} --seed ${seed}`;
}
