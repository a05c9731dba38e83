import { javaTrim } from '../../../reference-impl/config/convert.ts';
import { isSecretKey, mask } from '../../base/secrets.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { ConfFile } from './conf-file.ts';
import { decodedForDisplay } from './text/readable.ts';

export function settingText(key: string, value: string): string {
  return `${decodedForDisplay(key)} = ${isSecretKey(key) ? mask : toPrintableLine(decodedForDisplay(value))}`;
}

/**
 * Returns a function that replaces raw values in a sentence with their display form. Rules see values as RocketMQ does,
 * decoded as Latin-1 and possibly with terminal control characters.
 */
export function displayDecoderFor(files: readonly ConfFile[]): (sentence: string) => string {
  const signs = new Map<string, string>();
  for (const { role, facts } of files)
    for (const { value } of facts.pairs) {
      const raw = javaTrim(value);
      if (/[^ -~]/.test(raw)) signs.set(raw, toPrintableLine(role === 'proxy' ? raw : decodedForDisplay(raw)));
    }
  const longestFirst = [...signs].sort(([a], [b]) => b.length - a.length);
  return (sentence) => longestFirst.reduce((text, [raw, written]) => text.replaceAll(raw, () => written), sentence);
}
