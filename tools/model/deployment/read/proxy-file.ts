import { keysOfAllReleases } from '../../../../reference-impl/config/keys-at.ts';
import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import { isSecretKey } from '../../../base/secrets.ts';
import { readFastjson } from '../text/fastjson.ts';

/** Normalizes a key: the proxy ignores case, dashes and underscores. */
const normalizeProxyKey = (name: string) => name.toLowerCase().replaceAll(/[_-]/g, '');
const keys = new Map(Object.keys(keysOfAllReleases('proxy')).map((name) => [normalizeProxyKey(name), name]));

/** Parses `rmq-proxy.json` into settings with line numbers. An unparsable file yields one line with `damage`. */
export function parseProxyConfig(text: string): PropertyLine[] {
  const read = readFastjson(text);
  if ('why' in read) return [{ key: '', value: '', line: read.line, damage: read.why }];
  const { content } = read;
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return [{ key: '', value: '', line: 1, damage: 'it is not a JSON object' }];
  return Object.entries(content).flatMap(([key, value]) => {
    const isObject = typeof value === 'object' && value !== null;
    // Keep objects only for credentials: the proxy converts an object to JSON text where it expects a string.
    if (isObject && !isSecretKey(key)) return [];
    const place = [`"${key}"`, `'${key}'`, key].map((name) => read.plain.indexOf(name)).find((found) => found >= 0);
    const name = keys.get(normalizeProxyKey(key)) ?? key;
    return [
      {
        key: name,
        value: isObject ? JSON.stringify(value) : String(value),
        line: read.plain.slice(0, place).split('\n').length,
      },
    ];
  });
}
