import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { diagnosticAt, type SuggestedSetting, type Diagnostic } from '../rule.ts';

export function withSemicolons(file: ConfFile, key: string): SuggestedSetting {
  const list = file.text(key).trim();
  return [key, list.replaceAll(/\s*[;,]\s*/g, ';')];
}

/**
 * Splits an address list as RocketMQ does, at semicolons only. Returns the entries as text for a message: `whole` has
 * those without a comma, and `joined` has those that a comma makes invalid.
 */
export function partitionEntriesByComma(list: string): { readonly whole: string; readonly joined: string } {
  const items = list.split(';').flatMap((item) => item.trim() || []);
  const [joined, whole] = [true, false].map((has) => items.filter((item) => item.includes(',') === has));
  return { whole: whole!.join(' and '), joined: joined!.join(' and ') };
}

/** Reports commas in a broker's address list. `harm` describes the effect if only the entries in `whole` work. */
export function commaSeparatorDiagnostic(broker: ConfFile, key: string, harm: (whole: string) => string): Diagnostic {
  const text = broker.text(key);
  const diagnostic = {
    ...diagnosticAt('commas', broker, key, `commas in ${key} = ${text}`, ','),
    lacks: withSemicolons(broker, key),
  };
  const { whole, joined } = partitionEntriesByComma(text);
  if (whole === '') return diagnostic;
  const consequence = `Only ${whole} works: RocketMQ reads ${joined} as one address, which does not exist. ${harm(whole)}`;
  return { ...diagnostic, consequence };
}

/** Reports an entry of an address list that is not in the form host:port. */
export function invalidAddressDiagnostic(broker: ConfFile, key: string, entry: string): Diagnostic {
  // Find a space between two addresses, which is wrong whatever the hosts are. A space before a template statement does
  // not count, because the statement can remove it.
  const wrongPart = /:\d+ +(?![ %]|[{<][%#]|\{\{-)(?=.*:\d)/.exec(entry)?.[0] ?? entry;
  return diagnosticAt('port', broker, key, `"${entry.trim()}" in ${key} is not in the form host:port`, wrongPart);
}
