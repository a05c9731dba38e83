// Parses a configuration file that is embedded in a manifest, and maps its lines to the manifest's:
//   broker.conf: |          each line of the text is a line of the manifest
//   broker.conf: "a=1\nb=2" several lines share one of the manifest, and a backslash can split a word across two
import { parseAllProperties, type PropertyLine } from '../../../../../reference-impl/config/properties.ts';
import { keysOfRole } from '../../conf-file.ts';
import { parseProxyConfig } from '../../read/proxy-file.ts';
import type { Role } from '../../role.ts';
import { inferRole } from '../../read/roles.ts';
import type { YamlTree } from '../yaml-tree.ts';

/** Parses the configuration in a ConfigMap entry. Returns its settings, each with its line number in the manifest. */
export function parseEmbeddedConf(name: string, entry: YamlTree): PropertyLine[] {
  const { text: written, line } = entry.written;
  const isBlock = written.startsWith('|');
  if (isJson(name)) {
    const pairs = parseProxyConfig(entry.text ?? '');
    return isBlock ? pairs.map((pair) => ({ ...pair, line: pair.line + line })) : placed(pairs, written, line);
  }
  // Java reads a properties file as Latin-1.
  const text = Buffer.from(entry.text ?? '', 'utf8').toString('latin1');
  if (isBlock) return parseAllProperties('\n'.repeat(line) + text);
  return placed(parseAllProperties(text), written, line);
}

const isJson = (name: string) => name.endsWith('.json');

/** Assigns manifest lines to the pairs by searching for each key, in order, in the scalar's source text. */
function placed(pairs: readonly PropertyLine[], written: string, first: number): PropertyLine[] {
  let passed = 0;
  let line = first;
  return pairs.map((pair) => {
    const letters = pair.key.split('').map((letter) => letter.replaceAll(/\W/g, String.raw`\$&`));
    const key = new RegExp(letters.join(String.raw`(?:\\\r?\n\s*\\?)?`), 'g');
    key.lastIndex = passed;
    const found = pair.key === '' ? null : key.exec(written);
    if (found !== null) {
      line += written.slice(passed, found.index).split('\n').length - 1;
      passed = found.index;
    }
    const commentedOut = pair.commentedOut?.map((comment) => ({ ...comment, line }));
    return { ...pair, line, ...(commentedOut && { commentedOut }) };
  });
}

/** Returns the role that a ConfigMap entry configures; null if too few of its keys are RocketMQ settings. */
export function roleOfConfigMapEntry(name: string, entry: YamlTree): Role | null {
  const text = entry.text ?? '';
  if (isJson(name))
    return /"(rocketMQClusterName|grpcServerPort|remotingListenPort|proxyMode)"/.test(text) ? 'proxy' : null;
  const keys = text.split('\n').flatMap((line) => /^\s*([A-Za-z]\w*)\s*[=:]/.exec(line)?.[1] ?? []);
  const known = keys.filter((key) => Object.values(keysOfRole).some((table) => Object.hasOwn(table, key)));
  return known.length * 3 < Math.max(keys.length, 3) ? null : inferRole(name, keys);
}
