import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';
import { loadOptionsOf, userProgramOf } from '../../lab/stock-clients/program/user-program.ts';
import type { RunReport, ScenarioResult } from './types.ts';
import { featureFileText } from './text/feature-file.ts';

/** The command names the scenario's ending, because the plan of endings depends on what else is selected. */
export function replayCommand(
  report: RunReport,
  { id, uri, line, plannedEnding }: Pick<ScenarioResult, 'id' | 'uri' | 'line' | 'plannedEnding'>,
): string {
  const isBuiltIn = id !== undefined && uri.startsWith('features/');
  return switchlabCommand(
    'conformance',
    `${options({ ...report, ending: plannedEnding })} ${shellQuoted(isBuiltIn ? id : `${featureFileText(uri)}:${line}`)}`,
  );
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

function options(report: RunReport): string {
  const { target, guest, roles, labDefect, fixes, knownFailing, skipsEndings, ending, profile, seed } = report;
  const beside = guest === null ? '' : ` --guest ${shellQuoted(guest)}`;
  const ofRoles = Object.entries(roles ?? {}).map(([role, list]) => {
    const program = role === 'client' ? userProgramOf(list) : null;
    if (program === null) return ` --${role}-target ${shellQuoted(list)}`;
    const load = loadOptionsOf(program).map(([option, value]) => ` ${option} ${shellQuoted(value)}`);
    return ` --program ${shellQuoted(program.command)}${load.join('')}${program.usesGrpc ? ' --grpc' : ''}`;
  });
  const defect = labDefect === undefined ? '' : ` --lab-defect ${labDefect}`;
  const fixed = fixes === undefined ? '' : ` --fixes ${fixes.join(',')}`;
  const expected = knownFailing === undefined ? '' : ` --known-failing ${shellQuoted(knownFailing.file)}`;
  const ends = skipsEndings ? ' --no-endings' : ending === undefined ? '' : ` --ending ${ending}`;
  return `--target ${shellQuoted(target)}${ofRoles.join('')}${beside}${defect}${fixed}${expected}${ends} --profile ${shellQuoted(profile)} --seed ${seed}`;
}
