import { unimplementedSettingFallback } from '../../../../reference-impl/config/key-use.ts';
import { unsupportedBrokerSettings } from '../../../../reference-impl/config/not-built.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';

/** The broker settings that the reference server ignores, with what it does instead. Each is listed once. */
export function settingsIgnoredByOwnServer(files: readonly ConfFile[]): string[] {
  const lacks = new Map<string, string>();
  for (const file of files) {
    if (file.role !== 'broker') continue;
    // With these settings the server refuses to start, which a rehearsal reports separately.
    const refused = new Set(unsupportedBrokerSettings(file.release, (key) => file.text(key)).map(({ key }) => key));
    for (const { key } of file.facts.pairs) {
      if (lacks.has(key) || refused.has(key) || file.given(key) === undefined) continue;
      const instead = unimplementedSettingFallback(file.release, key, file.text(key));
      if (instead === null) continue;
      const { path, line } = file.place(key);
      lacks.set(key, `${key} (${path}:${line}): it ${instead}`);
    }
  }
  return [...lacks.values()];
}
