import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { DeployedServer } from '../site/server.ts';
import { stepsOnMember } from './steps-on.ts';
import { fillSettings } from '../../../lab/upgrade/instructions/placeholders.ts';
import { changedKeys } from '../../../lab/upgrade/effects.ts';

export interface PlannedFiles {
  readonly members: readonly SiteMember[];
  readonly script: readonly ScriptStep[];
  readonly serverOf: (member: SiteMember) => DeployedServer | null;
}

export type ConfLines = ConfFile['facts']['pairs'];

/**
 * Returns the lines of a server's configuration file after the whole plan. Unchanged lines keep their object identity.
 */
export function confLinesAfterPlan(script: readonly ScriptStep[], member: SiteMember, file: ConfFile): ConfLines {
  return linesBy(stepsOnMember(script, member), member, file);
}

/**
 * Returns the lines of a server's configuration file at the time of its last start. A later step may remove some of
 * them.
 */
export function confLinesAtLastStart(script: readonly ScriptStep[], member: SiteMember, file: ConfFile): ConfLines {
  const steps = stepsOnMember(script, member);
  const last = steps.findLastIndex(({ effects }) => effects.process === 'starts');
  return linesBy(last === -1 ? steps : steps.slice(0, last), member, file);
}

function linesBy(steps: readonly ScriptStep[], member: SiteMember, file: ConfFile): ConfLines {
  return steps.reduce((lines, step) => changedBy(step, member, file, lines), file.facts.pairs);
}

function changedBy({ effects }: ScriptStep, { labels }: SiteMember, file: ConfFile, lines: ConfLines): ConfLines {
  const changed = changedKeys(effects);
  if (changed.length === 0) return lines;
  const set = fillSettings(effects.setKeys ?? {}, labels);
  const added = Object.entries(set).map(([key, value]) => ({ key, value: String(value), line: file.line(key) }));
  return [...lines.filter(({ key }) => !changed.includes(key)), ...added];
}
