import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';
import { loadOptionsOf, userProgramOf } from '../../lab/stock-clients/program/user-program.ts';
import type { RunReport, ScenarioResult } from './types.ts';
import { featureFileText } from './text/feature-file.ts';

export function replayCommand(
  report: RunReport,
  { id, uri, line }: Pick<ScenarioResult, 'id' | 'uri' | 'line'>,
): string {
  const isBuiltIn = id !== undefined && uri.startsWith('features/');
  return switchlabCommand(
    'conformance',
    `${options(report)} ${shellQuoted(isBuiltIn ? id : `${featureFileText(uri)}:${line}`)}`,
  );
}

export function replayRunCommand(report: RunReport): string {
  const { shard, selection } = report;
  const tags = selection.tags === null ? '' : ` --tags ${shellQuoted(selection.tags)}`;
  const part = shard === null ? '' : ` --shard ${shard.index}/${shard.of}`;
  const features = selection.features.map(featureFileText).map(shellQuoted).join(' ');
  return switchlabCommand('conformance', `${options(report)}${tags}${part} ${features}`);
}

function options({ target, guest, roles, labDefect, fixes, knownFailing, profile, seed }: RunReport): string {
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
  return `--target ${shellQuoted(target)}${ofRoles.join('')}${beside}${defect}${fixed}${expected} --profile ${shellQuoted(profile)} --seed ${seed}`;
}
