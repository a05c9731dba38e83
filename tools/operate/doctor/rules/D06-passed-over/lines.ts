import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import type { LocatedSetting } from '../../../../model/deployment/platforms/workload.ts';

const namedMax = 3;

/** Formats settings as `a = 1, b = 2 and 5 more`. */
export function settingsListText(lines: readonly LocatedSetting[]): string {
  const named = lines.slice(0, namedMax).map(({ key, value }) => settingText(key, value));
  const more = lines.length - named.length;
  return more > 0 ? `${named.join(', ')} and ${more} more` : named.join(', ').replace(/, ([^,]*)$/, ' and $1');
}

export function diagnosticForLines(
  name: string,
  file: ConfFile,
  lines: readonly LocatedSetting[],
  text: string,
): Diagnostic {
  const [first, ...others] = lines.map(({ path = file.path, line }) => ({ path, line }));
  return { case: name, file: { path: first!.path }, line: first!.line, text, places: others };
}
